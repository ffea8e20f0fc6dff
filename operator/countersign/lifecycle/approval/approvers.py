"""Finds out who can approve a request.

RBAC cannot list who has a permission; it can only check a given subject. So the likely subjects are
checked: groups and users that settings or policies name, and recent approvers.
"""

import asyncio
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence

import structlog

from countersign.api.status import APPROVERS_LIMIT, MAX_APPROVERS, Approvers
from countersign.cluster.access import is_allowed
from countersign.cluster.connection import Connection
from countersign.errors import ApiError
from countersign.lifecycle.approval.policy_cache import PolicyCache
from countersign.operations.model.risk import Risk
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.assessment import Assessment
from countersign.policy.decision import PolicyDecision, Wait
from countersign.schema.resources import permission_to_approve
from countersign.text.untrusted import clip

log = structlog.get_logger()
_TIMEOUT = 5.0
"""Seconds for all questions about a request."""
_PAUSE = 60.0
"""Seconds to pause access reviews after one was rejected."""
_CACHE_SECONDS = 300.0
"""Seconds for which answers are cached."""
_ALL_USERS = "system:authenticated"

Subject = tuple[str, tuple[str, ...]]
"""A user and their groups; without a name, any member of the groups."""


class ApproverFinder:
    """Asks the API server who can approve requests, and caches the answers."""

    def __init__(
        self,
        connection: Connection,
        policy_cache: PolicyCache,
        known_groups: Sequence[str] = (),
        team_groups: Mapping[str, Sequence[str]] | None = None,
    ) -> None:
        """``known_groups`` are groups of approvers to check even if no policy names them.

        ``team_groups`` are those of single namespaces. They come first, because only a few groups
        are checked.
        """
        self._connection = connection
        self._known_groups = known_groups
        self._team_groups = team_groups or {}
        self._policy_cache = policy_cache
        self._lock = asyncio.Lock()  # Requests that are planned together have the same questions.
        self._answers: dict[tuple[str, Risk, Subject], bool] = {}
        self._forget_at = 0.0
        self._paused_until = 0.0

    async def find(self, decision: PolicyDecision, seconds: float = _TIMEOUT) -> Approvers | None:
        """Return who can give the approvals that a request waits for.

        Returns None if no approval is missing, or if the approvers are unknown. They are also
        unknown after an API error or a timeout of ``seconds``, so this never raises.
        """
        if not isinstance(decision, Wait) or decision.needs_trust or decision.assessment is None:
            return None
        assessment = decision.assessment
        if not assessment.missing:
            return None
        now = asyncio.get_running_loop().time()
        if now >= self._forget_at:
            self._answers, self._forget_at = {}, now + _CACHE_SECONDS
        if now >= self._paused_until:
            try:
                async with asyncio.timeout(seconds), self._lock:
                    return await self._find(assessment)
            except TimeoutError:
                log.info("timed out looking up approvers")
            except ApiError as error:
                log.warning("failed to look up approvers", error=str(error))
                self._paused_until = now + _PAUSE
        return None

    async def _find(self, assessment: Assessment) -> Approvers | None:
        """Check the likely groups, then the likely users, and list those who may approve.

        Returns None if there is nothing to report. If the groups that should approve lack the
        permission, and no others are known, the result has neither groups nor users.
        """
        signers = self._policy_cache.signers
        of_team = self._team_groups.get(assessment.facts.namespace, ())
        likely = (*of_team, *_candidate_groups(assessment, signers), *self._known_groups)
        groups = await self._permitted_subjects(assessment, (("", (each,)) for each in likely))
        names = tuple(group for _, (group,) in groups)
        others = (
            each for each in _candidate_users(assessment, signers) if set(names).isdisjoint(each[1])
        )
        permitted_users = await self._permitted_subjects(assessment, others)
        without_right = self._required_without_permission(assessment, [*groups, *permitted_users])
        if not groups and not permitted_users and not without_right:
            where = (assessment.facts.namespace, assessment.facts.risk)
            # Outside of a team, unknown groups can usually approve any risk but critical.
            is_critical = assessment.facts.risk is Risk.CRITICAL
            expected = of_team or (_groups_named_in(assessment.policies) if is_critical else ())
            answers = {self._answers.get((*where, ("", (group,)))) for group in expected}
            is_hopeless = answers == {False} and not assessment.quorum.approvals
            return Approvers(names="none known") if is_hopeless else None
        users = tuple(name for name, _ in permitted_users)
        line = clip(", ".join((*names, *users)) or "nobody", APPROVERS_LIMIT)
        return Approvers(groups=names, users=users, without_right=without_right, names=line)

    def _required_without_permission(
        self, assessment: Assessment, able: list[Subject]
    ) -> tuple[str, ...]:
        """Name the groups and users whose approval is required, but whom RBAC does not permit.

        A requirement is skipped if one of the ``able`` subjects can satisfy it.
        """
        signers = self._policy_cache.signers
        named: list[tuple[str, Subject]] = []
        for each in assessment.missing:
            if not any(each.accepts(*subject) for subject in able):
                named += [(f"group {group}", ("", (group,))) for group in each.groups]
                named += [(f"user {user}", (user, signers.get(user, ()))) for user in each.users]
        where = (assessment.facts.namespace, assessment.facts.risk)
        rejected = [
            name for name, subject in named if self._answers.get((*where, subject)) is False
        ]
        return tuple(dict.fromkeys(rejected))[:MAX_APPROVERS]

    async def _permitted_subjects(
        self, assessment: Assessment, subjects: Iterable[Subject]
    ) -> list[Subject]:
        """Return the subjects who could give a missing approval, and whom RBAC permits to.

        Only the first ``MAX_APPROVERS`` candidates are checked.
        """

        def is_wanted(subject: Subject) -> bool:
            """Whether the subject's approval would be one of those that are missing."""
            return any(missing.accepts(*subject) for missing in assessment.missing)

        wanted = list(filter(is_wanted, dict.fromkeys(subjects)))[:MAX_APPROVERS]
        namespace, risk = assessment.facts.namespace, assessment.facts.risk
        answers = await asyncio.gather(
            *(self._may_approve(namespace, risk, each) for each in wanted)
        )
        return [each for each, allowed in zip(wanted, answers, strict=True) if allowed]

    async def _may_approve(self, namespace: str, risk: Risk, subject: Subject) -> bool:
        """Whether RBAC lets a subject approve this risk in a namespace. The answer is cached."""
        key = (namespace, risk, subject)
        if key not in self._answers:
            user, groups = subject
            self._answers[key] = await is_allowed(
                self._connection,
                permission_to_approve(risk, namespace),
                user=user,
                groups=[*groups, _ALL_USERS],
            )
        return self._answers[key]


