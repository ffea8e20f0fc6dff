"""The inputs of a night: an application, the requests that change it, and what else happens.

A seed chooses each input independently, so that any two of them can meet. Times are seconds since
the first request was proposed.
"""

from random import Random
from typing import Literal, NamedTuple, get_args, get_type_hints

WARM_UP_WITHIN_TWO_ROUNDS = 15
LATE_JOB = 400
"""Seconds that a slow Job needs, which is more than the default timeout."""
Metric = Literal["follows the page", "stays outside", "is broken by the change", "is a rate"]
"""The rate is the share of the page's requests that have failed in the last five minutes."""


class OldPods(NamedTuple):
    """The pods of `web` before the night. `share` is how many of their requests fail."""

    what: Literal["work", "crash", "fail", "begin to fail", "are broken by the first new pod"]
    share: float = 1
    at: int = 0
    """When they begin to fail."""


class NewPods(NamedTuple):
    """The pods of a release. Those that fail, flap or warm up are ready nevertheless."""

    what: Literal["work", "crash", "cannot start", "fail", "flap", "warm up"]
    share: float = 1
    seconds: int = 0
    """How long each pod warms up, or how long after the start of its first pod a release fails."""

    @property
    def are_right(self):
        return self.what in ("work", "warm up")


class Rollout(NamedTuple):
    pods: int = 3
    start: int = 3
    """Seconds until a pod is ready."""
    strategy: Literal["default", "one by one", "Recreate", "StatefulSet", "DaemonSet"] = "default"


class Worker(NamedTuple):
    """A second workload, which the first request changes too. Its old pods work."""

    rollout: Rollout
    new: NewPods
    serves_page: bool
    """Whether each request for the page also goes through one of its pods."""
    is_first: bool
    """Whether the request changes it before `web`."""


class Ending(NamedTuple):
    """What follows the last change of the first request."""

    what: Literal["sleep", "test", "Job"]
    seconds: int = 0
    fails: bool = False


class Url(NamedTuple):
    errors: float = 0
    """The share of the requests that fail whatever the pods do."""
    quota: int | None = None
    """How many requests the page admits in an hour. Further ones get the status 429."""


class Interruption(NamedTuple):
    """The operator does not run, or is short of CPU, for some seconds."""

    what: Literal["restarts", "is delayed"]
    at: int
    seconds: int


class Cancellation(NamedTuple):
    """A user cancels the first request."""

    at: int
    rolls_back: bool


class Writer(NamedTuple):
    """Another client writes to `web`. Its own release works."""

    does: Literal["restart", "release", "revert", "scale up", "scale down"]
    at: int


class LaterRequest(NamedTuple):
    """A request for one workload. Without `new` pods, it only sets a harmless variable."""

    at: int
    target: Literal["web", "worker"]
    new: NewPods | None
    has_url: bool = True
    has_rollback: bool = True


class Accident(NamedTuple):
    """Something that no request has caused."""

    what: Literal[
        "a pod is deleted",
        "a node is lost",
        "a sidecar crashes",
        "a dependency fails for a minute",
        "a quota admits no more pods",
    ]
    at: int


class Night(NamedTuple):
    old: OldPods = OldPods("work")
    new: NewPods = NewPods("work")
    rollout: Rollout = Rollout()
    worker: Worker | None = None
    form: Literal["command", "file", "runbook", "blue to green"] = "command"
    """The last one starts a second Deployment, switches the Service to it, and deletes the first."""
    ending: Ending | None = None
    label: Literal["deployment", "service"] | None = None
    """The kind of the object that the first request labels after its other changes."""
    rollback: Literal["default", "requested", "required", "none"] = "requested"
    """No seed chooses none, which stands for kubectl."""
    url: Url | None = Url()
    metric: Metric | None = None
    operator: Interruption | None = None
    cancellation: Cancellation | None = None
    writer: Writer | None = None
    later: tuple[LaterRequest, ...] = ()
    accident: Accident | None = None
    helper: Literal["init", "sidecar", "native sidecar"] | None = None
    """Another container in the pods of `web`."""
    past_crash: int | None = None
    """How long before the night a pod of `web` has crashed."""
    broken_for: int = 3600
    """How long old pods that crash or fail have done so before the night. A rate shows that."""
    untouched: Literal["works", "crashes", "lacks a pod"] | None = None
    """A workload that the file has too, without any change. The page does not need it."""
    has_mirror: bool = False
    """Whether admission rewrites the image of each pod."""
    slow_start: int | None = None
    """Seconds until a pod of `web` with the first request's release is ready, unlike the others."""
    upgrades_files: bool = False
    """Whether `web` is a database with a claim. Once a new pod has run, no old one can start."""
    seed: int = 0
    """It also decides which pod gets which request."""

    @property
    def releases(self):
        """The pods that any of the requests starts."""
        others = (self.worker and self.worker.new, *(later.new for later in self.later))
        return [self.new, *filter(None, others)]

    def __str__(self):
        return "\n".join(f"  {name}: {value}" for name, value in self._asdict().items() if value)


