"""The status writer behaves the same on the real API server and on the fake one."""

import uuid
from collections.abc import AsyncIterator
from dataclasses import dataclass, field
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.api.events import EventDraft
from countersign.api.outcome import RequestOutcome
from countersign.api.phase import Phase
from countersign.api.tasks import TaskState, TaskStatus
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from tests.support.cluster.caller import request_object
from tests.support.fakes.api_server.clients import FakeStatusWriter
from tests.support.harnesses.contract import OpenNamespace, RealNamespace, said
from tests.support.objects.builders import after, approved, being_verified, plan, planned
from tests.support.objects.builders import request as request_of
from tests.support.virtual_time import START, FakeClock

NOTICE = EventDraft(step="planned-1", type="Normal", reason="Planned", note="Restart it")
TO_BE_DONE, DONE = (
    TaskStatus(state=state, since=START) for state in (TaskState.PENDING, TaskState.DONE)
)
MODIFIED = (
    'Operation cannot be fulfilled on approvalrequests.countersign.dev "restart-web": the object '
    "has been modified; please apply your changes to the latest version and try again"
)


@dataclass
class RequestsOnServer:
    """The status writer, and what others do to requests."""

    status_writer: KubernetesStatusWriter
    namespace: str = field(default_factory=lambda: f"contract-{uuid.uuid4().hex[:8]}")
    real: RealNamespace | None = None

    def made(self) -> ApprovalRequest:
        """Create a request as a user."""
        if self.real is None:
            return self._fake.put(request_of(namespace=self.namespace, uid=str(uuid.uuid4())))
        body = request_object("restart-web", action="kubectl rollout restart deployment/web")
        self.real.admin.create(body, self.namespace).accepted()
        return self.now()

    def now(self) -> ApprovalRequest:
        """The request as it is."""
        if self.real is None:
            return self._fake.live(request_of(namespace=self.namespace))
        live = self.real.admin.get("ApprovalRequest", self.namespace, "restart-web")
        return ApprovalRequest.model_validate(live)

    def touched(self) -> None:
        """Change something other than the status, as another client."""
        if self.real is None:
            self._fake.put(self.now())
            return
        change = {"metadata": {"annotations": {"example.com/touched": "yes"}}}
        admin = self.real.admin
        admin.merge("ApprovalRequest", self.namespace, "restart-web", change).accepted()

    def vanished(self) -> None:
        """Delete the request as another client."""
        if self.real is None:
            self._fake.vanish(self.now())
        else:
            self.real.vanish("ApprovalRequest", "restart-web")

    def events(self, of: ApprovalRequest) -> list[tuple[str, str]]:
        """The name and note of every Event."""
        if self.real is None:
            objects = self._fake.server.objects
            found = [live for path, live in objects.items() if path.plural == "events"]
        else:
            found = self.real.admin.every("Event", self.namespace)
        return sorted((each["metadata"]["name"], each["note"]) for each in found)

    @property
    def _fake(self) -> FakeStatusWriter:
        assert isinstance(self.status_writer, FakeStatusWriter)
        return self.status_writer


@pytest.fixture(params=["in memory", "on the API server"])
async def requests(
    request: pytest.FixtureRequest, open_namespace: OpenNamespace
) -> AsyncIterator[RequestsOnServer]:
    if request.param == "in memory":
        yield RequestsOnServer(FakeStatusWriter())
        return
    async with open_namespace(operator=True) as opened:
        status_writer = KubernetesStatusWriter(
            opened.connection, FakeClock(), instance="operator-0"
        )
        yield RequestsOnServer(status_writer, opened.namespace, opened)


def with_(status: ApprovalRequestStatus, **fields: Any) -> ApprovalRequestStatus:
    return status.model_copy(update=fields)


def assert_is_kept(status: ApprovalRequestStatus, written: ApprovalRequest) -> None:
    """The writer adds only the UID, the outcome and the conditions for other tools."""
    *own, ready, reconciling = written.status.conditions
    assert (ready.type, reconciling.type) == ("Ready", "Reconciling")
    added = {"uid": written.metadata.uid, "outcome": RequestOutcome(change="None")}
    expected = with_(status, **added, observed_generation=None)  # It removes the CRD's default.
    assert with_(written.status, conditions=tuple(own)) == expected


# --- Writing --------------------------------------------------------------------------------------