def _candidate_groups(assessment: Assessment, signers: dict[str, tuple[str, ...]]) -> Iterator[str]:
    """Yield the groups that may be permitted to approve a request, the likeliest first."""
    if assessment.request.status.approvers is not None:
        yield from assessment.request.status.approvers.groups
    yield from _groups_named_in(assessment.policies)
    shared = Counter(group for groups in signers.values() for group in groups)
    yield from (group for group, _ in shared.most_common())
    yield from _groups_named_in(assessment.context.policies)


def _groups_named_in(policies: Iterable[ParsedPolicy]) -> Iterator[str]:
    return (*policy.require.named_groups for policy in policies)


def _candidate_users(
    assessment: Assessment, signers: dict[str, tuple[str, ...]]
) -> Iterator[Subject]:
    """Return the users who may be permitted to approve a request, each with their groups.

    The requester, the submitter, the author and those who have already approved are left out.
    """
    request = assessment.request
    spec, known = request.spec, request.status.approvers
    done = {
        spec.requested_by,
        spec.submitted_by,
        *(each.signer for each in assessment.quorum.approvals),
    }
    names = [
        *(known.users if known is not None else ()),
        *(user for each in assessment.missing for user in each.users),
        *reversed(signers),
    ]
    others = (name for name in names if name not in done and not request.is_authored_by(name))
    return ((name, signers.get(name, ())) for name in others)
