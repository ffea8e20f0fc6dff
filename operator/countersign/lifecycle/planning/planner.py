"""Makes the plan that approvers review.

The planner parses the request's actions, dry-runs each of them, measures the impact, assesses the
risk, collects warnings, and computes the digest that approvals refer to.
"""

import asyncio
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from datetime import datetime, timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.cluster.interface import Api, Cluster, ServiceAccount
from countersign.errors import RejectedError, StaleError
from countersign.lifecycle.planning.action_planner import ActionPlanner, Wanted
from countersign.lifecycle.planning.actions import parse_actions
from countersign.lifecycle.planning.affected_workloads import with_affected
from countersign.lifecycle.planning.default_rollback import (
    obstacle_to_rollback,
    stored_data_warnings,
)
from countersign.lifecycle.planning.dependencies import Drafted
from countersign.lifecycle.planning.file_warnings import file_warnings
from countersign.lifecycle.planning.holds import changed_objects, with_held_fields, with_hold
from countersign.lifecycle.planning.hooks import last_runs
from countersign.lifecycle.planning.look_alikes import reject_look_alikes
from countersign.lifecycle.planning.missing_config_maps import missing_config_maps
from countersign.lifecycle.planning.missing_services import missing_services
from countersign.lifecycle.planning.needed_restarts import NeededRestarts
from countersign.lifecycle.planning.network_policies import network_policy_warnings
from countersign.lifecycle.planning.new_users import UsersOutsideUndo
from countersign.lifecycle.planning.other_holds import OtherHolds
from countersign.lifecycle.planning.plan_builder import PlanBuilder
from countersign.lifecycle.planning.present_health import with_present_health
from countersign.lifecycle.planning.rollback_plan import RollbackPlanner
from countersign.lifecycle.planning.shown_changes import with_shown_changes
from countersign.lifecycle.planning.stamped_requests import StampedRequests
from countersign.lifecycle.planning.url_warnings import RoundsOf, url_warnings
from countersign.lifecycle.planning.waits import WaitPlanner
from countersign.lifecycle.planning.warning_order import with_notices
from countersign.lifecycle.ports import RequestReader
from countersign.operations.impact import overwriting
from countersign.operations.impact.affected_workloads import (
    can_fail_after_a_change,
    has_something_to_observe,
)
from countersign.operations.impact.assessment import Assessor
from countersign.operations.impact.blast_radius import Impact, measure
from countersign.operations.impact.duration import least_seconds
from countersign.operations.impact.pod_code import account_of_new_code
from countersign.operations.model.change import MAX_PLAN_BYTES
from countersign.operations.model.plan import (
    MAX_NAMES,
    MAX_WARNINGS,
    VALUE_LIMIT,
    Plan,
    PlanStep,
    plan_digest,
)
from countersign.operations.model.risk import Reason, Risk, effective
from countersign.operations.model.safeguards import (
    DEFAULT_ROLLBACK,
    NO_SAFEGUARDS,
    OBSERVE_SECONDS,
    Safeguards,
)
from countersign.operations.model.wait import Wait
from countersign.schema.notices import NOT_A_PASSWORD, Notice
from countersign.text.untrusted import clip, clip_before

_MAX_MEASUREMENTS = 4
"""Measuring a blast radius reads all pods of a namespace. Without a limit, any requester could make
the operator run out of memory."""
_RISK_IS_CURRENT = timedelta(minutes=1)
"""How long after planning the risk is not assessed again, which takes several requests."""
type IsWriter = Callable[[ServiceAccount], Awaitable[bool]]
"""Whether a service account is a writer of a protected namespace. Raises ``ApiError``."""


