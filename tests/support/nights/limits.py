"""The known limits, under which a request may break a rule.

Each has a line in `docs/reference/limits.md`, and excuses only what that line says: the request to
which it has happened, the cause that it names, and what came after it.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import NamedTuple

from tests.support.nights.rules import (
    CALM_IS_HEALTHY,
    CRASH_ENDS,
    FAILING_IS_TRUE,
    HARM_ENDS,
    HEALTHY_IS_TRUE,
    NO_ESCAPE,
    NO_OUTAGE,
    RIGHT_STAYS,
    breaches,
)
from tests.support.nights.run import Ended, Run, run
from tests.support.nights.world import DEPENDENCY_OUTAGE, RATE_LIMIT

_ROLLS_BACK = (NO_OUTAGE, RIGHT_STAYS)
_MISSES_HARM = (HARM_ENDS, NO_ESCAPE)
_URL, _PODS = ("UrlWorse",), ("Unhealthy", "Timeout")
_THREE_ROUNDS = 30
_BASELINE = 5
"""For how many seconds before its first step a request can measure its baseline."""


class Limit(NamedTuple):
    name: str
    line: str
    """How its line in the manual begins."""
    rules: tuple[str, ...]
    applies: Callable[[Run, Ended], object]
    causes: tuple[str, ...] | None = None
    """The causes of a failure that it can explain; None if it is not about a failure."""

    def excuses(self, breach):
        has_cause = self.causes is None or breach.request.cause in self.causes
        return breach.rule in self.rules and has_cause and self.applies(breach.run, breach.request)


# --- Right changes that are rolled back -----------------------------------------------------------


def _before_rollback(result, request):
    return result.world.during(request.rolled_back - _THREE_ROUNDS, request.rolled_back)


def _has_failed_its_ending(result, request):
    ending = result.night.ending
    return request.name == "try-1" and ending and ending.fails and request.has_failed_last_step


def _has_made_metric_worse(result, request):
    """Whether the metric was outside its threshold, and further than half again if it was before."""
    world = result.world
    before = min(m.metric for m in world.during(request.started - _BASELINE, request.started + 1))
    allowed = RATE_LIMIT + 1.5 * max(before - RATE_LIMIT, 0)
    return any(m.metric > allowed for m in world.during(request.started, request.rolled_back))


def _has_crashing_worker(result, request):
    worker = result.night.worker
    return request.name == "try-1" and worker and worker.new.what == "crash"


def _has_partly_failing_old_pods(result, request):
    old = result.night.old
    has_begun = old.what in ("begin to fail", "are broken by the first new pod")
    is_rolling = _before_rollback(result, request)[-1].is_busy
    return has_begun and old.share < 1 and old.at < request.rolled_back and is_rolling


def _warms_up_slowly(result, request):
    world, moments = result.world, result.world.during(request.started, request.rolled_back)
    for name, release in request.releases.items():
        (pods,) = world.pods_of({name: release})
        is_slow = sum(0 < m.new_pods[name] < 1 for m in moments if m.releases[name] == release) >= 5
        if pods.what == "warm up" and pods.seconds > (10 if is_slow else 20):
            return True
    return False


def _starts_slowly_in_an_outage(result, request):
    is_down = any(moment.lacks_all_pods for moment in _before_rollback(result, request))
    is_slow = result.night.slow_start and request.name == "try-1"
    return is_slow and is_down and result.night.rollback == "required"


def _warms_up_while_a_pod_is_deleted(result, request):
    is_deleted = _is_hit_by("a pod is deleted")(result, request)
    return is_deleted and any(p.what == "warm up" for p in result.world.pods_of(request.releases))


def _is_hit_by(*accidents):
    """Return whether the pods or the page have not recovered from an accident before a rollback."""

    def applies(result, request):
        accident = result.night.accident
        if accident is None or accident.what not in accidents or accident.at > request.rolled_back:
            return False
        end = accident.at + DEPENDENCY_OUTAGE + result.night.rollout.start + _THREE_ROUNDS
        since = result.world.during(accident.at + 2, request.rolled_back - _THREE_ROUNDS)
        return request.rolled_back <= end or all(moment.is_busy for moment in since)

    return applies


def _has_lost_its_only_pod(result, request):
    moments = _before_rollback(result, request)
    is_down = any(moment.lacks_all_pods for moment in moments)
    return is_down and _is_hit_by("a pod is deleted")(result, request)


def _is_blocked_by_quota(result, request):
    rejected = result.world.workloads["web"].rejected
    return any(request.started <= second <= request.rolled_back for second in rejected)


def _keeps_broken_old_pods(result, request):
    is_migrated = result.night.old.what == "are broken by the first new pod"
    return is_migrated and _is_blocked_by_quota(result, request)


def _meets_rate_limit(result, request):
    end = request.rolled_back or request.ended
    answers = (
        status for at, status in result.world.answers if request.started - _BASELINE <= at <= end
    )
    return 429 in answers


def _others_at_rollback(result, request):
    """Return the other requests that had started, and were open a moment ago."""
    since = request.rolled_back - 3 * _THREE_ROUNDS
    others = (other for other in result.requests if other.name != request.name)
    return [o for o in others if o.started < request.rolled_back and o.ended > since]


def _breaks_the_page(result, request):
    """Whether its own pods fail, or their rollout has taken the page down."""
    moments = result.world.during(request.started, request.ended)
    has_bad_pods = any(pods.what != "work" for pods in result.world.pods_of(request.releases))
    return has_bad_pods or any(moment.lacks_all_pods for moment in moments)


def _waits_for(request, other):
    return other.started > request.started and other.releases.keys() & request.releases.keys()


def _has_unchecked_later_request(result, request):
    later = (o for o in _others_at_rollback(result, request) if o.started > request.started)
    return any(_breaks_the_page(result, o) for o in later if not (o.has_url and o.has_rollback))


def _has_later_downtime(result, request):
    later = (o for o in _others_at_rollback(result, request) if o.started > request.started)
    is_down = any(moment.lacks_all_pods for moment in _before_rollback(result, request))
    return is_down and any(not other.releases for other in later)


def _overlaps_with_harm(result, request):
    others = (o for o in _others_at_rollback(result, request) if not _waits_for(request, o))
    return any(other.has_url and _breaks_the_page(result, other) for other in others)


# --- Harm that is missed --------------------------------------------------------------------------


def _starts_in_an_outage(result, request):
    moments = result.world.during(request.started - _BASELINE, request.started)
    return any(moment.failing >= 1 / 2 for moment in moments)


def _fails_in_part(result, request):
    return 0 < max(m.failing for m in result.world.during(request.started, request.ended)) < 1 / 2


def _is_delayed_at(result, second):
    operator = result.night.operator
    is_delayed = operator and operator.what == "is delayed"
    return is_delayed and operator.at <= second <= operator.at + operator.seconds + _BASELINE


def _lacks_cpu_for_baseline(result, request):
    return _is_delayed_at(result, request.started)


def _lacks_cpu_throughout(result, request):
    return _is_delayed_at(result, request.started) and _is_delayed_at(result, request.ended)


def _repairs_the_page(result, request):
    works = result.world.at(request.ended).failing == 0
    is_optional = result.night.rollback != "required"
    return request.has_url and is_optional and works and result.world.at(request.started).failing


def _is_overtaken_without_a_rollback(result, request):
    later = (o for o in result.requests if request.started < o.started < request.ended)
    return any(not (other.releases or other.rolled_back) for other in later)


def _helps_while_another_request_runs(result, request):
    progress = request.harness.request.status.progress
    return progress.spared_steps and any(url.other_request for url in progress.url_checks)


def _ends_early_on_flapping_page(result, request):
    pods = result.world.pods_of(result.world.at(request.ended).releases)
    return any(each.what == "flap" for each in pods) and (
        request.rolled_back or request.is_canceled
    )


_FAILS = "A test, a Job, a metric check or another workload of the request fails"
_UNRELATED = "A dependency, a node, a checked URL, or another workload"
_NO_BASELINE = "A URL has no useful baseline"
LIMITS = (
    Limit(
        "a test or a Job fails",
        _FAILS,
        _ROLLS_BACK,
        _has_failed_its_ending,
        ("TestFailed", "Unhealthy"),
    ),
    Limit("a metric gets worse", _FAILS, _ROLLS_BACK, _has_made_metric_worse, ("MetricFailed",)),
    Limit("the worker crashes", _FAILS, (NO_OUTAGE,), _has_crashing_worker, _PODS),
    Limit(
        "old pods begin to fail only some requests",
        "The old pods begin to fail only some of their requests",
        (*_ROLLS_BACK, CALM_IS_HEALTHY),
        _has_partly_failing_old_pods,
        _URL,
    ),
    Limit(
        "new pods warm up slowly",
        "A restarted service is ready long before it answers",
        _ROLLS_BACK,
        _warms_up_slowly,
        _URL,
    ),
    Limit(
        "new pods warm up, and someone deletes one",
        "A restarted service is ready long before it answers",
        _ROLLS_BACK,
        _warms_up_while_a_pod_is_deleted,
        _URL,
    ),
    Limit(
        "new pods start slowly under a required rollback",
        "A slow start is rolled back",
        _ROLLS_BACK,
        _starts_slowly_in_an_outage,
        _PODS,
    ),
    Limit(
        "a dependency or a node fails",
        _UNRELATED,
        _ROLLS_BACK,
        _is_hit_by("a dependency fails for a minute", "a node is lost"),
        _URL + _PODS,
    ),
    Limit("someone deletes the only pod", _UNRELATED, _ROLLS_BACK, _has_lost_its_only_pod, _URL),
    Limit(
        "a quota blocks the rollout",
        "A step fails if its rollout needs a later step, more quota",
        _ROLLS_BACK,
        _is_blocked_by_quota,
        _PODS,
    ),
    Limit(
        "a quota blocks the rollout after a migration",
        "A step fails if its rollout needs a later step, more quota",
        _ROLLS_BACK,
        _keeps_broken_old_pods,
        _URL,
    ),
    Limit(
        "a rate limit counts as a failure",
        "A checked page has a quota",
        _ROLLS_BACK,
        _meets_rate_limit,
        _URL,
    ),
    Limit(
        "a rate limit hides the page",
        "A checked page has a quota",
        (*_MISSES_HARM, FAILING_IS_TRUE),
        _meets_rate_limit,
    ),
    Limit(
        "a later request does harm that cannot roll it back",
        "A later request breaks a page, but does not check that page or has no rollback",
        _ROLLS_BACK,
        _has_unchecked_later_request,
        _URL,
    ),
    Limit(
        "a later request has a rollout with downtime",
        "A later request changes other fields of the workload",
        _ROLLS_BACK,
        _has_later_downtime,
        _URL,
    ),
    Limit(
        "requests overlap on a URL",
        "Requests overlap, and one of them breaks a URL",
        _ROLLS_BACK,
        _overlaps_with_harm,
        _URL,
    ),
    Limit("few requests fail", "Fewer than half of the requests", (NO_ESCAPE,), _fails_in_part),
    Limit("a request starts during an outage", _NO_BASELINE, _MISSES_HARM, _starts_in_an_outage),
    Limit("no CPU time for the baseline", _NO_BASELINE, (HARM_ENDS,), _lacks_cpu_for_baseline),
    Limit(
        "no CPU time for any round",
        "The operator lacks the CPU time for a URL's baseline, and for its last rounds too",
        (FAILING_IS_TRUE,),
        _lacks_cpu_throughout,
    ),
    Limit(
        "a request repairs the page, and its worker fails",
        "A request repairs a checked URL, and the new pods of one of its workloads fail",
        (CRASH_ENDS,),
        _repairs_the_page,
        _PODS,
    ),
    Limit(
        "a later request changes other fields, and stays",
        "A later request changes other fields of the pods",
        (CRASH_ENDS,),
        _is_overtaken_without_a_rollback,
        ("Overtaken",),
    ),
    Limit(
        "a request restores pods, and breaks a page beside another request",
        "A request gives a workload more ready pods, but breaks a URL",
        (HARM_ENDS,),
        _helps_while_another_request_runs,
        _URL,
    ),
    Limit(
        "a page comes and goes",
        "A page comes and goes",
        (HEALTHY_IS_TRUE,),
        _ends_early_on_flapping_page,
    ),
)


@dataclass(frozen=True)
class Findings:
    story: str
    violations: dict[str, str]
    """What is wrong, by rule."""
    excused: set[tuple[str, str]]
    """The other rules that are broken, each with the name of the first limit that excuses it."""

    def __str__(self):
        return "\n".join((self.story, *self.violations.values()))


def check(night):
    result = run(night)
    violations, excused = {}, set()
    for breach in breaches(result):
        if limit := next((limit for limit in LIMITS if limit.excuses(breach)), None):
            excused.add((breach.rule, limit.name))
        else:
            violations.setdefault(breach.rule, breach.sentence)
    return Findings(result.story, violations, excused)
