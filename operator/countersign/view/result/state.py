"""The state of production in one sentence."""

from countersign.api.outcome import ChangeState, Health
from countersign.evidence.results.readings import Pods, UrlReading
from countersign.i18n.phrase import Phrase
from countersign.view.result.change import incomplete_rollbacks, left_stopped
from countersign.view.result.facts import Facts

_DOWN = Phrase("{names} is down.", "{names} are down.")


def state_of_production(facts: Facts) -> Phrase | None:
    """Put the health into words; None if nothing is measured, or if a later request has it."""
    if facts.was_failing_at_the_end:
        return _failing_at_the_end(facts)
    is_replaced = facts.has_later_news and bool(facts.request.later_request or facts.running_undo)
    if facts.request.undone_by or (is_replaced and facts.outcome.health == Health.UNKNOWN):
        return None
    if facts.request.has_planned_downtime and (stop := _planned_stop(facts)) is not None:
        return stop
    return _by_health(facts) if facts.outcome.health else _planned_stop(facts)


def _failing_at_the_end(facts: Facts) -> Phrase:
    """Name what was failing before an undo or another writer. It may work by now."""
    if urls := named_urls(facts):
        text = Phrase("The URL {name} was failing when this request ended.")
        return text.of(name=urls[0].name)
    names = [pods.name.name for pods in _lacking(facts)]
    names = names or facts.controllers(Health.FAILING) or facts.workloads
    text = Phrase(
        "{names} was failing when this request ended.",
        "{names} were failing when this request ended.",
    )
    if facts.outcome.health == Health.UNKNOWN:  # The later look has found all pods ready.
        text = Phrase("{names} has its pods again.", "{names} have their pods again.")
    return (
        facts.about(text, names) if names else Phrase("A check had failed when this request ended.")
    )


def health_at_the_end(facts: Facts) -> Phrase | None:
    """Say that a change had worked, if an undo or another writer has made its health unknown."""
    ended = facts.last_measured
    if facts.outcome.health != Health.UNKNOWN or ended.outcome.health != Health.HEALTHY:
        return None
    text = Phrase(
        "{names} was healthy when this request ended.",
        "{names} were healthy when this request ended.",
    )
    names = _running(ended, ended.workloads or ended.controllers(Health.HEALTHY))
    return (
        facts.about(text, names) if names else Phrase("The checks passed when this request ended.")
    )


def _by_health(facts: Facts) -> Phrase | None:
    if facts.outcome.health == Health.FAILING:
        return _failing(facts)
    if facts.removed and not facts.workloads:
        text = Phrase("{names} was removed again.", "{names} were removed again.")
        return facts.about(text, (workload.name for workload in facts.removed))
    if facts.outcome.health == Health.HEALTHY:
        names = facts.workloads or facts.controllers(Health.HEALTHY)
    else:  # If a controller is the reason, the workloads may well be healthy.
        names = facts.controllers(facts.outcome.health) or facts.workloads
    return _of_workloads(facts, names) if names else _without_workloads(facts)


def _planned_stop(facts: Facts) -> Phrase | None:
    stopped = facts.change.stopped_workloads
    if not (stopped and facts.request.successful and facts.outcome.change == ChangeState.APPLIED):
        return None
    text = Phrase(
        "{names} is scaled to zero, as planned.", "{names} are scaled to zero, as planned."
    )
    if down := facts.failing_urls:
        text = Phrase(
            "{names} is scaled to zero, as planned, and the URL {url} is down.",
            "{names} are scaled to zero, as planned, and the URL {url} is down.",
        ).of(url=down[0].name)
    return facts.about(text, (workload.name for workload in stopped))


def _of_workloads(facts: Facts, names: list[str]) -> Phrase | None:
    if facts.outcome.health == Health.PROGRESSING:
        return _in_progress(facts, names)
    if facts.outcome.health != Health.HEALTHY:
        return facts.about(Phrase("The health of {names} is unknown."), names)
    running = _running(facts, names)
    return _healthy(facts, running) if running else None


def _running(facts: Facts, names: list[str]) -> list[str]:
    """Leave out what the plan has stopped. That is not failing, but it does not work either."""
    stopped = {workload.name for workload in facts.change.stopped_workloads}
    return [name for name in names if name not in stopped]


def _in_progress(facts: Facts, names: list[str]) -> Phrase:
    symptom = facts.readings.symptom
    if symptom is not None and not facts.failed_job:
        failing = [symptom.workload.name] if symptom.workload else names
        return facts.about(Phrase("{names} may be failing."), failing)
    if lacking := [pods.name.name for pods in _lacking(facts)]:
        return facts.about(
            Phrase("{names} is not ready yet.", "{names} are not ready yet."), lacking
        )
    return facts.about(Phrase("The health of {names} is not known yet."), names)