class Planner:
    """Makes plans. It reads the cluster as the service account that will execute the request."""

    def __init__(
        self,
        cluster: Cluster,
        requests: RequestReader,
        is_writer: IsWriter | None = None,
        *,
        rounds_of: RoundsOf | None = None,
        has_prometheus: bool = True,
        keep_old_values: int = 0,
        observe: int = OBSERVE_SECONDS,
    ) -> None:
        self.observe_seconds = observe
        self._keep_old_values = keep_old_values
        self._requests = requests
        self._other_holds = OtherHolds(cluster, requests)
        self._rounds_of = rounds_of
        self._has_prometheus = has_prometheus
        self._cluster = cluster
        self._is_writer = is_writer
        self._measurements = asyncio.Semaphore(_MAX_MEASUREMENTS)

    async def plan(
        self,
        request: ApprovalRequest,
        wanted: Sequence[Wanted],
        revision: int,
        now: datetime,
        safeguards: Safeguards = NO_SAFEGUARDS,
        *,
        is_sequence: bool = False,
    ) -> tuple[Plan, Risk]:
        """Make a plan for the ``wanted`` operations of a request, and assess its risk.

        ``revision`` numbers the request's plans, from 1. ``is_sequence`` forces a sequence. Raises
        ``RejectedError`` if the request has to be changed, and ``ApiError`` if a retry may help.
        """
        safeguards.ensure_fits()
        has_checks = any(isinstance(action.meaning, Wait) for action in parse_actions(request))
        # The default rollback does not make the objects of one action build on each other.
        chosen = NO_SAFEGUARDS if safeguards == DEFAULT_ROLLBACK else safeguards
        has_order = request.spec.steps or has_checks or any(own.has_hooks for own, _ in wanted)
        is_one_action = not (has_order or chosen != NO_SAFEGUARDS)
        is_sequence |= not is_one_action or safeguards != NO_SAFEGUARDS
        api = self._cluster.acting_as(request.service_account)
        rollbacks = self._rollbacks(request, safeguards)
        builder = PlanBuilder(api, rollbacks, is_sequence=is_sequence)
        waits = WaitPlanner(api, builder, request.spec.verify.under(safeguards))
        earlier = StampedRequests(self._requests, request.metadata.namespace)
        restarts = NeededRestarts(self._cluster, request, earlier, now)
        users = UsersOutsideUndo(api, (operation for operation, _ in wanted))
        actions = ActionPlanner(self._cluster, request, builder, waits, restarts, users)
        await actions.add_all(iter(wanted))
        drafts = builder.drafts
        async with self._measurements:
            impact = await _measure(api, builder, rollbacks)
            cautions = await overwriting.cautions(builder.view, drafts)
        objects = changed_objects(request, drafts, cautions)
        cautions = await with_hold(api, request, objects, cautions)
        holds = await self._other_holds.warnings(request, objects, drafts, now)
        assessor = await self._assessor(builder, impact)
        risk, reasons = _effective_risk(request, *assessor.assess(builder.assessed))
        steps = _with_owner_steps(waits.added_to(builder.plan_steps(assessor)), cautions)
        steps = _with_limits_of_tests(request, with_held_fields(request, steps, objects))
        steps = await with_shown_changes(api, steps, drafts, await last_runs(steps, earlier))
        certain_failures = self._why_it_would_fail(
            request, zip(steps, drafts, strict=True), safeguards
        )
        notices = (
            *_not_passwords_warning(request.spec.not_passwords or ()),
            *certain_failures,
            *await missing_config_maps(api, drafts, steps),
            *await missing_services(api, drafts),
            *await network_policy_warnings(api, drafts),
            *await url_warnings(safeguards, steps, self._rounds_of, now),
            *holds,
            *(Notice.of("DoubtfulCheck", text) for text in waits.warnings),
            *stored_data_warnings(request, drafts),
            *builder.warnings,
            *file_warnings(steps, drafts, is_verified=rollbacks.is_verified),
            *overwriting.warnings_of(cautions),
        )
        reject_look_alikes(change for _, draft in drafts for change in draft.changes)
        plan = Plan(
            digest=plan_digest(steps, revision),
            revision=revision,
            summary="",
            steps=steps,
            blast_radius=impact.radius,
            managed_by=_distinct_and_clipped(each.manager for each in cautions),
            notes=tuple(dict.fromkeys(map(clip, waits.notes)))[:MAX_NAMES] or None,
            risk_reasons=reasons[:MAX_WARNINGS],
            critical_for_reading_files=_only_reads_files(request, assessor, builder) or None,
            keeps_old_values_seconds=await rollbacks.lifetime(steps, self._keep_old_values),
            one_action=(is_one_action and safeguards.rollback_by_default) or None,
            planned_at=now,
            safeguards=safeguards,
        )
        async with self._measurements:
            plan = await with_affected(with_notices(plan, notices), api, builder, impact, rollbacks)
        deletes_pods_later = plan.replaces_stuck_pods or any(step.is_test for step in steps)
        if deletes_pods_later and not is_sequence:
            # No stamp shows such a deletion after a crash, so the journal has to be written ahead.
            return await self.plan(request, wanted, revision, now, safeguards, is_sequence=True)
        if request.spec.rollback_on_failure is None and not _has_chosen_rollback(safeguards):
            own = [draft for _, draft in drafts]
            obstacle = obstacle_to_rollback(request, plan, own, builder.rollback_warnings)
            plan = plan.model_copy(update={"no_rollback": obstacle})
        if request.spec.dry_run:
            async with self._measurements:
                plan = await with_present_health(plan, api, drafts)
                readers = await restarts.after(drafts)
            plan = plan.model_copy(update={"config_map_users": readers or None})
        return _within_size_limit(_sealed(plan)), risk

    def with_observation(self, request: ApprovalRequest, plan: Plan) -> Plan:
        """Return the plan with the observation that it gets even if no one has asked for one.

        A period that a rollback has brought along stays, unless the requester wants a longer one.
        """
        own, planned = request.spec.observe_for, plan.safeguards.observe_seconds
        is_verified = request.spec.verify.under(plan.safeguards).enabled
        if not (is_verified and has_something_to_observe(plan)):
            return plan
        seconds = self.observe_seconds if planned is None else planned
        if own is not None:
            seconds = max(round(own.total_seconds()), planned or 0)
        safeguards = plan.safeguards.model_copy(update={"observe_seconds": seconds})
        return _sealed(plan.model_copy(update={"safeguards": safeguards}))

    def _rollbacks(self, request: ApprovalRequest, safeguards: Safeguards) -> RollbackPlanner:
        """Create the ``RollbackPlanner`` for a request with these safeguards."""
        is_verified = request.spec.verify.under(safeguards).enabled
        return RollbackPlanner(self._cluster, request, bool(safeguards.rollback), is_verified)

    def _why_it_would_fail(
        self,
        request: ApprovalRequest,
        steps: Iterable[tuple[PlanStep, Drafted]],
        safeguards: Safeguards,
    ) -> Iterator[Notice]:
        """Yield a warning for each reason why the verification is certain to fail."""
        if safeguards.checks and not self._has_prometheus:
            yield Notice.of(
                "WillFail",
                "The operator has no Prometheus address (COUNTERSIGN_PROMETHEUS_URL), so the "
                "metric checks cannot pass. The change would stay applied, with an unknown "
                "outcome.",
            )
        for step, (_, draft) in steps if request.spec.verify.under(safeguards).enabled else ():
            timeout = request.spec.verify.time_for(step)
            if (needed := timedelta(seconds=least_seconds(draft))) >= timeout:
                yield Notice.of(
                    "WillFail",
                    f"The rollout of {draft.target.described} takes at least "
                    f"{format_duration(needed)}, and fails after {format_duration(timeout)}. "
                    "Propose it with a longer --verify-timeout (spec.verify.timeout).",
                    step.key,
                )

    async def why_stale(self, request: ApprovalRequest, plan: Plan, now: datetime) -> str | None:
        """Return why a plan needs a new approval, such as a higher risk; None if it does not.

        A fresh plan for one object keeps its risk, unless a safeguard was asked for. Raises
        ``ApiError``.
        """
        if request.spec.undoes and (why := await self._why_undo_is_stale(request, plan)):
            return why
        planned = request.status.risk_level
        is_fresh = now - plan.planned_at < _RISK_IS_CURRENT
        if planned is None or (is_fresh and not _needs_advance_check(plan)):
            return None
        keeps_risk = is_fresh and len(plan.steps) == 1 and plan.one_action
        try:
            builder, rollbacks = await self._dry_run_again(request, plan)
            (risk, why), deletes = (
                ((planned, ""), ())
                if keeps_risk
                else await self._present_risk(request, plan, builder, rollbacks)
            )
        except StaleError as error:
            return str(error)
        except RejectedError as error:
            # Otherwise, the execution meets the same error and reports it.
            return str(error) if _needs_advance_check(plan) else None
        if risk.rank > planned.rank:
            return f"The risk was {planned} when it was planned, and is {risk} now: {why}."
        return f"It would now also delete {deletes[0]}." if deletes else None

    async def _why_undo_is_stale(self, request: ApprovalRequest, plan: Plan) -> str | None:
        api = self._cluster.acting_as(request.service_account)
        users = UsersOutsideUndo(api, (step.operation for step in plan.steps))
        for step in plan.steps:
            if step.operation != step.operation.as_reverse():  # An earlier release has planned it.
                return f"Deleting {step.described} as planned would also delete its Secret."
            if why := await users.against(step.operation):
                return why
        return None

    async def _dry_run_again(
        self, request: ApprovalRequest, plan: Plan
    ) -> tuple[PlanBuilder, RollbackPlanner]:
        """Raises the errors of ``plan``, and ``StaleError`` if a step has other changes now."""
        rollbacks = self._rollbacks(request, plan.safeguards)
        api = self._cluster.acting_as(request.service_account)
        builder = PlanBuilder(api, rollbacks, is_sequence=plan.is_sequence)
        for step in plan.steps:
            await builder.add_again(request, step, must_match=_needs_advance_check(plan))
        return builder, rollbacks

    async def _present_risk(
        self, request: ApprovalRequest, plan: Plan, builder: PlanBuilder, rollbacks: RollbackPlanner
    ) -> tuple[Reason, tuple[str, ...]]:
        """Return the present risk of a plan's repeated dry runs, with its reasons.

        The second result names the data that the steps would now delete, although the plan does not
        list it. Raises the errors of ``plan``, and ``StaleError``.
        """
        api = self._cluster.acting_as(request.service_account)
        if not builder.drafts:
            return (Risk.LOW, ""), ()
        async with self._measurements:
            impact = await _measure(api, builder, rollbacks)
        assessor = await self._assessor(builder, impact)
        risk, reasons = _effective_risk(request, *assessor.assess(builder.assessed))
        is_unlisted = risk is Risk.CRITICAL and not _only_reads_files(request, assessor, builder)
        if plan.critical_for_reading_files and is_unlisted:
            raise StaleError(f"The risk is now critical for another reason: {'; '.join(reasons)}.")
        named = {*step.deletes for step in plan.steps}
        # A deletion names its target, also in plans of earlier releases.
        named |= {step.described for step in plan.steps if step.is_deletion}
        deleted = (*draft.deletes for _, draft in builder.drafts)
        return (risk, "; ".join(reasons)), tuple(name for name in deleted if name not in named)

    async def _assessor(self, builder: PlanBuilder, impact: Impact) -> Assessor:
        """Create the ``Assessor``, which rates the risk of the planned steps."""
        accounts = filter(None, {account_of_new_code(*drafted) for drafted in builder.assessed})
        writers = [sa for sa in accounts if self._is_writer and await self._is_writer(sa)]
        return Assessor(impact.radius, impact.using, writers, impact.has_all_pods)


