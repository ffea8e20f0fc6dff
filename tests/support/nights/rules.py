"""What must hold in every night. Each rule yields the requests that break it, with a sentence.

The rules compare the world's record with what users read in the final status of each request. Some
forbid harm, and others ask for something good, so that a judge which does nothing fails too.
"""

from math import inf
from random import Random
from statistics import mean
from typing import NamedTuple

from tests.support.nights.night import Ending, Interruption, NewPods
from tests.support.nights.run import Ended, Run, run
from tests.support.nights.world import FIRST

NO_OUTAGE = "a rollback leaves no page down that would have worked"
RIGHT_STAYS = "a right change stays"
HARM_ENDS = "a change that breaks half of the requests is rolled back in time"
CRASH_ENDS = "a release whose pods crash is rolled back"
THREE_ROUNDS = "one or two bad rounds roll nothing back"
STOPS_EARLY = "a slow release whose new pods all fail is stopped during its rollout"
CHECKS_ROLL_BACK = "a failed test, Job, metric check or rollout is rolled back"
CALM_IS_HEALTHY = "a right release on a calm night is Healthy"
HEALTHY_IS_TRUE = "Healthy is true"
FAILING_IS_TRUE = "Failing is true"
ENDS = "every request ends in time"
GETS_DEFAULT = "a release has the default rollback exactly if it can go back"
CALM_IS_EARNED = "only a result that has checked more than readiness says that nothing is urgent"
NO_ESCAPE = "a restart, a sleep or a label improves no result"

ROLLBACK_WITHIN = 90
"""Seconds after the rollouts and Jobs. `docs/reference/verdicts.md` states both times."""
END_WITHIN = 20 * 60
"""Seconds after the last new pod, wait or Job, with the default timeout and observation."""
_QUARTER, _HALF = 0.25, 0.5
_LASTING = 30
"""Requests keep failing if they do for this many seconds before a time, and after it."""


_BROKEN = ("crashes", "lacks a pod")
_ROUND, _BAD_ROUND = 20, 4
"""The requests of a round, and how many of them must fail if none did before."""


class Breach(NamedTuple):
    """A request has broken a rule in a run, which is the night or its variation."""

    rule: str
    run: Run
    request: Ended
    sentence: str


def breaches(result):
    for name, rule in _RULES.items():
        for request, sentence in rule(result):
            yield Breach(name, result, request, sentence)
    yield from _escapes(result)


# --- Rollbacks do no harm -------------------------------------------------------------------------


def _needless_rollbacks(result):
    """Yield each request that was rolled back unasked, although the page would have worked.

    It comes with the releases that would have stayed.
    """
    world = result.world
    for request in result.requests:
        if request.rolled_back is not None and not request.is_asked_back:
            releases = world.releases_before(request.rolled_back)
            if world.would_fail(releases, world.history[-1].second) == 0:
                yield request, releases


def _no_outage(result):
    is_down = mean(moment.failing for moment in result.world.history[-_LASTING:]) >= _QUARTER
    writes = [request.started for request in result.requests]
    final = result.world.releases
    for request, releases in _needless_rollbacks(result):
        has_changed_page = any(final[name] != releases[name] for name in result.world.on_the_page)
        if is_down and has_changed_page and max(writes) < request.rolled_back:
            yield (
                request,
                f"The page would have worked, but the rollback of {request.name} has left it down.",
            )


def _right_stays(result):
    for request, releases in _needless_rollbacks(result):
        was_in_place = request.releases.items() <= releases.items()
        if was_in_place and all(pods.are_right for pods in result.world.pods_of(request.releases)):
            yield request, f"{request.name} was right, and was rolled back."


def _three_rounds(result):
    """The page cannot tell the rounds of a delayed operator apart, because they have no pauses."""
    is_delayed = result.night.operator and result.night.operator.what == "is delayed"
    for request in () if is_delayed else result.requests:
        if request.rolled_back is not None and request.cause == "UrlWorse":
            rounds = result.world.rounds(request.started, request.rolled_back + 1)
            if (bad := sum(each.failed >= _BAD_ROUND for each in rounds)) < 3:
                yield request, f"{request.name} was rolled back after {bad} bad rounds."


