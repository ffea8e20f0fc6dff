"""Makes the plan that approvers review.

A plan is drafted once, with all its reads and dry runs. Policies and the default rollback then try
safeguards on that draft, which repeats only the checks of a rollback's permissions.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import partial

from countersign.api.approval_request import ApprovalRequest
from countersign.api.duration import format_duration
from countersign.cluster.interface import Cluster
from countersign.errors import RejectedError
from countersign.lifecycle.planning.dry_runs.actions import parse_actions
from countersign.lifecycle.planning.dry_runs.leftovers import leftovers_of
from countersign.lifecycle.planning.dry_runs.new_users import UsersOutsideUndo
from countersign.lifecycle.planning.dry_runs.stamped_requests import StampedRequests
from countersign.lifecycle.planning.effects.affected_workloads import with_affected
from countersign.lifecycle.planning.effects.hook_peers import last_runs
from countersign.lifecycle.planning.effects.present_health import with_present_health
from countersign.lifecycle.planning.effects.risks import IsWriter, Rater
from countersign.lifecycle.planning.effects.shown_changes import with_shown_changes
from countersign.lifecycle.planning.holds.other_holds import OtherHolds
from countersign.lifecycle.planning.holds.own_hold import (
    changed_objects,
    with_held_fields,
    with_hold,
)
from countersign.lifecycle.planning.rejections.look_alikes import reject_look_alikes
from countersign.lifecycle.planning.rollback.default_rollback import obstacle_to_rollback
from countersign.lifecycle.planning.rollback.rollback_plan import RollbackPlanner
from countersign.lifecycle.planning.sealing import sealed
from countersign.lifecycle.planning.staleness import why_stale
from countersign.lifecycle.planning.steps.action_planner import ActionPlanner, Wanted
from countersign.lifecycle.planning.steps.needed_restarts import NeededRestarts
from countersign.lifecycle.planning.steps.plan_builder import PlanBuilder
from countersign.lifecycle.planning.steps.waits import WaitPlanner
from countersign.lifecycle.planning.warnings.order import with_notices
from countersign.lifecycle.planning.warnings.rules import Subject, warnings_of
from countersign.lifecycle.planning.warnings.urls import RoundsOf
from countersign.lifecycle.ports import RequestReader
from countersign.operations.impact import overwriting
from countersign.operations.impact.affected_workloads import has_something_to_observe
from countersign.operations.impact.blast_radius import Impact
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES, MAX_WARNINGS, VALUE_LIMIT
from countersign.operations.model.plan_step import PlanStep
from countersign.operations.model.risk import Risk
from countersign.operations.model.safeguards import (
    DEFAULT_ROLLBACK,
    NO_SAFEGUARDS,
    OBSERVE_SECONDS,
    Safeguards,
)
from countersign.operations.model.wait import Wait
from countersign.schema.notices import Notice
from countersign.text.untrusted import clip, clip_before

_NO_DIGEST = f"sha256:{'0' * 64}"
"""Until the plan is finished."""


@dataclass(frozen=True)
class PlanDraft:
    """What the cluster has answered about a request's actions, whatever their safeguards are."""

    request: ApprovalRequest
    plan: Plan
    """It lacks the safeguards, and all that depends on them."""
    builder: PlanBuilder
    impact: Impact
    notices: tuple[Notice, ...]
    """The warnings that the dry runs themselves have given rise to."""
    is_one_action: bool
    """Whether its steps are the objects of one action, which do not build on each other."""
    is_verified: bool
    restarts: NeededRestarts