async def _measure(api: Api, builder: PlanBuilder, rollbacks: RollbackPlanner) -> Impact:
    """Measure the impact of the steps. Without verification, none waits for a replacement."""
    in_turn = builder.replaced_in_turn if rollbacks.is_verified else ()
    return await measure(api, builder.drafts, builder.combined, in_turn)


def _needs_advance_check(plan: Plan) -> bool:
    """Whether it would be too late to find out during a step that the plan is stale.

    By then, an earlier step has made its change, or a sequence has recorded its start.
    """
    return len(plan.steps) > 1 or plan.is_sequence


def _not_passwords_warning(not_passwords: Sequence[str]) -> Iterator[Notice]:
    """Yield a warning that asks approvers to check the requester's ``spec.notPasswords``."""
    if names := ", ".join(not_passwords):
        text = f"The requester states that there is no password in {names}. Check that."
        yield Notice.of(NOT_A_PASSWORD, text)


def _with_owner_steps(
    steps: Sequence[PlanStep], cautions: Iterable[overwriting.Caution]
) -> tuple[PlanStep, ...]:
    """Return the steps, each with the index of a later step that changes its target's owner.

    The owner is the object that configures a controller which may overwrite the step's change.
    """
    owners = dict(caution.steps for caution in cautions if caution.steps)
    return tuple(
        step.model_copy(update={"owner_step": owners.get(at)}) for at, step in enumerate(steps)
    )


