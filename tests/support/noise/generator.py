"""Draws the noise of a seed, independently of its incident. Times are seconds since the approval."""

from __future__ import annotations

from dataclasses import dataclass, fields, replace
from random import Random
from typing import Literal, NamedTuple

from benchmarks.incidents.incident import incident_of
from benchmarks.incidents.indirect import indirect_incident_of

DAY = 86_400
OUTAGE = 60
"""For how many seconds a dependency is away."""


class Init(NamedTuple):
    """An init container, which needs some seconds and can fail once first."""

    seconds: int
    retries: bool


class Past(NamedTuple):
    """What happened to the pods some seconds ago. A container had run for `lasted` seconds."""

    what: Literal["restart", "sidecar restart", "unready", "nothing"]
    ago: int
    lasted: int
    of_all_pods: bool


class Dependency(NamedTuple):
    at: int
    pods: Literal["unready", "crash"]


class LostPod(NamedTuple):
    """Its node stops reporting, and is removed some seconds later."""

    at: int
    removed_after: int


class Autoscaler(NamedTuple):
    at: int
    factor: float


class SecondRequest(NamedTuple):
    at: int
    does: Literal["restart", "harmless release", "crashing release"]


@dataclass(frozen=True)
class Noise:
    phase: int = 0
    """Shifts the approval within the cycle of a crash or of a flapping pod."""
    replicas: int | None = None
    daemon_set: bool | None = None
    init: Init | None = None
    sidecar: Literal["sidecar", "native sidecar"] | None = None
    past: Past | None = None
    neighbor: int | None = None
    """For how many more seconds than the workload a crashing neighbor has existed."""
    operator_down: tuple[int, int] | None = None
    # These can take pods away.
    sidecar_crash: int | None = None
    """When the sidecar of one pod crashes."""
    dependency: Dependency | None = None
    lost_pod: LostPod | None = None
    autoscaler: Autoscaler | None = None
    quota: int | None = None
    """How many pods the quota admits beyond the replicas."""
    second_request: SecondRequest | None = None

    def __str__(self):
        values = {field.name: getattr(self, field.name) for field in fields(self)}
        return ", ".join(f"{name}={value}" for name, value in values.items() if value is not None)

    @property
    def calm(self):
        """The same without the noise that can take pods away."""
        names = ("sidecar_crash", "dependency", "lost_pod", "autoscaler", "quota", "second_request")
        return replace(self, **dict.fromkeys(names))

    @property
    def init_seconds(self):
        return self.init.seconds + 2 * self.init.retries if self.init else 0


def any_incident_of(seed):
    """Every third seed has an indirect repair."""
    return incident_of(seed) if seed % 3 else indirect_incident_of(seed // 3)


def noise_of(seed):
    """Return the same noise for the same seed, even after another kind of noise is added."""

    def maybe(name, chance, draw):
        random = Random(f"{name} {seed}")
        return draw(random) if random.random() < chance else None

    sidecar = maybe("sidecar", 0.3, lambda r: r.choice(("sidecar", "native sidecar")))
    return Noise(
        phase=maybe("phase", 1, lambda r: r.randint(0, 30)),
        replicas=maybe("replicas", 0.5, _replicas),
        daemon_set=maybe("daemon set", 0.15, lambda _: True),
        init=maybe("init", 0.25, lambda r: Init(r.choice((1, 3, 10, 20)), r.random() < 0.3)),
        sidecar=sidecar,
        past=maybe("past", 0.35, _past),
        neighbor=maybe("neighbor", 0.2, lambda r: r.choice((0, 600))),
        operator_down=maybe("operator", 0.2, _downtime),
        sidecar_crash=sidecar and maybe("sidecar crash", 0.3, _moment),
        dependency=maybe("dependency", 0.2, _dependency),
        lost_pod=maybe("lost", 0.15, lambda r: LostPod(_moment(r), r.choice((10, 60, 400)))),
        autoscaler=maybe("scaler", 0.15, lambda r: Autoscaler(_moment(r), r.choice((0, 0.5, 2)))),
        quota=maybe("quota", 0.1, lambda r: r.choice((0, 1, 2))),
        second_request=maybe("second request", 0.15, _second_request),
    )


def _moment(random):
    return random.randint(1, 100)


def _replicas(random):
    [(least, most)] = random.choices(((1, 1), (2, 9), (10, 49), (50, 500)), (20, 60, 16, 4))
    return round(least * (most / least) ** random.random())


def _past(random):
    what = random.choice(("restart", "restart", "sidecar restart", "unready"))
    ago, lasted = random.choice((90, 1200, DAY)), random.choice((2, 40, 480, 2 * DAY))
    return Past(what, ago, lasted, random.random() < 0.5)


def _downtime(random):
    start = _moment(random)
    return start, start + random.choice((0, 15, 60))


def _dependency(random):
    return Dependency(_moment(random), random.choice(("unready", "crash")))


def _second_request(random):
    does = random.choice(("restart", "harmless release", "crashing release"))
    return SecondRequest(_moment(random), does)
