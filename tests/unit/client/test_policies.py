"""What `explain` reads, and what it reports if it lacks permission."""

from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.client.policies import RequestExplanation, explain_request
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.policy.assessment import assess
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import FREEZE_BLOCK, NOW, STOP_BLOCK, item, pending
from tests.support.virtual_time import FakeClock

FORBIDDEN = ApiError("forbidden", code=403, reason="Forbidden")
NO_SUCH_NAMESPACE = ApiError('namespaces "bank" not found', code=404, reason="NotFound")


def policy(*, selector: dict[str, str] | None = None, **require: Any) -> dict[str, Any]:
    """One policy, for all namespaces or for those with a label."""
    match = {"namespaceSelector": {"matchLabels": selector}} if selector else {}
    return {"metadata": {"name": "p"}, "spec": {"match": match, "require": require}}


def listed(*items: dict[str, Any]) -> dict[str, Any]:
    return {"items": list(items)}


async def explained(
    *answers: Any, of: ApprovalRequest | None = None
) -> tuple[RequestExplanation, list[str]]:
    """The judgement, and the paths that were asked for."""
    server = Server(*answers)
    found = await explain_request(server.client, of or pending(), NOW)
    assert server.answers == []
    return found, [call.path for call in server.calls]


async def test_policies_without_selectors_take_one_request() -> None:
    found, paths = await explained(listed(policy(signatures=3)))
    assert paths == ["/apis/countersign.dev/v1alpha1/approvalpolicies"]
    assert found.explanation.signed == "0/3"
    assert found.unseen == ()


async def test_users_who_may_not_read_policies_see_the_recorded_status() -> None:
    owner = {"count": 1, "what": "owner", "policy": "p", "groups": ["owners"]}
    of = pending(status={"missingSignatures": [owner], "signed": "1/2", "message": "Waits."})
    found, _ = await explained(FORBIDDEN, of=of)
    assert found.explanation.missing == of.status.missing_signatures
    assert (found.explanation.signed, found.explanation.message) == ("1/2", "Waits.")
    assert "You may not read ApprovalPolicies" in found.unseen[0]


@for_each(("label", "signed"), [("shop", "0/3"), ("other", "0/1")])
async def test_namespaces_are_read_if_a_policy_selects_them_by_label(
    label: str, signed: str
) -> None:
    namespace = {"metadata": {"name": "shop", "labels": {"team": "shop"}}}
    found, paths = await explained(
        listed(policy(selector={"team": label}, signatures=3)), namespace
    )
    assert paths[1:] == ["/api/v1/namespaces/shop"]
    assert found.explanation.signed == signed


async def test_namespaces_of_targets_are_read_as_well() -> None:
    made = item()
    made["status"]["plan"]["steps"][0]["target"]["namespace"] = "bank"
    of = ApprovalRequest.model_validate(made)
    spaces = [{"metadata": {"name": name, "labels": {"team": name}}} for name in ("shop", "bank")]
    body = listed(policy(selector={"team": "bank"}, signatures=3))
    found, paths = await explained(body, *spaces, of=of)
    assert paths[1:] == ["/api/v1/namespaces/shop", "/api/v1/namespaces/bank"]
    assert found.explanation.signed == "0/3"


def unlike(team: str, **require: Any) -> dict[str, Any]:
    """One policy, for all namespaces but those of a team."""
    made = policy(**require)
    other = {"key": "team", "operator": "NotIn", "values": [team]}
    made["spec"]["match"] = {"namespaceSelector": {"matchExpressions": [other]}}
    return made


@for_each("there", [True, False])
async def test_selectors_ignore_namespaces_that_do_not_exist_yet(
    there: bool,
) -> None:
    made = item()
    target = {"apiVersion": "v1", "kind": "Namespace", "name": "bank"}
    made["status"]["plan"]["steps"][0]["target"] = target | ({"uid": "uid-1"} if there else {})
    of = ApprovalRequest.model_validate(made)
    shop = {"metadata": {"name": "shop", "labels": {"team": "shop"}}}
    bank = {"metadata": {"name": "bank"}} if there else NO_SUCH_NAMESPACE
    found, _ = await explained(listed(unlike("shop", signatures=3)), shop, bank, of=of)
    policy_cache = PolicyCache(FakeClock())
    policy_cache.replace_policies([unlike("shop", signatures=3)])
    policy_cache.replace_namespaces({"shop": {"team": "shop"}} | ({"bank": {}} if there else {}))
    assert of.status.plan is not None
    operators = assess(of, of.status.plan, policy_cache.snapshot(), NOW).quorum
    assert found.explanation.signed == operators.signed == ("0/3" if there else "0/1")
    assert found.unseen == ()


async def test_earlier_requests_are_read_for_cooldowns() -> None:
    status = {"approvedAt": "2026-11-27T11:59:00Z"}
    before = item(name="before", phase="Succeeded", status=status, metadata={"uid": "another"})
    found, paths = await explained(listed(policy(cooldown="1h")), listed(), listed(before))
    assert paths[1:] == ["/apis/countersign.dev/v1alpha1/approvalrequests"] * 2
    assert [each.reason for each in found.explanation.obstructions] == ["Cooldown"]


async def test_the_request_that_is_undone_is_read_if_a_policy_lets_users_do_that_alone() -> None:
    alone, path = listed(policy(undoAlone={"within": "1h"})), "/approvalrequests/scale-web"
    undo = pending(name="undo", spec={"undoes": "scale-web", "requestedBy": "alice"})
    found, paths = await explained(alone, listed(), listed(), item(), of=undo)
    assert paths[-1].endswith(path)
    assert "alice did not approve shop/scale-web alone" in found.explanation.not_automatic[0]
    found, _ = await explained(alone, listed(), listed(), FORBIDDEN, of=undo)
    assert found.unseen == ("You may not read request scale-web.",)
    for answers, of in (
        ([alone, listed(), listed()], None),
        ([listed(policy(signatures=1))], undo),
    ):
        assert not (await explained(*answers, of=of))[1][-1].endswith(path)


async def test_missing_permissions_to_read_are_reported() -> None:
    found, _ = await explained(FORBIDDEN)
    assert "You may not read ApprovalPolicies" in found.unseen[0]
    found, _ = await explained(listed(policy(selector={"a": "b"}, signatures=3)), FORBIDDEN)
    assert "You may not read namespace shop" in found.unseen[0]
    found, paths = await explained(listed(policy(cooldown="1h")), FORBIDDEN, listed(), listed())
    assert "rate limits are calculated from this namespace only" in found.unseen[0]
    assert paths[-1] == "/apis/countersign.dev/v1alpha1/namespaces/shop/approvalrequests"


async def test_connection_errors_are_raised() -> None:
    with pytest.raises(ApiError, match="connection refused"):
        await explained(ApiError("connection refused"))


async def test_users_who_may_not_read_policies_see_the_recorded_blocks() -> None:
    result, _ = await explained(
        FORBIDDEN, of=pending(status={"blocks": [STOP_BLOCK, FREEZE_BLOCK]})
    )
    stop, freeze = result.explanation.obstructions
    assert (stop.reason, stop.until) == ("Suspended", None)
    assert (freeze.reason, freeze.until) == ("FreezeWindow", NOW.replace(day=28, hour=0))
