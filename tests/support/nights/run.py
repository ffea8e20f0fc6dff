"""Runs the requests of a night through the real reconciler, on virtual time."""

import asyncio
import json
from dataclasses import dataclass
from datetime import datetime

from benchmarks.incidents.incident import patch_settings
from tests.support.cases.objects import apply
from tests.support.cluster.steps import smoke
from tests.support.fakes.commands import add_cron_job, play_commands
from tests.support.fakes.metrics import StoredMetrics
from tests.support.fakes.pages import CART, pages
from tests.support.harnesses.incidents import IncidentHarness, incident
from tests.support.harnesses.overlaps import Attempt, ConcurrentRequests
from tests.support.harnesses.timelines import METRIC_CHECK
from tests.support.nights.night import Night
from tests.support.nights.world import FIRST, GREEN, RATE_LIMIT, World, image_of, untouched_manifest
from tests.support.objects.builders import policy, under
from tests.support.virtual_time import START, VirtualTimeLoop, now

AFTERWARD = 120
"""For how many seconds the world goes on after the last request has ended."""
_WITH_URL, _WITHOUT_URL = "agent", "robot"
"""Only the requests of the first requester have the URL check."""


@dataclass(frozen=True)
class Ended:
    """What a request of a night was meant to do, and what its final status reports."""

    name: str
    releases: dict[str, str]
    """The release that it gives to each of its workloads."""
    has_url: bool
    has_metric: bool
    has_rollback: bool
    is_canceled: bool
    is_asked_back: bool
    """Whether it was canceled with `--roll-back`."""
    started: float
    ended: float
    rolled_back: float | None
    """When its rollback started."""
    cause: str | None
    """The cause of its failure, as in the table of `docs/reference/verdicts.md`."""
    has_failed_last_step: bool
    health: str | None
    message: str
    harness: IncidentHarness


@dataclass(frozen=True)
class Run:
    night: Night
    world: World
    requests: list[Ended]
    """Those that have started a step."""

    @property
    def story(self):
        """Tell what has happened, with a line for each change of the releases or of the page."""
        events, earlier = [], None
        for moment in self.world.history:
            state = f"templates {moment.releases}, {round(moment.failing * 4) / 4:.0%} failing"
            if state != earlier:
                events.append((moment.second, state))
            earlier = state
        if len(events) > 16:  # A flapping page would fill the screen.
            events = [*events[:10], (events[10][0], "…"), *events[-5:]]
        for each in self.requests:
            events.append((each.started, f"{each.name} starts"))
            if each.rolled_back is not None:
                events.append((each.rolled_back, f"{each.name} rolls back"))
            events.append(
                (each.ended, f"{each.name} ends as {each.health}, {each.cause}: {each.message}")
            )
        lines = (f"  {second:5.0f} s  {text}" for second, text in sorted(events))
        return "\n".join((f"Seed {self.night.seed}:", str(self.night), "What happened:", *lines))


def run(night, until=0):
    with asyncio.Runner(loop_factory=VirtualTimeLoop) as runner:
        return runner.run(_run(night, until))


async def _run(night, until):
    base = IncidentHarness(incident())
    world = World(night, base)
    await asyncio.sleep(0.5)  # Never at the same instant as the controllers.
    background = [asyncio.create_task(world.record())]
    _set_up(base, world)
    requests, down = ConcurrentRequests(base), None
    if night.operator and night.operator.what == "restarts":
        down = (night.operator.at, night.operator.at + night.operator.seconds)
    elif night.operator:
        background.append(asyncio.create_task(_delay(night.operator, requests)))
    attempts = [_first_attempt(world), *_later_attempts(world)]
    await requests.run(*attempts, down=down)
    await asyncio.sleep(max(AFTERWARD, until - now()))
    for task in background:
        task.cancel()
    by_name = {harness.request.metadata.name: harness for harness in requests.requests}
    ended = (
        _ended(night, number, by_name[f"try-{number}"], attempt, requests)
        for number, attempt in enumerate(attempts, 1)
    )
    return Run(night, world, list(filter(None, ended)))


def _set_up(base, world):
    night, policies = world.night, []
    if night.rollback == "required":
        policies.append(policy("rollback", rollbackOnFailure=True))
    if night.metric:
        rate = {"atMost": RATE_LIMIT, "duration": "5m"} if night.metric == "is a rate" else {}
        policies.append(policy("metric", checks=[METRIC_CHECK | rate]))
    if night.url:
        policies.append(policy("url", {"requesters": {"users": [_WITH_URL]}}, urlChecks=[CART]))
    base.policies.circumstances = under(*policies)
    base.url_rounds = pages(lambda _: world.answer())
    base.prometheus = StoredMetrics(world.metric)
    base.reconciler = base.started()
    play_commands(base.cluster)
    if night.ending and night.ending.what == "Job":
        add_cron_job(base.cluster, "migrate", night.ending.seconds, fails=night.ending.fails)