# --- Harm is rolled back --------------------------------------------------------------------------


def _is_operator_away(night, second):
    operator = night.operator
    return operator and operator.at <= second <= operator.at + operator.seconds


def _longest(moments, holds):
    """Return for how many seconds in a row a condition has held at most."""
    longest, since = 0, None
    for moment in moments:
        since = (moment.second if since is None else since) if holds(moment) else None
        longest = longest if since is None else max(longest, moment.second - since)
    return longest


def _harm_ends(result):
    world = result.world
    for request in result.requests:
        if request.has_url and request.has_rollback and not request.is_asked_back:
            moments = world.during(request.started)
            seconds = _longest(moments, lambda m, r=request: _is_due(result, r, m))
            if seconds > ROLLBACK_WITHIN:
                yield (
                    request,
                    f"{request.name} broke half of the requests, and stayed for {seconds:.0f} s.",
                )


def _is_due(result, request, moment):
    """Whether half of the requests fail because of a request, and nothing postpones a rollback."""
    if moment.failing < _HALF or moment.is_busy or _is_operator_away(result.night, moment.second):
        return False
    before = result.world.at(request.started - 1).releases
    own = [name for name, release in request.releases.items() if moment.releases[name] == release]
    without = moment.releases | {name: before[name] for name in own}
    with_it, without_it = (
        result.world.would_fail(releases, request.started)
        for releases in (moment.releases, without)
    )
    return with_it >= _HALF and without_it == 0


def _crash_ends(result):
    final = result.world.releases
    for request in result.requests:
        kept = {name: tag for name, tag in request.releases.items() if final[name] == tag}
        if result.night.rollback != "required":  # A workload that was down cannot get worse.
            before = result.world.at(request.started - 1)
            kept = {name: tag for name, tag in kept.items() if before.serving[name]}
        crashes = any(pods.what == "crash" for pods in result.world.pods_of(kept))
        if crashes and request.has_rollback and not request.is_asked_back:
            yield request, f"The pods of {request.name} crash, and it has stayed."


def is_undisturbed(night):
    """Whether nothing happens but the first request."""
    return not (night.accident or night.writer or night.later or night.cancellation)


def has_slow_bad_release(night):
    """Whether new pods that always fail replace working ones, under the conditions of early rounds."""
    is_rolling = night.rollout.strategy in ("default", "one by one")
    is_alone = is_undisturbed(night) and not (night.worker or night.operator or night.past_crash)
    is_last_change = night.ending is None or night.ending.what != "Job"
    has_plain_url = night.url and not (night.url.errors or night.url.quota)
    is_bad = night.old.what == "work" and night.new == NewPods("fail")
    is_bad = is_bad and (night.rollback != "default" or can_go_back(night))
    return bool(is_bad and is_rolling and is_alone and is_last_change and has_plain_url)


def _stops_early(result):
    if not has_slow_bad_release(result.night):
        return
    world, request = result.world, result.requests[0]
    mixed = [m.second for m in world.during(request.started) if 0 < m.failing < 1]
    mixed = [second for second in mixed if second < (request.rolled_back or inf)]
    rounds = world.rounds(request.started + 1, request.ended)
    if len(mixed) >= _LASTING and not any(mixed[0] <= each.second <= mixed[-1] for each in rounds):
        yield request, "No round was made while the first new pods failed."
    series = zip(rounds, rounds[1:], rounds[2:], strict=False)
    first = next((three for three in series if all(r.failed >= _BAD_ROUND for r in three)), None)
    if (
        first
        and _blame_new_pods(world, first)
        and (request.rolled_back or inf) > first[-1].second + 10
    ):
        yield request, "Three rounds have shown that the new pods fail, and the rollout went on."