async def test_a_status_is_kept_word_for_word_and_is_of_its_object(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    status = planned(of, plan()).status
    written = await requests.status_writer.save_status(of, status)
    assert_is_kept(status, written)
    assert written.metadata.version > of.metadata.version
    assert written.spec == of.spec
    assert requests.now() == written


async def test_an_unchanged_status_makes_no_new_version(requests: RequestsOnServer) -> None:
    of = requests.made()
    written = await requests.status_writer.save_status(of, planned(of, plan()).status)
    assert await requests.status_writer.save_status(written, written.status) == written
    assert await requests.status_writer.save_if_unchanged(written, written.status) == written


async def test_a_field_that_is_left_out_is_removed(requests: RequestsOnServer) -> None:
    of = requests.made()
    status = with_(planned(of, plan()).status, tasks={"knowledge": TO_BE_DONE})
    first = await requests.status_writer.save_status(of, status)
    assert first.status.message
    assert first.status.tasks
    fewer = with_(first.status, message=None, signed=None, tasks={}, timeline=())
    second = await requests.status_writer.save_status(first, fewer)
    assert second.status == fewer
    assert requests.now().status == fewer


async def test_a_nested_field_that_is_left_out_is_removed(requests: RequestsOnServer) -> None:
    of = requests.made()
    first = await requests.status_writer.save_status(of, planned(of, plan()).status)
    made = plan(revision=2, changes=(), uid=None)
    second = await requests.status_writer.save_status(first, with_(first.status, plan=made))
    assert second.status.plan == made


async def test_fields_that_another_has_written_meanwhile_stay(requests: RequestsOnServer) -> None:
    of = requests.made()
    first = await requests.status_writer.save_status(of, planned(of, plan()).status)
    await requests.status_writer.save_status(first, with_(first.status, message="another's"))
    late = await requests.status_writer.save_status(
        first, with_(first.status, expires_at=after(600))
    )
    assert (late.status.message, late.status.expires_at) == ("another's", after(600))


async def test_effects_are_written_one_by_one(requests: RequestsOnServer) -> None:
    of = requests.made()
    effects = dict.fromkeys(("knowledge", "playbook", "message-executed"), TO_BE_DONE)
    status = with_(planned(of, plan()).status, tasks=effects)
    first = await requests.status_writer.save_status(of, status)
    one = with_(first.status, tasks={**effects, "knowledge": DONE})
    await requests.status_writer.save_status(first, one)
    other = {"knowledge": TO_BE_DONE, "playbook": DONE}
    late = await requests.status_writer.save_status(first, with_(first.status, tasks=other))
    assert late.status.tasks == {"knowledge": DONE, "playbook": DONE}


# --- Object identity ------------------------------------------------------------------------------


async def test_a_claim_succeeds_only_on_the_version_that_was_read(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    status = planned(of, plan()).status
    claimed = await requests.status_writer.save_if_unchanged(of, status)
    assert_is_kept(status, claimed)
    assert await said(requests.status_writer.save_if_unchanged(of, status)) == (
        409,
        "Conflict",
        MODIFIED,
    )
    assert requests.now() == claimed
    again = await requests.status_writer.save_if_unchanged(
        claimed, with_(claimed.status, message="again")
    )
    assert again.status.message == "again"


async def test_another_write_makes_a_claim_conflict_but_not_a_save(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    requests.touched()
    status = planned(of, plan()).status
    assert await said(requests.status_writer.save_if_unchanged(of, status)) == (
        409,
        "Conflict",
        MODIFIED,
    )
    assert (await requests.status_writer.save_status(of, status)).status.plan == status.plan


async def test_a_deleted_object_is_404(requests: RequestsOnServer) -> None:
    of = requests.made()
    status = planned(of, plan()).status
    requests.vanished()
    wanted = (404, "NotFound", 'approvalrequests.countersign.dev "restart-web" not found')
    assert await said(requests.status_writer.save_status(of, status)) == wanted
    assert await said(requests.status_writer.save_if_unchanged(of, status)) == wanted


async def test_nothing_is_written_into_another_of_the_same_name(requests: RequestsOnServer) -> None:
    of = requests.made()
    status = planned(of, plan()).status
    requests.vanished()
    other = requests.made()
    assert other.metadata.uid != of.metadata.uid
    assert await said(requests.status_writer.save_if_unchanged(of, status)) == (
        409,
        "Conflict",
        MODIFIED,
    )
    code, reason, words = await said(requests.status_writer.save_status(of, status))
    assert (code, reason) == (422, "Invalid")
    gone = f"This status belongs to a deleted object (UID {of.metadata.uid})"
    assert words == (
        'approvalrequests.countersign.dev "restart-web" is forbidden: ValidatingAdmissionPolicy '
        f"'countersign-status' with binding 'countersign-status' denied request: {gone}, not to "
        "the current object with the same name."
    )
    assert requests.now() == other


# --- A decision is final --------------------------------------------------------------------------

ENDINGS = [Phase.SUCCEEDED, Phase.FAILED, Phase.DENIED, Phase.EXPIRED, Phase.CANCELLED]


@pytest.mark.parametrize("end", ENDINGS)
async def test_no_other_phase_follows_an_end(requests: RequestsOnServer, end: Phase) -> None:
    of = requests.made()
    ended = await requests.status_writer.save_status(
        of, with_(planned(of, plan()).status, phase=end)
    )
    for phase in Phase:
        if phase is end:
            continue
        of_other = requests.status_writer.save_status(ended, with_(ended.status, phase=phase))
        assert await said(of_other) == (
            422,
            "Invalid",
            (
                'ApprovalRequest.countersign.dev "restart-web" is invalid: status.phase: Invalid '
                f'value: "{phase}": A decision is final: this phase cannot follow the old one.'
            ),
        )
    reworded = requests.status_writer.save_status(ended, with_(ended.status, message="Other."))
    code, reason, words = await said(reworded)
    assert (code, reason) == (422, "Invalid")
    assert words.endswith("This request has finished, so status.message cannot be changed.")
    assert requests.now() == ended
    later = await requests.status_writer.save_status(ended, with_(ended.status, undone_by="undo"))
    assert later.status.undone_by == "undo"


async def test_the_phases_of_a_request_that_is_executed_follow_each_other(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    of = await requests.status_writer.save_if_unchanged(of, planned(of, plan()).status)
    of = await requests.status_writer.save_if_unchanged(of, approved(of, plan()).status)
    of = await requests.status_writer.save_if_unchanged(of, being_verified(of, after(1)))
    assert of.phase is Phase.EXECUTING
    code, _reason, _words = await said(
        requests.status_writer.save_status(of, with_(of.status, phase=Phase.PENDING))
    )
    assert code == 422
    of = await requests.status_writer.save_status(of, with_(of.status, phase=Phase.SUCCEEDED))
    assert requests.now() == of


async def test_a_phase_is_not_removed(requests: RequestsOnServer) -> None:
    of = requests.made()
    of = await requests.status_writer.save_if_unchanged(of, planned(of, plan()).status)
    assert await said(requests.status_writer.save_status(of, with_(of.status, phase=None))) == (
        422,
        "Invalid",
        (
            'ApprovalRequest.countersign.dev "restart-web" is invalid: <nil>: Invalid value: A '
            "decision is final: the phase cannot be removed."
        ),
    )


async def test_a_late_write_cannot_add_a_pending_task_to_a_complete_request(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    ended = with_(planned(of, plan()).status, phase=Phase.SUCCEEDED)
    before = await requests.status_writer.save_status(of, ended)
    done = with_(ended, tasks={"learning": DONE}, completed_on=START.date())
    complete = await requests.status_writer.save_status(before, done)
    late = requests.status_writer.save_status(before, with_(ended, tasks={"learning": TO_BE_DONE}))
    assert await said(late) == (
        422,
        "Invalid",
        (
            'ApprovalRequest.countersign.dev "restart-web" is invalid: status: Invalid value: '
            "completedOn cannot be set while a follow-up task is pending."
        ),
    )
    assert requests.now() == complete


# --- Events ---------------------------------------------------------------------------------------


async def test_an_event_that_is_posted_twice_is_there_once(requests: RequestsOnServer) -> None:
    of = requests.made()
    await requests.status_writer.post(of, NOTICE)
    await requests.status_writer.post(
        of, EventDraft(NOTICE.step, "Normal", "Planned", "in other words")
    )
    await requests.status_writer.post(of, EventDraft("denied", "Warning", "Denied", "No"))
    assert requests.events(of) == [
        (f"restart-web-{of.metadata.uid[:8]}-denied", "No"),
        (f"restart-web-{of.metadata.uid[:8]}-planned-1", "Restart it"),
    ]


async def test_a_long_event_message_is_truncated_in_any_language(
    requests: RequestsOnServer,
) -> None:
    of = requests.made()
    await requests.status_writer.post(of, EventDraft("failed", "Warning", "Failed", "重启" * 600))
    assert [note for _name, note in requests.events(of)] == ["重启" * 170 + "…"]


async def test_an_event_may_be_about_what_is_gone(requests: RequestsOnServer) -> None:
    of = requests.made()
    requests.vanished()
    await requests.status_writer.post(of, NOTICE)
    assert [note for _name, note in requests.events(of)] == ["Restart it"]