async def _delay(interruption, requests):
    """Pause the operator for 2.2 seconds again and again, while a request is open."""
    await asyncio.sleep(interruption.at)
    while now() < interruption.at + interruption.seconds:
        await asyncio.sleep(0.1)
        if len(requests.ended_at) < len(requests.requests):
            asyncio.get_running_loop().stall(2.2)


# --- The requests ---------------------------------------------------------------------------------


def _target(world, name):
    return f"{world.workloads[name].live['kind'].lower()}/{name}"


def _first_attempt(world):
    night = world.night
    names = list(world.workloads)[:: -1 if night.worker and night.worker.is_first else 1]
    releases = [f"kubectl set image {_target(world, n)} main={image_of(FIRST)}" for n in names]
    commands = {
        "command": releases,
        "file": [_file(world, names)],
        "runbook": [
            patch_settings(VERSION="2"),
            *releases,
            f"kubectl rollout status {_target(world, 'web')}",
        ],
        "blue to green": [
            f"kubectl scale deployment/{GREEN} --replicas={night.rollout.pods}",
            f"kubectl patch service web -p '{json.dumps({'spec': {'selector': {'app': GREEN}}})}'",
            "kubectl delete deployment/web",
        ],
    }[night.form]
    if night.label:
        is_service = night.label == "service" or night.form == "blue to green"
        labeled = "service/web" if is_service else _target(world, "web")
        commands.append(f"kubectl label {labeled} team=shop")
    if night.ending:
        commands.append(_last_command(night.ending))
    at, rolls_back = night.cancellation or (None, True)
    asks = _asks_for_rollback(night, True)
    return Attempt(0, tuple(commands), at, cancel_rolls_back=rolls_back, has_rollback=asks)


def _asks_for_rollback(night, is_wanted):
    """Return `spec.rollbackOnFailure`."""
    return {"default": None, "none": False}.get(night.rollback, is_wanted)


def _file(world, names):
    """A release in the order of Helm: the settings, the workloads, and then the Ingress."""
    settings = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}}
    ingress = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": {"name": "web", "labels": {"app.kubernetes.io/version": FIRST}},
        "spec": {"defaultBackend": {"service": {"name": "web", "port": {"number": 80}}}},
    }
    workloads = [world.manifest(name, FIRST) for name in names]
    if world.night.untouched:
        workloads.insert(world.night.seed % (len(names) + 1), untouched_manifest())
    return apply(settings | {"data": {"VERSION": "2"}}, *workloads, ingress, forceConflicts=True)


def _last_command(ending):
    return {
        "sleep": f"sleep {ending.seconds}",
        "test": smoke("example/fails" if ending.fails else "example/passes"),
        "Job": "kubectl create job migrate --from=cronjob/migrate",
    }[ending.what]


def _later_attempts(world):
    for number, later in enumerate(world.night.later, int(FIRST) + 1):
        target = _target(world, later.target)
        command = f"kubectl set env {target} NOTE={number}"
        if later.new:
            command = f"kubectl set image {target} main={image_of(number)}"
        requester = _WITH_URL if later.has_url else _WITHOUT_URL
        asks = _asks_for_rollback(world.night, later.has_rollback)
        yield Attempt(later.at, (command,), requester=requester, has_rollback=asks)


def _ended(night, number, harness, attempt, requests):
    """Read a final status as a user would, from its JSON. Return None if no step has started."""
    status = harness.request.status.to_json()
    progress = status.get("progress", {})
    if not progress.get("steps"):
        return None
    releases = dict.fromkeys(("web", "worker") if night.worker else ("web",), FIRST)
    if number > 1:
        later = night.later[number - 2]
        releases = {later.target: str(number + 1)} if later.new else {}
    rollback = [_second(entry["startedAt"]) for entry in progress.get("rollback", ())]
    name, failure = harness.request.metadata.name, progress.get("failure", {})
    is_canceled = (attempt.canceled_after or float("inf")) <= requests.ended_at[name]
    return Ended(
        name=name,
        releases=releases,
        has_url=bool(night.url) and attempt.requester == _WITH_URL,
        has_metric=bool(night.metric),
        has_rollback=harness.request.status.plan.has_rollback,
        is_asked_back=attempt.cancel_rolls_back and is_canceled,
        is_canceled=is_canceled,
        started=_second(progress["steps"][0]["startedAt"]),
        ended=requests.ended_at[name],
        rolled_back=min(rollback, default=None),
        cause=_cause(failure),
        has_failed_last_step=failure.get("step") == len(harness.request.status.plan.steps) - 1,
        health=status["outcome"].get("health"),
        message=status["message"],
        harness=harness,
    )


def _cause(failure):
    """Return why a request has failed, or what harm was observed after that."""
    if "harm" not in failure:
        return failure.get("cause")
    causes = {"urlCheck": "UrlWorse", "workload": "Unhealthy"}
    return next(
        (causes[key] for key in causes if key in failure.get("symptom", ())), "MetricFailed"
    )


def _second(time):
    return (datetime.fromisoformat(time) - START).total_seconds()