def _with_limits_of_tests(
    request: ApprovalRequest, steps: Sequence[PlanStep]
) -> tuple[PlanStep, ...]:
    """Add to the summary of each test that it has a timeout, and is not rolled back.

    Approvers need to know that if the test's command is really a migration.
    """

    def with_limits(step: PlanStep) -> PlanStep:
        """Return a test step with its timeout and its lack of a rollback in the summary."""
        timeout = format_duration(request.spec.verify.timeout_of(step))
        limits = f"; it is stopped after {timeout}, and what it does is not rolled back"
        return step.model_copy(update={"summary": clip_before(step.summary, limits)})

    return tuple(with_limits(step) if step.is_test else step for step in steps)


def _effective_risk(
    request: ApprovalRequest, assessed: Risk, reasons: tuple[str, ...]
) -> tuple[Risk, tuple[str, ...]]:
    """Return the higher of the assessed risk and ``spec.riskLevel``, with the reasons."""
    level = effective(assessed, request.spec.risk_level)
    return level, reasons if level is assessed else (*reasons, "the requester has raised it")


def _only_reads_files(request: ApprovalRequest, assessor: Assessor, builder: PlanBuilder) -> bool:
    """Whether the risk is critical only because the pod of a command has read-only mounts."""
    is_raised = request.spec.risk_level is Risk.CRITICAL
    return not is_raised and assessor.is_critical_for_reading_files(builder.assessed)


