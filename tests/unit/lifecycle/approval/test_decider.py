"""Trust is read only if a decision depends on it."""

import asyncio
from typing import Any

import pytest
from structlog.testing import capture_logs

from countersign.api.phase import Phase
from countersign.api.playbook import Playbook, PlaybookState
from countersign.api.status import ApprovalMode
from countersign.errors import ApiError, StoreError
from countersign.incidents.backends import Backends
from countersign.incidents.trust import TRUST_RETRY_AFTER, TrustProvider
from countersign.policy.approval_policy import ParsedPolicy
from countersign.stores.records import Execution, ExecutionFilter
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import (
    absolute,
    after,
    operation,
    policy,
    signature,
    signed,
    under,
)
from tests.support.objects.trust_records import PLAYBOOK, execution, playbook
from tests.support.virtual_time import LoopClock, in_virtual_time

TRUSTING = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7})
CAREFREE = policy("auto", autoApprove={"riskAtMost": "medium"})
RECORD = [execution(f"r{number}") for number in range(10)]


class FakePlaybooks:
    """Playbooks by name. Counts the reads, and raises ``error`` if it is set."""

    def __init__(self, *playbooks: Playbook) -> None:
        self.playbooks = {each.metadata.name: each for each in playbooks}
        self.asked: list[tuple[str, str]] = []
        self.error: Exception | None = None

    async def playbook(self, namespace: str, name: str) -> Playbook | None:
        self.asked.append((namespace, name))
        if self.error is not None:
            raise self.error
        found = self.playbooks.get(name)
        return found if found is not None and found.metadata.namespace == namespace else None

    async def list_playbooks(self, namespace: str, state: PlaybookState) -> list[Playbook]:
        if self.error is not None:
            raise self.error
        here = (each for each in self.playbooks.values() if each.metadata.namespace == namespace)
        return [each for each in here if each.spec.state is state]


class FakeExecutions(MemoryStore):
    """Earlier executions. Records the reads, and raises ``error`` if it is set."""

    def __init__(self, *executions: Execution) -> None:
        super().__init__()
        self._executions = {each.id: each for each in executions}
        self.asked: list[ExecutionFilter] = []
        self.error: Exception | None = None

    async def executions(self, choice: ExecutionFilter) -> list[Execution]:
        self.asked.append(choice)
        if self.error is not None:
            raise self.error
        return await super().executions(choice)


class Trusting(ReconcilerHarness):
    """A harness with a ``TrustProvider``."""

    def __init__(
        self,
        *policies: ParsedPolicy,
        repository: FakePlaybooks | None = None,
        executions: FakeExecutions | None = None,
    ) -> None:
        super().__init__(verify={"enabled": False}, playbook=PLAYBOOK if repository else None)
        self.repository, self.executions = (
            repository or FakePlaybooks(),
            executions or FakeExecutions(),
        )
        self.policies.circumstances = under(*policies)
        self.trust = TrustProvider(
            Backends(self.cluster, self.executions, self.repository, self.clock)  # type: ignore[arg-type]
        )
        self.decided_by(self.policies, self.trust)

    @property
    def asked(self) -> int:
        return len(self.repository.asked) + len(self.executions.asked)


async def planned(*policies: ParsedPolicy, **kept: Any) -> Trusting:
    harness = Trusting(*policies, **kept)
    await harness.reconcile()
    return harness


async def approved(*policies: ParsedPolicy, **kept: Any) -> Trusting:
    harness = await planned(*policies, **kept)
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED
    return harness


async def test_a_request_that_follows_a_trusted_playbook_is_approved_automatically() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    assert harness.request.status.approval is not None
    assert harness.request.status.approval.mode is ApprovalMode.AUTOMATIC
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.repository.asked == [("shop", PLAYBOOK)] * 2  # For the decision and the start.
    assert harness.executions.asked == []


async def test_without_a_playbook_earlier_executions_count() -> None:
    harness = await approved(TRUSTING, executions=FakeExecutions(*RECORD))
    assert [(each.operation, each.target) for each in harness.executions.asked] == [
        ("RestartRollout", "shop/Deployment/web")
    ]
    assert harness.repository.asked == []