def _healthy(facts: Facts, names: list[str]) -> Phrase:
    """Say that all workloads are healthy. Those that have recovered are named first."""
    lacked = {r.name.name for r in facts.request.status.workloads if r.lacked_pods}
    lacked |= {pods.name.name for pods in facts.pods if pods.missing_pods and facts.failure}
    names = sorted(names, key=lambda name: name not in lacked)
    has_recovered = was_failing_before(facts) or (facts.failure is not None and _had_outage(facts))
    text = Phrase("{names} is healthy.", "{names} are healthy.")
    if not facts.has_ended or incomplete_rollbacks(facts):
        text = Phrase("{names} is healthy so far.", "{names} are healthy so far.")
    elif has_recovered and (not lacked or lacked.issuperset(names)):  # None was well all along.
        text = Phrase("{names} is healthy again.", "{names} are healthy again.")
    return facts.about(text, names)


def _without_workloads(facts: Facts) -> Phrase:
    """Describe a request that only URLs, metrics or tests can judge."""
    if facts.outcome.health == Health.PROGRESSING:
        return Phrase("The checks have no result yet.")
    if facts.outcome.health != Health.HEALTHY:
        return Phrase("It is unknown whether the service works.")
    if not facts.has_ended:
        return Phrase("The checks pass so far.")
    if facts.has_failed_program:  # Otherwise, it would seem to contradict the failure.
        return Phrase("The service still passes its checks.")
    is_tested = facts.urls or not facts.progress.rollback
    return Phrase("The checks pass.") if is_tested else Phrase("No check is failing anymore.")


def _failing(facts: Facts) -> Phrase:
    """Name what is failing: workloads without pods first, then URLs, then any other workload."""
    lacking = _lacking(facts)
    if not lacking and not named_urls(facts) and (stopped := left_stopped(facts)) is not None:
        return stopped  # It is also the first alarm, and is told once.
    return _named_failure(facts, lacking)


def _named_failure(facts: Facts, lacking: list[Pods]) -> Phrase:
    if down := [pods for pods in lacking if not pods.ready_pods]:
        baselines = [facts.baseline(pods.name) for pods in down]
        text = _DOWN
        was_down = all(b and b.lacks_pods and not b.ready_pods for b in baselines)
        if was_down and (facts.repaired_until_canceled or facts.is_reverted_later):
            text = Phrase("{names} is down again.", "{names} are down again.")
        elif was_down:
            text = Phrase("{names} is still down.", "{names} are still down.")
        return facts.about(text, (pods.name.name for pods in down))
    if urls := named_urls(facts):
        text = Phrase("The URL {names} is failing.", "The URLs {names} are failing.")
        if not any(url.is_worse or url.progress.no_baseline for url in urls):
            text = Phrase(
                "The URL {names} is still failing.", "The URLs {names} are still failing."
            )
        return facts.about(text, (url.name for url in urls))
    if lacking:
        text = Phrase("{names} is partly down.", "{names} are partly down.")
        if all(pods.ready_pods >= pods.desired for pods in lacking):
            text = Phrase("{names} keeps crashing.", "{names} keep crashing.")
        elif was_failing_before(facts) and not facts.repaired_until_canceled:
            text = Phrase("{names} is still partly down.", "{names} are still partly down.")
        return facts.about(text, (pods.name.name for pods in lacking))
    if degraded := facts.controllers(Health.FAILING):
        return facts.about(Phrase("{names} is degraded.", "{names} are degraded."), degraded)
    text = Phrase("{names} is failing.", "{names} are failing.")
    return facts.about(text, facts.workloads) if facts.workloads else Phrase("A check is failing.")


def named_urls(facts: Facts) -> list[UrlReading]:
    """Return the URLs that the sentence is about: those that fail although no workload is down."""
    is_down = any(not pods.ready_pods for pods in _lacking(facts))
    if facts.outcome.health != Health.FAILING or is_down:
        return []
    return [url for url in facts.failing_urls if not url.seems_wrong]


def _lacking(facts: Facts) -> list[Pods]:
    """Return the workloads that lack serving pods. A Service without any wants none."""
    return [pods for pods in facts.pods if pods.ready < (pods.desired or bool(pods.fault))]


def was_failing_before(facts: Facts) -> bool:
    lacked_pods = any(record.lacked_pods for record in facts.request.status.workloads)
    if any(check.failed_before for check in facts.readings.checks):
        return True
    return lacked_pods or any(map(_was_failing, facts.urls))


def _was_failing(url: UrlReading) -> bool:
    """Whether a URL was down before, as opposed to mistyped, or working behind a login."""
    was_behind_login = url.progress.login_status is not None and url.worst_round is not None
    return url.was_down and not url.seems_wrong and not was_behind_login


def _had_outage(facts: Facts) -> bool:
    """Whether users were affected in between, as opposed to only new pods that never served."""
    has_lost_pods = any(pods.missing_pods for pods in facts.pods)
    return has_lost_pods or any(url.worst_round is not None for url in facts.urls)