def _distinct_and_clipped(texts: Iterable[str]) -> tuple[str, ...]:
    """Return the distinct, nonempty texts, limited in length and number to fit the status."""
    return tuple(clip(each, VALUE_LIMIT) for each in dict.fromkeys(texts) if each)[:MAX_WARNINGS]


def _has_chosen_rollback(safeguards: Safeguards) -> bool:
    return bool(safeguards.rollback and not safeguards.rollback_by_default)


def _sealed(plan: Plan) -> Plan:
    """Return the plan with the digest and the summary of its present steps and safeguards."""
    approved = plan.safeguards if plan.is_sequence else None
    digest = plan_digest(plan.steps, plan.revision, approved)
    summary = _with_hold_prefix(_summary(plan), plan.safeguards)
    return plan.model_copy(update={"digest": digest, "summary": summary})


def _summary(plan: Plan) -> str:
    """Summarize a plan in one line, with its safeguards."""
    steps = plan.steps
    text, changing = "; ".join(step.summary for step in steps), sum(bool(s.changes) for s in steps)
    if plan.is_ordered:
        text = f"{len(steps)} steps: {text}"
    elif len(steps) > 1:
        count = f"{len(steps)}" if changing == len(steps) else f"{changing} of {len(steps)}"
        text = f"{count} objects: {text}"
    can_restore = any(step.rollback and not step.creates_job for step in steps)
    end = "; rolls back on failure" if can_restore and can_fail_after_a_change(plan) else ""
    return clip_before(text, end + plan.safeguards.checks_summary)


def _with_hold_prefix(summary: str, safeguards: Safeguards) -> str:
    """Prefix a plan's summary with the duration of its hold, if the plan has one."""
    if not safeguards.hold_seconds:
        return summary
    duration = format_duration(timedelta(seconds=safeguards.hold_seconds))
    # At the start, so that shortening the summary removes neither this nor what is at its end.
    text = f"With a hold of {duration}: {summary}"
    return text if len(text) <= VALUE_LIMIT else f"{text[: VALUE_LIMIT - 201]}…{text[-200:]}"


def _within_size_limit(plan: Plan) -> Plan:
    """Return the plan, without the full values of its changes if it is too large to store.

    Raises ``RejectedError`` if it is still too large.
    """
    shortened = plan.model_copy(update={"steps": tuple(map(_shortened, plan.steps))})
    for version in (plan, shortened):
        written = version.model_dump_json(by_alias=True, exclude_none=True)
        if len(written.encode()) <= MAX_PLAN_BYTES:
            return version
    message = "The plan is too large for one request. Split it into several requests."
    raise RejectedError("Invalid", message)


def _shortened(step: PlanStep) -> PlanStep:
    """Return a smaller copy of a step, without the full values of its changes."""
    dangers = tuple({(each.reason, each.variant): each for each in step.dangers or ()}.values())
    return step.model_copy(update={"all_changes": (), "dangers": dangers, "shown": None})
