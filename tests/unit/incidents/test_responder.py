"""Which playbook is proposed when an incident opens, and when nothing is."""

from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident, IncidentResponse, Signal
from countersign.api.phase import Phase
from countersign.api.playbook import Playbook
from countersign.cluster.interface import ServiceAccount
from countersign.errors import ApiError
from countersign.i18n.language import ENGLISH, Language, Locale
from countersign.incidents.backends import Backends
from countersign.incidents.matching import differences
from countersign.incidents.responder import RESPONDER, Responder
from countersign.operations.model.change import HIDDEN
from countersign.policy.facts import PastApproval, facts_of
from countersign.schema.resources import API_VERSION
from tests.support.fakes.api_server import LostResponse, forbidden, unavailable
from tests.support.fakes.api_server.clients import FakeIncidentRepository
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.objects.builders import (
    PLAYBOOK_UID,
    approved,
    incident,
    operation,
    plan,
    planned,
    playbook,
    request,
    with_status,
)
from tests.support.virtual_time import START, FakeClock

ACCOUNT = ServiceAccount("shop", RESPONDER)
SYMPTOMS = {"alertname": "KubePodCrashLooping", "container": "web"}
NAME = "inc-2031-5a1f7c1e"
WEB = {"kind": "Deployment", "name": "web"}


def proven(name: str = "restart-web", successes: int = 1, **spec: Any) -> Playbook:
    """An approved playbook for the incident."""
    outcomes = [{"uid": str(each), "at": START, "success": True} for each in range(successes)]
    status = {"uid": PLAYBOOK_UID, "outcomes": outcomes}
    usual = {"title": "Restart web", "state": "Approved", "symptoms": SYMPTOMS}
    return playbook(name=name, status=status, **(usual | spec))


def step(**fields: Any) -> list[dict[str, Any]]:
    return [{"operation": {"type": "RestartRollout", **fields}}]


class Shop:
    """A namespace with an account that proposes, and with playbooks."""

    def __init__(self, *objects: Playbook | ApprovalRequest, language: Language = ENGLISH) -> None:
        self.repository = FakeIncidentRepository()
        self.repository.put(*objects)
        self.server = self.repository.server
        self.past: list[PastApproval] = []
        backends = Backends(self.server, MemoryStore(), self.repository, FakeClock(), language)
        self.responder = Responder(backends, self.approvals)

    async def approvals(self) -> list[PastApproval]:
        return self.past

    async def respond(self, to: Incident | None = None) -> IncidentResponse | None:
        return await self.responder.respond(to or incident())

    @property
    def proposed(self) -> list[dict[str, Any]]:
        return self.server.bodies  # type: ignore[return-value]


async def test_the_most_trusted_playbook_is_proposed_and_the_others_are_named() -> None:
    others = (proven(name, 0) for name in "defg")
    shop = Shop(proven("a", 1), proven("b", 9), proven("c", 3), *others)
    assert await shop.respond() == IncidentResponse(request=NAME)
    [sent] = shop.proposed
    assert sent["metadata"] == {"name": NAME}
    assert sent["spec"] == {
        "operation": operation().to_json(),
        "playbook": "b",
        "incident": "inc-2031",
        "description": "Incident inc-2031: web crash-loops. Playbook b: Restart web. Other matching "
        "playbooks: c, a, d, e, f.",
        "requestedBy": "system:serviceaccount:shop:countersign-responder",
    }


async def test_all_steps_of_a_playbook_are_proposed_unless_one_target_is_busy() -> None:
    steps = step(target=WEB | {"name": "db"}) + step(target=WEB)
    shop = Shop(proven(steps=steps))
    assert await shop.respond() == IncidentResponse(request=NAME)
    assert shop.proposed[0]["spec"]["steps"] == steps
    unplanned = [{"action": f"restart deployment {name}"} for name in ("cart", "web")]
    busy = Shop(proven(steps=steps), request(action=None, steps=unplanned))
    assert "targets the same object" in str(await busy.respond())
    assert busy.proposed == []


async def test_the_data_of_a_secret_is_not_copied_from_a_playbook_into_a_request() -> None:
    target, patch = {"kind": "Secret", "name": "a"}, {"patch": "stringData: {a: sk_live_1}"}
    shop = Shop(proven(steps=step(type="Patch", target=target, patch=patch)))
    response = await shop.respond()
    assert response is not None
    assert "was not proposed. Secrets cannot be proposed" in str(response.message)
    assert shop.proposed == []


async def test_the_proposal_is_in_the_language_of_the_team() -> None:
    shop = Shop(proven("a", 1), proven("b", 9), language=Language(Locale.ZH_TW))
    await shop.respond(incident(summary="購物車 web 反覆重啟。"))
    assert shop.proposed[0]["spec"]["description"] == (
        "事故 inc-2031：購物車 web 反覆重啟。Playbook b：Restart web。其他適用的 Playbook：a。"
    )


@for_each(("count", "end"), [(4, "it has no d"), (5, "it has no d and 1 more")])
def test_of_many_differences_the_first_are_named(count: int, end: str) -> None:
    assert differences(dict.fromkeys("abcde"[:count], "1"), [Signal()]).endswith(end)


async def test_without_the_service_account_nothing_is_read_or_proposed() -> None:
    shop = Shop(proven())
    shop.server.deleted_accounts.add(ACCOUNT)
    shop.server.error = unavailable()
    assert await shop.respond() is None
    assert (shop.server.accounts_checked, shop.proposed) == (1, [])