def night_of(seed):
    """Return the same inputs for the same seed, even after another kind of input is added."""

    def draw(name, choose, chance=1):
        random = Random(f"{name} {seed}")
        return choose(random) if random.random() < chance else None

    worker = draw("worker", _worker, 0.3)
    form = draw("form", lambda r: r.choice(("command", "file", "runbook")))
    untouched = draw("untouched", lambda r: r.choice(("works", "crashes", "lacks a pod")), 0.4)
    ending = draw("ending", _ending, 0.35)
    if ending and ending.what == "Job" and draw("late Job", lambda _: True, 0.25):
        ending = Ending("Job", LATE_JOB)
    night = Night(
        old=draw("old", _old_pods),
        new=draw("new", _new_pods),
        rollout=draw("rollout", _rollout),
        worker=worker,
        form=form,
        ending=ending,
        rollback=draw("rollback", lambda r: r.choice(("requested", "required"))),
        url=draw("url", _url, 0.92),
        metric=draw("metric", _metric, 0.2) or draw("rate", lambda _: "is a rate", 0.1),
        operator=draw("operator", _interruption, 0.3),
        cancellation=draw("cancel", lambda r: Cancellation(_moment(r), r.random() < 0.7), 0.1),
        writer=draw("writer", _writer, 0.12),
        later=draw("later", lambda r: _later_requests(r, worker), 0.3) or (),
        accident=draw("accident", _accident, 0.12),
        helper=draw("helper", lambda r: r.choice(("init", "sidecar", "native sidecar")), 0.25),
        past_crash=draw("past", lambda r: r.choice((90, 1200, 86_400)), 0.15),
        broken_for=draw("broken for", lambda r: r.choice((60, 150, 3600))),
        untouched=untouched if form == "file" else None,
        has_mirror=draw("mirror", lambda r: r.random() < 0.2),
        slow_start=draw("slow start", lambda r: r.choice((60, 90, 200, 280)), 0.08),
        seed=seed,
    )
    if not draw("default", lambda _: True, 0.35):
        return night
    # The default has to find out that these cannot go back. A user who asks for it has decided.
    night = night._replace(rollback="default")
    if draw("blue to green", lambda _: True, 0.06):
        alone = {"worker": None, "writer": None, "later": (), "accident": None, "untouched": None}
        rollout = night.rollout._replace(strategy="default")
        return night._replace(form="blue to green", rollout=rollout, **alone)
    return night._replace(upgrades_files=bool(draw("database", lambda _: True, 0.1)))


def _weighted(random, weights):
    return random.choices(list(weights), list(weights.values()))[0]


def _moment(random):
    return random.randint(1, random.choice((60, 150, 300)))


def _old_pods(random):
    migration = "are broken by the first new pod"
    weights = {"work": 50, "crash": 7, "fail": 13, "begin to fail": 14, migration: 16}
    what = _weighted(random, weights)
    if what in ("work", "crash"):
        return OldPods(what)
    share = _weighted(random, {1: 70, 0.5: 15, 0.35: 15})
    return OldPods(what, share, _moment(random) if what == "begin to fail" else 0)


def _new_pods(random):
    weights = {"work": 40, "crash": 8, "cannot start": 4, "fail": 34, "flap": 5, "warm up": 9}
    what = _weighted(random, weights)
    if what == "fail":
        share = _weighted(random, {1: 55, 0.6: 15, 0.4: 15, 0.3: 8, 0.1: 7})
        return NewPods(what, share, random.choice((0, 0, 0, 20, 45, 70)))
    if what == "warm up":
        return NewPods(what, seconds=random.choice((5, WARM_UP_WITHIN_TWO_ROUNDS, 40)))
    return NewPods(what)


def _rollout(random):
    weights = {"default": 70, "one by one": 12, "Recreate": 8, "StatefulSet": 6, "DaemonSet": 4}
    pods = _weighted(random, {1: 10, 2: 20, 3: 25, 4: 20, 8: 18, 12: 7})
    return Rollout(pods, random.choice((3, 8, 20, 30, 45)), _weighted(random, weights))


def _worker(random):
    rollout = Rollout(random.choice((1, 2, 4)), random.choice((3, 20, 40)))
    new = NewPods(_weighted(random, {"work": 80, "crash": 10, "fail": 10}))
    serves_page = new.what == "fail" or random.random() < 0.3
    return Worker(rollout, new, serves_page, is_first=random.random() < 0.5)


def _ending(random):
    what = _weighted(random, {"sleep": 50, "test": 25, "Job": 25})
    if what == "sleep":
        return Ending(what, random.choice((15, 60, 200)))
    return Ending(what, random.choice((10, 90)) if what == "Job" else 0, random.random() < 0.2)


def _url(random):
    quota = random.choice((30, 60, 150)) if random.random() < 0.08 else None
    return Url(_weighted(random, {0: 70, 0.01: 10, 0.03: 12, 0.05: 8}), quota)


def _metric(random):
    weights = {"follows the page": 50, "stays outside": 30, "is broken by the change": 20}
    return _weighted(random, weights)


def _interruption(random):
    if random.random() < 0.75:
        return Interruption("restarts", _moment(random), random.choice((1, 15, 60, 200)))
    return Interruption("is delayed", _moment(random), random.choice((30, 200, 3600)))


def _writer(random):
    does = random.choice(("restart", "release", "revert", "scale up", "scale down"))
    return Writer(does, _moment(random))


def _later_requests(random, worker):
    at, requests = 0, []
    for _ in range(random.choice((1, 1, 2))):
        at += _moment(random)
        new = _new_pods(random) if random.random() < 0.85 else None
        target = "worker" if random.random() < 0.5 and worker else "web"
        requests.append(LaterRequest(at, target, new, random.random() < 0.7, random.random() < 0.9))
    return tuple(requests)


def _accident(random):
    return Accident(random.choice(get_args(get_type_hints(Accident)["what"])), _moment(random))