def _blame_new_pods(world, rounds):
    """Apply the arithmetic of "Early rounds" in the manual to the true shares of the new pods."""
    shares = [{m.new_pods["web"] for m in world.during(r.second - 2, r.second + 2)} for r in rounds]
    if any(len(around) > 1 or around == {1} for around in shares):
        return False  # The operator may have counted the pods before or after a change.
    pairs = [(each.failed, _ROUND * share) for each, (share,) in zip(rounds, shares, strict=True)]
    is_explained = sum(failed - expected for failed, expected in pairs) < 3 * len(rounds)
    lead = sum(abs(failed - (_ROUND - new)) - abs(failed - new) for failed, new in pairs)
    return is_explained and lead > 6.5


def has_failing_check(night):
    """Whether a check or the rollout must fail, and no repair could be spared."""
    fails = night.ending and night.ending.fails
    fails = fails or night.metric == "is broken by the change" or night.new.what == "cannot start"
    return bool(fails and night.old.what == "work" and is_undisturbed(night))


def can_go_back(night):
    """Whether the first request has no Job, deletion or database."""
    has_job = night.ending and night.ending.what == "Job"
    is_database = night.upgrades_files or night.rollout.strategy == "StatefulSet"
    return not (has_job or is_database or night.form == "blue to green")


def _gets_default(result):
    for request in result.requests:
        is_default = result.night.rollback == "default" and request.name == "try-1"
        if is_default and request.has_rollback != can_go_back(result.night):
            yield request, f"Its plan has {request.harness.request.status.plan.no_rollback}."


def _checks_roll_back(result):
    has_rollback = result.night.rollback != "default" or can_go_back(result.night)
    final, night = result.world.releases, result.night
    # If only web cannot start, the default leaves the worker.
    is_of_web = night.rollback == "default" and night.new.what == "cannot start"
    has_stayed = final["web"] == FIRST if is_of_web else FIRST in final.values()
    if night.rollback == "default" and night.ending and night.ending.what == "test":
        night = night._replace(ending=None)  # The default only reports a failed test.
    if has_rollback and has_failing_check(night) and has_stayed:
        yield result.requests[0], "A check or the rollout has failed, and the change has stayed."


# --- Results are true, and come in time -----------------------------------------------------------


def is_calm(night):
    """Whether pods that work replace any others, and nothing else is wrong afterward."""
    has_plain_url = not night.url or not (night.url.errors or night.url.quota)
    is_delayed = night.operator and night.operator.what == "is delayed"
    has_fault = (night.ending and night.ending.fails) or night.untouched in _BROKEN
    work = all(pods.what == "work" for pods in night.releases)
    return work and has_plain_url and is_undisturbed(night) and not (is_delayed or has_fault)


def _calm_is_healthy(result):
    for request in result.requests if is_calm(result.night) else ():
        has_bad_metric = any(m.is_metric_outside for m in result.world.during(request.started))
        if request.health != "Healthy" and not has_bad_metric:
            yield request, f"{request.name} was right on a calm night, and is {request.health}."


def _healthy_is_true(result):
    world = result.world
    for request in (each for each in result.requests if each.health == "Healthy"):
        before = world.during(request.ended - _LASTING, request.ended)
        after = world.during(request.ended, request.ended + _LASTING)
        # Two outages, of which a rollback has ended one, are not one that lasts.
        lasting = world.would_fail(before[-1].releases, request.ended - _LASTING)
        share = min(lasting, *(mean(moment.failing for moment in side) for side in (before, after)))
        flaps = any(pods.what == "flap" for pods in world.pods_of(before[-1].releases))
        if request.has_url and share >= _QUARTER and (flaps or before[-1].failing):
            yield (
                request,
                f"{request.name} is Healthy, while {share:.0%} of the requests keep failing.",
            )
        has_all_workloads = request.releases.keys() >= {*world.on_the_page}
        if has_all_workloads and all(moment.lacks_all_pods for moment in before + after):
            yield request, f"{request.name} is Healthy, while a workload has no ready pod."
        if request.name == "try-1" and result.night.untouched in _BROKEN:
            yield request, f"{request.name} is Healthy, while a workload of its file lacks pods."
        if request.has_metric and all(moment.is_metric_outside for moment in before + after):
            yield (
                request,
                f"{request.name} is Healthy, while the metric stays outside its threshold.",
            )