async def test_earlier_executions_do_not_replace_trust_in_a_named_playbook() -> None:
    harness = await planned(
        TRUSTING, repository=FakePlaybooks(playbook(1)), executions=FakeExecutions(*RECORD)
    )
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    assert harness.executions.asked == []


async def test_a_retired_playbook_is_not_trusted_without_its_name_either() -> None:
    retired = playbook(10, state="Retired")
    harness = Trusting(TRUSTING, executions=FakeExecutions(*RECORD))
    harness.repository.playbooks[PLAYBOOK] = retired
    await harness.reconcile()
    await harness.reconcile()
    assert harness.condition("Approved") == "False/SignaturesMissing"
    assert "playbook restart-web, which does the same, is Retired" in harness.message
    other = playbook(10, state="Retired", steps=[operation(name="db")])
    harness.repository.playbooks[PLAYBOOK] = other
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED


async def test_insufficient_trust_requires_signatures_and_reports_why() -> None:
    harness = await planned(TRUSTING, executions=FakeExecutions(*RECORD[:1]))
    await harness.reconcile()
    assert harness.condition("Approved") == "False/SignaturesMissing"
    assert harness.message == (
        "Waiting for approval (0 of 1). Not approved automatically: Policy auto: the trust in "
        "RestartRollout of shop/Deployment/web is 0.20, less than 0.7."
    )
    assert (await harness.reconcile()).status is None  # It is reported only once.
    harness.sign("alice")
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED


async def test_trust_is_not_looked_up_without_a_plan() -> None:
    harness = Trusting(TRUSTING)
    await harness.reconcile()
    assert harness.asked == 0


MATTERS_NOT = {
    "no policy": (),
    "no autoApprove": (policy("p", signatures=2),),
    "no trustAtLeast": (CAREFREE,),
    "one for other targets": (
        CAREFREE,
        policy(
            "q",
            match={"targetNames": ["db"]},
            autoApprove={"riskAtMost": "high", "trustAtLeast": 0.1},
        ),
    ),
    "more risk than it allows": (
        policy("p", autoApprove={"riskAtMost": "low", "trustAtLeast": 0.1}),
    ),
    "another policy wants people": (TRUSTING, policy("p", signatures=1)),
    "the kill switch": (TRUSTING, policy("p", suspend=True)),
    "it is denied": (TRUSTING, policy("p", deny={"message": "Never."})),
}


@pytest.mark.slow
@for_each("what", MATTERS_NOT)
async def test_trust_is_not_looked_up_if_no_policy_requires_it(what: str) -> None:
    harness = await planned(*MATTERS_NOT[what], executions=FakeExecutions(*RECORD))
    await harness.reconcile()
    if harness.phase is Phase.PENDING:
        await harness.reconcile()
    if harness.phase is Phase.APPROVED:
        await harness.reconcile()
    assert harness.asked == 0


async def test_trust_is_not_looked_up_for_a_request_that_users_have_approved() -> None:
    harness = await planned(TRUSTING)
    harness.sign("alice")
    await harness.reconcile()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED
    assert harness.asked == 0


async def test_trust_is_not_looked_up_for_a_denied_request() -> None:
    harness = await planned(TRUSTING)
    made = harness.request.status.plan
    assert made is not None
    harness.request = signed(harness.request, signature("bob", "Deny", plan=made.digest))
    await harness.reconcile()
    assert harness.phase is Phase.DENIED
    assert harness.asked == 0


# --- Unavailable sources --------------------------------------------------------------------------

ERRORS: list[Exception] = [
    ApiError("connection refused"),
    StoreError("password=hunter2 is wrong"),
    NotImplementedError(),
    TimeoutError(),
]


