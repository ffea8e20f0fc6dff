"""The table of the warnings that a plan can have. ``order.py`` ranks them."""

from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import timedelta

from countersign.api.approval_request import ApprovalRequest
from countersign.api.approval_request_spec import Verify
from countersign.api.duration import format_duration
from countersign.cluster.interface import Api
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.lifecycle.planning.rollback.default_rollback import stored_data_warnings
from countersign.lifecycle.planning.warnings.dependents import dependents_warnings
from countersign.lifecycle.planning.warnings.files import file_warnings
from countersign.lifecycle.planning.warnings.missing_config_maps import missing_config_maps
from countersign.lifecycle.planning.warnings.missing_services import missing_services
from countersign.lifecycle.planning.warnings.network_policies import network_policy_warnings
from countersign.lifecycle.planning.warnings.urls import RoundsOf, url_warnings
from countersign.operations.impact.duration import least_seconds
from countersign.operations.model.plan import Plan
from countersign.schema.notices import NOT_A_PASSWORD, Notice


@dataclass(frozen=True)
class Subject:
    """What the rules judge. ``api`` acts as the executor service account."""

    api: Api
    request: ApprovalRequest
    plan: Plan
    drafts: Sequence[Drafted]
    rounds_of: RoundsOf | None
    has_prometheus: bool

    @property
    def verification(self) -> Verify:
        return self.request.spec.verify.under(self.plan.safeguards)


type Rule = Callable[[Subject], Iterable[Notice] | Awaitable[Iterable[Notice]]]


def _not_passwords(subject: Subject) -> Iterator[Notice]:
    """Ask approvers to check the requester's ``spec.notPasswords``."""
    if names := ", ".join(subject.request.spec.not_passwords or ()):
        text = f"The requester states that there is no password in {names}. Check that."
        yield Notice.of(NOT_A_PASSWORD, text)


def _checks_without_prometheus(subject: Subject) -> Iterator[Notice]:
    if subject.plan.safeguards.checks and not subject.has_prometheus:
        yield Notice.of(
            "WillFail",
            "The operator has no Prometheus address (COUNTERSIGN_PROMETHEUS_URL), so the metric "
            "checks cannot pass. The change would stay applied, with an unknown outcome.",
        )


def _rollouts_beyond_timeout(subject: Subject) -> Iterator[Notice]:
    steps = zip(subject.plan.steps, subject.drafts, strict=True)
    for step, (_, draft) in steps if subject.verification.enabled else ():
        timeout = subject.request.spec.verify.time_for(step)
        if (needed := timedelta(seconds=least_seconds(draft))) >= timeout:
            yield Notice.of(
                "WillFail",
                f"The rollout of {step.described} takes at least {format_duration(needed)}, and "
                f"fails after {format_duration(timeout)}. Propose it with a longer "
                "--verify-timeout (spec.verify.timeout).",
                step.key,
            )


_RULES: tuple[Rule, ...] = (
    _not_passwords,
    _checks_without_prometheus,
    _rollouts_beyond_timeout,
    lambda s: missing_config_maps(s.api, s.drafts, s.plan.steps),
    lambda s: missing_services(s.api, s.drafts),
    lambda s: dependents_warnings(s.api, s.drafts),
    lambda s: network_policy_warnings(s.api, s.drafts),
    lambda s: stored_data_warnings(s.request, s.drafts),
    lambda s: file_warnings(s.plan.steps, s.drafts, is_verified=s.verification.enabled),
    lambda s: url_warnings(s.plan.safeguards, s.plan.steps, s.rounds_of, s.plan.planned_at),
)


async def warnings_of(subject: Subject) -> list[Notice]:
    """Apply the rules one by one. Raises ``ApiError`` if a retry may help."""
    results = (rule(subject) for rule in _RULES)
    return [*(await own if isinstance(own, Awaitable) else own) for own in results]