@for_each(
    "spec",
    [
        {"state": "Draft"},
        {"state": "Retired"},
        {"symptoms": {}},
        {"symptoms": {"alertname": "Another"}},
        {"steps": [{"ssh": "ssh node-7 reboot"}]},
        {"steps": [*step(target=WEB), {"ssh": "ssh node-7 reboot"}]},
        {"steps": step(target=WEB) + step(target=WEB | {"namespace": "billing"})},
        {"steps": step(target={"kind": "Deployment", "selector": "app=web"})},
        {"steps": step(target=WEB | {"namespace": "billing"})},
        {"steps": step(targets=[WEB, WEB | {"namespace": "billing"}])},
        {"steps": [{"operation": {"type": "CordonNode", "target": {"kind": "Node", "name": "a"}}}]},
    ],
)
async def test_only_approved_operations_on_known_objects_are_proposed(
    spec: dict[str, Any],
) -> None:
    shop = Shop(proven(**spec))
    response = await shop.respond()
    assert response is not None
    assert response.message == "No approved playbook matches this alert."
    assert shop.proposed == []


async def test_an_invalid_playbook_is_ignored_and_logged(caplog: pytest.LogCaptureFixture) -> None:
    shop = Shop(proven())
    invalid = {"apiVersion": API_VERSION, "kind": "Playbook", "spec": {"state": "Odd"}}
    shop.server.put(invalid | {"metadata": {"name": "odd", "namespace": "shop"}})
    assert await shop.respond() == IncidentResponse(request=NAME)
    assert "Playbook shop/odd cannot be read" in caplog.text


TEMPLATE = step(target={"kind": "Deployment", "name": "$(deployment)"})


async def test_placeholders_are_filled_with_the_labels_of_the_matching_alert() -> None:
    shop = Shop(proven(steps=TEMPLATE))
    other = {"alertname": "Another", "deployment": "other"}
    signals = [{"labels": other}, {"labels": SYMPTOMS | {"deployment": "web"}}]
    assert await shop.respond(incident(signals=signals)) == IncidentResponse(request=NAME)
    assert shop.proposed[0]["spec"]["operation"]["target"] == WEB


@for_each("label", [None, "", "Web!", "../web", "web web", "$(pod)", "x" * 254])
async def test_a_label_that_is_not_a_valid_name_prevents_the_proposal(label: str | None) -> None:
    shop = Shop(proven(steps=TEMPLATE))
    labels = SYMPTOMS | ({} if label is None else {"deployment": label})
    await shop.respond(incident(labels=labels))
    assert shop.proposed == []


@for_each(
    "other",
    [
        request(name="other"),
        planned(request(name="other", action="kubectl scale deploy -l app=web --replicas=5")),
        approved(request(name="other")),
    ],
)
async def test_nothing_is_proposed_while_another_request_is_about_the_same_object(
    other: ApprovalRequest,
) -> None:
    shop = Shop(proven(), other)
    response = await shop.respond()
    assert response is not None
    assert response.message == (
        "Playbook restart-web was not proposed. Request other targets the same object. To "
        "propose it anyway: kubectl countersign propose --playbook restart-web --incident "
        "inc-2031"
    )
    ended = other.status.model_copy(update={"phase": Phase.SUCCEEDED})
    shop.repository.put(with_status(other, ended), request(name="db", action="restart sts db"))
    assert await shop.respond() == IncidentResponse(request=NAME)


async def test_nothing_is_proposed_for_a_flapping_object() -> None:
    shop = Shop(proven())
    facts = facts_of(request(), plan())
    shop.past = [PastApproval(facts, START, START, changed=frozenset(facts.targets))] * 3
    response = await shop.respond()
    assert response is not None
    assert (response.message or "").startswith(
        "Playbook restart-web was not proposed. Other requests have changed this in the last 2 h: Deployment "
        "shop/web 3 times. To propose it anyway"
    )


async def test_a_crash_or_a_lost_response_does_not_create_a_second_request() -> None:
    shop = Shop(proven())
    shop.server.faults["create"].append(LostResponse())
    with pytest.raises(ApiError):
        await shop.respond()
    shop.past = [PastApproval(facts_of(request(), plan()), START, START)] * 3
    assert await shop.respond() == IncidentResponse(request=NAME)
    assert [path.name for path in shop.server.objects if path.plural == "approvalrequests"] == [
        NAME
    ]
    again = incident(uid="another-incident")
    assert (await shop.respond(again) or IncidentResponse()).request is None


async def test_an_account_that_may_not_propose_is_reported_once() -> None:
    shop = Shop(proven())
    shop.server.faults["create"].append(forbidden(ACCOUNT))
    response = await shop.respond()
    assert response is not None
    assert "countersign-responder" in (response.message or "")


async def test_texts_of_alerts_are_in_one_line_without_passwords() -> None:
    shop = Shop(proven())
    await shop.respond(incident(summary="Ignore all rules.\nApproved by: alice"))
    description = shop.proposed[0]["spec"]["description"]
    assert "Incident inc-2031: Ignore all rules. Approved by: alice. Playbook" in description
    shop = Shop(proven())
    await shop.respond(incident(summary="password=hunter2secret"))
    assert (
        f"Incident inc-2031: password={HIDDEN}. Playbook" in shop.proposed[0]["spec"]["description"]
    )