@pytest.mark.slow
@for_each("error", ERRORS)
@for_each("by_playbook", [True, False])
async def test_trust_that_cannot_be_read_is_unknown_and_read_again(
    error: Exception, *, by_playbook: bool
) -> None:
    repository, executions = FakePlaybooks(playbook(10)), FakeExecutions(*RECORD)
    repository.error = executions.error = error
    harness = await planned(
        TRUSTING, repository=repository if by_playbook else None, executions=executions
    )
    with capture_logs() as logs:
        await harness.reconcile()
    assert (str(error) or type(error).__name__) in [line.get("error") for line in logs]
    assert harness.phase is Phase.PENDING
    await harness.reconcile()
    assert harness.request.status.approvers is not None
    assert (await harness.reconcile()).requeue_at == after(TRUST_RETRY_AFTER.total_seconds())
    assert "the trust is not known" in harness.message
    what = "the playbook" if by_playbook else "the execution history"
    assert f"{what} cannot be read at the moment" in harness.message
    assert "hunter2" not in harness.message
    repository.error = executions.error = None
    await harness.reconcile()
    assert harness.phase is Phase.APPROVED


@in_virtual_time
async def test_users_can_approve_while_the_store_hangs() -> None:
    class Hanging(FakeExecutions):
        async def executions(self, choice: Any) -> Any:
            await asyncio.Event().wait()

    harness = Trusting(TRUSTING, executions=Hanging())
    harness.trust._clock = LoopClock()
    await harness.reconcile()
    await harness.reconcile()
    assert "cannot be read at the moment" in harness.message


# --- Between approval and start -------------------------------------------------------------------


async def test_trust_does_not_decrease_between_approval_and_execution() -> None:
    least = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7})
    harness = await planned(least, repository=FakePlaybooks(playbook(10)))
    made = harness.request.status.plan
    assert made is not None
    found = await harness.trust.look_up(harness.request, made)
    exactly = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": found.trust})
    harness.policies.circumstances = under(exactly)
    await harness.reconcile()
    await harness.pass_time(3600)
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_retiring_the_playbook_holds_back_an_approved_request() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    harness.repository.playbooks = {PLAYBOOK: playbook(10, state="Retired")}
    await harness.reconcile()
    assert harness.condition("Approved") == "False/SignaturesMissing"
    assert "playbook restart-web is Retired" in harness.message


async def test_new_failures_hold_back_an_approved_request() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    harness.repository.playbooks = {PLAYBOOK: playbook(10, 3)}
    await harness.reconcile()
    assert harness.phase is Phase.PENDING


async def test_unknown_trust_holds_back_an_approved_request() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    harness.repository.error = ApiError("connection refused")
    await harness.reconcile()
    assert harness.phase is Phase.PENDING
    await harness.reconcile()
    assert harness.request.status.approvers is not None
    assert (await harness.reconcile()).requeue_at == after(TRUST_RETRY_AFTER.total_seconds())
    harness.repository.error = None
    await harness.reconcile()
    await harness.reconcile()
    assert harness.phase is Phase.SUCCEEDED


async def test_a_policy_that_requires_more_trust_holds_back_an_approved_request() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    stricter = policy("auto", autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.9})
    harness.policies.circumstances = under(stricter)
    await harness.reconcile()
    assert harness.phase is Phase.PENDING


async def test_policies_that_change_while_trust_is_read_count() -> None:
    harness = await planned(TRUSTING, repository=FakePlaybooks(playbook(10)))
    read = harness.repository.playbook

    async def meanwhile(namespace: str, name: str) -> Any:
        harness.policies.circumstances = under(TRUSTING, policy("off", suspend=True))
        return await read(namespace, name)

    harness.repository.playbook = meanwhile  # type: ignore[method-assign]
    await harness.reconcile()
    assert harness.condition("Approved") == "False/Suspended"


async def test_trust_in_a_freeze_window_waits_for_its_end() -> None:
    frozen = policy(
        "auto",
        autoApprove={"riskAtMost": "medium", "trustAtLeast": 0.7},
        freezeWindows=[absolute(-1, 1)],
    )
    harness = await planned(frozen, repository=FakePlaybooks(playbook(10)))
    await harness.reconcile()
    assert harness.condition("Approved") == "False/FreezeWindow"


async def test_the_policy_cache_learns_of_an_approval() -> None:
    harness = await approved(TRUSTING, repository=FakePlaybooks(playbook(10)))
    assert harness.policies.claimed == [harness.request.metadata.uid]