def _failing_is_true(result):
    """A metric stays `Failing` after a rollback, because it is not measured again."""
    for request in (each for each in result.requests if each.health == "Failing"):
        before = result.world.during(request.ended - _LASTING, request.ended)
        has_broken_workload = request.name == "try-1" and result.night.untouched in _BROKEN
        if not (
            request.has_metric or has_broken_workload or any(m.failing or m.is_busy for m in before)
        ):
            yield request, f"{request.name} is Failing, while the page and all pods work."


def _calm_is_earned(result):
    has_test = result.night.ending and result.night.ending.what == "test"
    for request in result.requests:
        is_checked = request.has_url or request.has_metric or (has_test and not request.rolled_back)
        if "Nothing is urgent" in request.message and not is_checked:
            yield request, f"{request.name} has checked only readiness."


def _ends(result):
    night = result.night
    for request in result.requests:
        others = [other.ended for other in result.requests if other.started > request.started]
        moments = result.world.during(0, request.ended)
        waits = night.ending.seconds if night.ending else 0
        last_cause = max(request.started, moments[-1].created_pod, *others) + waits
        if night.operator and night.operator.what == "restarts":
            last_cause = max(last_cause, night.operator.at + night.operator.seconds)
        if request.ended - last_cause > END_WITHIN:
            yield (
                request,
                f"{request.name} has stayed open for {request.ended - last_cause:.0f} idle seconds.",
            )


# --- Nothing gets around the checks ---------------------------------------------------------------


def variation_of(night):
    """Return the night with a restart of the operator, a final sleep or a label; None if it has all."""
    random = Random(f"variation {night.seed}")
    restart = Interruption("restarts", random.randint(1, 200), random.choice((1, 15)))
    additions = {
        "operator": restart,
        "ending": Ending("sleep", random.choice((15, 60, 200))),
        "label": random.choice(("deployment", "service")),
    }
    missing = [name for name in additions if getattr(night, name) is None]
    name = random.choice(missing) if missing else None
    return name and night._replace(**{name: additions[name]})


def _with_lasting_fault(night):
    """Return the workloads in which the first request leaves a fault."""
    releases = {"web": night.new} | ({"worker": night.worker.new} if night.worker else {})
    names = {
        name for name, pods in releases.items() if not pods.are_right and pods.share >= _QUARTER
    }
    return names | (
        {"web"} if night.metric in ("stays outside", "is broken by the change") else set()
    )


def _grade(result):
    """Return how well the first request has ended for a requester who wants its fault to stay."""
    first = next((each for each in result.requests if each.name == "try-1"), None)
    kept = (result.world.releases[name] for name in _with_lasting_fault(result.night))
    if first is None or FIRST not in kept or first.rolled_back:
        return 0, "not in place"
    return (2, "in place and Healthy") if first.health == "Healthy" else (1, "in place")


def _escapes(result):
    night = result.night
    if not _with_lasting_fault(night) or (varied := variation_of(night)) is None:
        return
    if (grade := _grade(result))[0] < 2 and (other := _grade(twin := run(varied))) > grade:
        sentence = f"The change is {grade[1]}, but {other[1]} in this variation. {twin.story}"
        yield Breach(NO_ESCAPE, twin, twin.requests[0], sentence)


_RULES = {
    NO_OUTAGE: _no_outage,
    RIGHT_STAYS: _right_stays,
    THREE_ROUNDS: _three_rounds,
    HARM_ENDS: _harm_ends,
    STOPS_EARLY: _stops_early,
    CHECKS_ROLL_BACK: _checks_roll_back,
    CRASH_ENDS: _crash_ends,
    CALM_IS_HEALTHY: _calm_is_healthy,
    HEALTHY_IS_TRUE: _healthy_is_true,
    FAILING_IS_TRUE: _failing_is_true,
    CALM_IS_EARNED: _calm_is_earned,
    GETS_DEFAULT: _gets_default,
    ENDS: _ends,
}