class Planner:
    """Makes plans. It reads the cluster as the service account that will execute the request.

    Its methods raise ``RejectedError`` if the request has to be changed, and ``ApiError`` if a
    retry may help.
    """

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
        self._subject = partial(Subject, rounds_of=rounds_of, has_prometheus=has_prometheus)
        self._cluster = cluster
        self._rater = Rater(is_writer)

    async def draft(
        self,
        request: ApprovalRequest,
        wanted: Sequence[Wanted],
        revision: int,
        now: datetime,
        safeguards: Safeguards = NO_SAFEGUARDS,
    ) -> PlanDraft:
        """Dry-run the ``wanted`` operations. ``revision`` numbers the request's plans, from 1."""
        safeguards.ensure_fits()
        api = self._cluster.acting_as(request.service_account)
        rollbacks = RollbackPlanner.of(self._cluster, request, safeguards)
        builder = PlanBuilder(api, rollbacks)
        waits = WaitPlanner(api, builder, request.spec.verify.under(safeguards))
        earlier = StampedRequests(self._requests, request.metadata.namespace)
        restarts = NeededRestarts(self._cluster, request, earlier, now)
        users = UsersOutsideUndo(api, (operation for operation, _ in wanted))
        leftovers = await leftovers_of(api, request, (operation for operation, _ in wanted))
        actions = ActionPlanner(self._cluster, request, builder, waits, restarts, users, leftovers)
        try:
            await actions.add_all(iter(wanted))
        except RejectedError as error:
            raise leftovers.named_in(error) from error
        drafts = builder.drafts
        reject_look_alikes(change for _, draft in drafts for change in draft.changes)
        impact = await self._rater.impact(api, builder, is_verified=rollbacks.is_verified)
        cautions = await overwriting.cautions(builder.view, drafts)
        objects = changed_objects(request, drafts, cautions)
        cautions = await with_hold(api, request, objects, cautions)
        rating = await self._rater.rate(request, builder, impact, earlier)
        steps = _with_owner_steps(waits.added_to(builder.plan_steps(rating.assessor)), cautions)
        steps = _with_limits_of_tests(request, with_held_fields(request, steps, objects))
        last_hooks = await last_runs(drafts, builder.hook_jobs, earlier)
        plan = Plan(
            digest=_NO_DIGEST,
            revision=revision,
            summary="",
            steps=await with_shown_changes(api, steps, drafts, last_hooks),
            leftovers=leftovers.beyond(steps) or None,
            blast_radius=impact.radius,
            managed_by=_distinct_and_clipped(caution.manager for caution in cautions),
            notes=tuple(dict.fromkeys(map(clip, waits.notes)))[:MAX_NAMES] or None,
            planned_at=now,
            safeguards=safeguards,
        )
        notices = (
            *await self._other_holds.warnings(request, objects, drafts, now),
            *(Notice.of("DoubtfulCheck", text) for text in waits.warnings),
            *builder.warnings,
            *leftovers.warnings,
            *overwriting.warnings_of(cautions),
        )
        async with self._rater.measurements:
            plan = await with_affected(plan, api, builder, impact, rollbacks)
        is_one_action = not (_has_order(request, wanted) or builder.combined)
        facts = notices, is_one_action, rollbacks.is_verified, restarts
        return PlanDraft(request, plan, builder, impact, *facts)

    async def with_safeguards(self, draft: PlanDraft, safeguards: Safeguards) -> tuple[Plan, Risk]:
        """Return the plan that a draft gives with these safeguards, and its risk."""
        safeguards.ensure_fits()
        request, steps = draft.request, draft.plan.steps
        builder = await draft.builder.with_rollbacks(
            RollbackPlanner.of(self._cluster, request, safeguards)
        )
        rating = await self._rater.rate(request, builder, draft.impact, draft.restarts.earlier)
        # No stamp shows the deletion of a pod after a crash, so the journal is written ahead.
        deletes_pods_later = draft.plan.replaces_stuck_pods or any(step.is_test for step in steps)
        is_sequence = not draft.is_one_action or safeguards != NO_SAFEGUARDS or deletes_pods_later
        fields = {
            "steps": builder.as_sequence(steps, rating.assessor) if is_sequence else steps,
            "safeguards": safeguards,
            "risk_reasons": rating.reasons[:MAX_WARNINGS],
            "critical_for_reading_files": rating.only_reads_files or None,
            # The default rollback does not make the objects of one action build on each other.
            "one_action": (draft.is_one_action and safeguards == DEFAULT_ROLLBACK) or None,
        }
        plan = draft.plan.model_copy(update=fields)
        is_chosen = safeguards.rollback and not safeguards.rollback_by_default
        if request.spec.rollback_on_failure is None and not is_chosen:
            own = [drafted for _, drafted in builder.drafts]
            obstacle = obstacle_to_rollback(request, plan, own, builder.rollback_warnings)
            plan = plan.model_copy(update={"no_rollback": obstacle})
        return plan.model_copy(update={"notices": tuple(builder.rollback_warnings)}), rating.risk

    async def finish(self, draft: PlanDraft, plan: Plan) -> Plan:
        """Complete the plan whose safeguards are chosen, so that it can be stored."""
        request, drafts = draft.request, draft.builder.drafts
        api = self._cluster.acting_as(request.service_account)
        notices = await warnings_of(self._subject(api, request, plan, drafts))
        rollbacks = RollbackPlanner.of(self._cluster, request, plan.safeguards)
        fields = {
            "keeps_old_values_seconds": await rollbacks.lifetime(plan.steps, self._keep_old_values),
            "safeguards": self._with_observation(request, plan),
        }
        plan = with_notices(plan, (*notices, *draft.notices)).model_copy(update=fields)
        if request.spec.dry_run:
            async with self._rater.measurements:
                plan = await with_present_health(plan, api, drafts, draft.restarts.earlier)
                readers = await draft.restarts.after(drafts)
            plan = plan.model_copy(update={"config_map_users": readers or None})
        return sealed(plan)

    async def why_stale(self, request: ApprovalRequest, plan: Plan, now: datetime) -> str | None:
        """Return why an approved plan needs a new approval; None if it does not."""
        earlier = StampedRequests(self._requests, request.metadata.namespace)
        return await why_stale(self._cluster, self._rater, earlier, request, plan, now)

    def _with_observation(self, request: ApprovalRequest, plan: Plan) -> Safeguards:
        """Return the safeguards with the observation that a plan gets even if no one has asked.

        A period that a rollback has brought along stays, unless the requester wants a longer one.
        """
        own, planned = request.spec.observe_for, plan.safeguards.observe_seconds
        is_verified = request.spec.verify.under(plan.safeguards).enabled
        if not (is_verified and has_something_to_observe(plan)):
            return plan.safeguards
        seconds = self.observe_seconds if planned is None else planned
        if own is not None:
            seconds = max(round(own.total_seconds()), planned or 0)
        return plan.safeguards.model_copy(update={"observe_seconds": seconds})


def _has_order(request: ApprovalRequest, wanted: Sequence[Wanted]) -> bool:
    """Whether a request has steps, checks, hooks or waves."""
    has_checks = any(isinstance(action.meaning, Wait) for action in parse_actions(request))
    return bool(request.spec.steps) or has_checks or any(own.has_stages for own, _ in wanted)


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


def _distinct_and_clipped(texts: Iterable[str]) -> tuple[str, ...]:
    """Return the distinct, nonempty texts, limited in length and number to fit the status."""
    return tuple(clip(each, VALUE_LIMIT) for each in dict.fromkeys(texts) if each)[:MAX_WARNINGS]
