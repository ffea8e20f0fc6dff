"""Compares the pipeline's namespace with Helm's after each commit, without any of the product's code.

The pipeline differs from Helm on purpose in these ways:

- A run whose objects and hooks are unchanged runs no hooks, unless the last one has failed, or its
  request is gone. That includes a commit that only turns off a part, because the deletion is a
  request of its own.
- It deletes only after a release has succeeded, only what that release was the last to apply, and
  no ConfigMap or Job. An autoscaler goes first if the files set the replicas.
- It restarts the pods that have read a key which has changed.
"""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import pairwise, starmap

from tests.support.cluster.team import STAMP, JsonObject, condition
from tests.support.eventually import is_rolled_out
from tests.twin.chart_weeks.journal import (
    AUTOSCALER,
    HOOKS,
    ORDINARY,
    WORKLOADS,
    Entry,
    History,
    name_of,
)
from tests.twin.comparisons import ROLLOUT_COUNTERS, difference_of, without
from tests.twin.twins import LAST_APPLIED

_BOOKKEEPING = (
    *(STAMP, LAST_APPLIED, *ROLLOUT_COUNTERS, "kubectl.kubernetes.io/restartedAt"),
    *("meta.helm.sh/release-name", "meta.helm.sh/release-namespace", "clusterIP", "clusterIPs"),
    *("countersign.dev/release", "replicas"),
)
_SETTINGS = "ConfigMap/settings"
_AUTOSCALER = f"{AUTOSCALER}/autoscaler"
_WRITES = "objects are written"


@dataclass(frozen=True)
class Release:
    """An upgrade by Helm, or a run of the pipeline."""

    objects: list[JsonObject]
    """As they were rendered, with the hooks."""
    status: int
    start: int
    """The last resource version before it."""
    history: History
    name: str = ""
    log: str = ""
    has_applied: bool = True
    """Whether it has got past its first hooks."""
    proposed_deletions: frozenset[str] = frozenset()

    @property
    def hooks(self) -> dict[str, JsonObject]:
        return {name_of(body): body for body in self.objects if body["kind"] in HOOKS}

    @property
    def ordinary(self) -> dict[str, JsonObject]:
        return {name_of(body): body for body in self.objects if body["kind"] not in HOOKS}

    def changes(self, *kinds: str) -> Iterator[tuple[JsonObject | None, Entry]]:
        return self.history.changes(*kinds, after=self.start)


@dataclass
class Oracle:
    _last_runs: dict[str, Release] = field(default_factory=dict)
    """The last run of each release."""
    _applied: dict[str, Release] = field(default_factory=dict)
    """The last run that has applied an object, by the object's name."""
    _due: set[str] = field(default_factory=set)
    """The objects that a successful run had to delete."""

    _forgotten: set[str] = field(default_factory=set)
    """The releases that have lost a request since their last run with hooks."""

    def forget(self, release: str) -> None:
        self._forgotten.add(release)

    def faults(self, helm: Release, runs: list[Release]) -> list[str]:
        """Judge the runs of one commit. Call it for each commit in order."""
        faults = []
        if (runs[-1].status == 0) != (helm.status == 0):
            faults.append(f"It exits with {runs[-1].status}, and Helm with {helm.status}.")
        for run in runs:
            faults += self._faults_of_hooks(helm, run)
            faults += _early_or_late_changes(run)
            if wanted := run.proposed_deletions & helm.ordinary.keys():
                faults.append(f"{run.name} proposes to delete {wanted}, which the files have.")
            self._note(run)
        faults += self._faults_of_objects(helm, runs)
        faults += _needless_pods(helm, runs)
        if runs[-1].status == 0:
            faults += _outdated_pods(helm, runs[-1].history)
        return faults

    def _faults_of_hooks(self, helm: Release, run: Release) -> Iterator[str]:
        both = _written(helm) & _written(run)
        jobs = {entry.name for _, entry in run.changes("Job")}
        expected, actual = _course(helm, {*run.hooks, *both}), _course(run, jobs | both)
        has_run_hooks = any(before is None for before, _ in run.changes(*HOOKS))
        is_open = run.name in self._forgotten and not self._has_changes(run)
        if has_run_hooks if is_open else self._needs_hooks(run):
            self._forgotten.discard(run.name)
            if difference := difference_of(expected, actual):
                yield f"{run.name} has another order than Helm:\n{difference}"
            yield from _faults_of_delete_policies(helm, run)
        elif has_run_hooks:
            yield f"{run.name} runs hooks, although nothing has changed: {actual}"

    def _needs_hooks(self, run: Release) -> bool:
        last = self._last_runs.get(run.name)
        return last is None or last.status != 0 or last.hooks != run.hooks or self._has_changes(run)

    def _has_changes(self, run: Release) -> bool:
        def is_in_place(name: str, body: JsonObject) -> bool:
            last = self._applied.get(name)
            is_own = last is not None and (last.name == run.name or body["kind"] == "ConfigMap")
            return is_own and last.ordinary[name] == body

        return not all(starmap(is_in_place, run.ordinary.items()))

    def _note(self, run: Release) -> None:
        self._last_runs[run.name] = run
        if run.has_applied:
            self._applied |= dict.fromkeys(run.ordinary, run)
            self._due -= run.ordinary.keys()
        if run.status == 0:
            had = {name for name, last in self._applied.items() if last.name == run.name}
            lacked = had - run.ordinary.keys() - {"Service/kept"}
            self._due |= {name for name in lacked if not name.startswith("ConfigMap/")}
        existing = run.history.objects(*ORDINARY)
        self._applied = {name: last for name, last in self._applied.items() if name in existing}

    def _faults_of_objects(self, helm: Release, runs: list[Release]) -> Iterator[str]:
        history = runs[-1].history
        before = _contents(history.objects(*ORDINARY, at=runs[0].start))
        staying = {name: body for name, body in before.items() if name not in self._due}
        expected = staying | _contents(helm.history.objects(*ORDINARY))
        actual = _contents(history.objects(*ORDINARY))
        if helm.status != 0 and _AUTOSCALER not in helm.ordinary:  # It may have gone first.
            expected.pop(_AUTOSCALER, None)
            actual.pop(_AUTOSCALER, None)
        if difference := difference_of(expected, actual):
            yield f"The objects are not as Helm leaves them:\n{difference}"
        # Helm deletes an autoscaler last, so that can change the replicas of its twin once more.
        for name, live in history.objects(*WORKLOADS).items() if helm.status == 0 else ():
            wanted = helm.ordinary.get(name, {}).get("spec", {}).get("replicas")
            if wanted not in (None, live["spec"]["replicas"]):
                yield f"{name} has other replicas than its file."


def _faults_of_delete_policies(helm: Release, run: Release) -> Iterator[str]:
    def created_and_left(release: Release) -> tuple[set[str], set[str]]:
        new = {entry.name for before, entry in release.changes(*HOOKS) if before is None}
        own = new & run.hooks.keys()
        return own, own & release.history.objects(*HOOKS).keys()

    if (theirs := created_and_left(helm)) != (ours := created_and_left(run)):
        yield f"{run.name} creates and leaves the hooks {ours}, and Helm {theirs}."


# --- The order of hooks and writes ----------------------------------------------------------------


def _course(release: Release, names: set[str]) -> list[str]:
    """Return the starts and ends of these hooks, and where these objects are written among them."""
    course: list[str] = []
    for before, entry in release.changes("Job", *ORDINARY):
        step = _step(release, before, entry) if entry.name in names else None
        if step and course[-1:] != [step]:
            course.append(step)
    return course


def _step(release: Release, before: JsonObject | None, entry: Entry) -> str | None:
    if entry.body["kind"] != "Job":
        return _WRITES if _is_write(before, entry) else None
    if before is None:
        [container] = entry.body["spec"]["template"]["spec"]["containers"]
        return " ".join((entry.name, "starts", container["image"], *container.get("args", ())))
    result = _result(entry.body)
    return f"{entry.name} is {result}" if result != _result(before) else None


def _result(job: JsonObject) -> str | None:
    results = ("Complete", "Failed")
    return next((r for r in results if condition(job["status"], r).get("status") == "True"), None)


def _is_write(before: JsonObject | None, entry: Entry) -> bool:
    return before is None or _content(before) != _content(entry.body)


def _written(release: Release) -> set[str]:
    changes = release.changes(*ORDINARY)
    return {entry.name for before, entry in changes if _is_write(before, entry)}


def _early_or_late_changes(run: Release) -> Iterator[str]:
    """Check what a comparison with Helm leaves out: restarts, deletions, and the end of rollouts."""
    jobs = [entry for before, entry in run.changes("Job") if before is None]
    failed = (entry for _, entry in run.changes("Job") if _has_failed_in(run, entry))
    if any("pre-upgrade" in _phases(entry.body) for entry in failed):
        for before, entry in run.changes(*{*ORDINARY} - {AUTOSCALER}):
            if before is None or entry.type == "DELETED" or _stored(before) != _stored(entry.body):
                yield f"{entry.name} is written, although a pre-upgrade hook has failed."
    for _, entry in run.changes(*ORDINARY):
        if (
            entry.type == "DELETED"
            and entry.name != _AUTOSCALER
            and any(job.at > entry.at for job in jobs)
        ):
            yield f"{entry.name} is deleted before the last hook has started."
    written = _written(run)
    for job in (job for job in jobs if _phases(job.body) == "post-upgrade"):
        for name, workload in run.history.objects(*WORKLOADS, at=job.at).items():
            if (
                name in written
                and not is_rolled_out(workload)
                and not _is_autoscaled(run, workload)
            ):
                yield f"{job.name} starts before the rollout of {name} is complete."


def _has_failed_in(run: Release, entry: Entry) -> bool:
    earlier = run.history.objects("Job", at=run.start).values()
    is_new = entry.body["metadata"]["uid"] not in {job["metadata"]["uid"] for job in earlier}
    return is_new and _result(entry.body) == "Failed"


def _phases(job: JsonObject) -> str:
    return job["metadata"]["annotations"]["helm.sh/hook"]


# --- Pods -----------------------------------------------------------------------------------------


def _needless_pods(helm: Release, runs: list[Release]) -> Iterator[str]:
    history, start = runs[-1].history, runs[0].start
    wanted = helm.history.objects(*WORKLOADS)
    for name, workload in history.objects(*WORKLOADS, at=start).items():
        if any(_is_autoscaled(run, workload) for run in runs):
            continue
        for old, new in pairwise(_pods_of(workload, history)):
            old_template, new_template = (
                _template(history.objects(*WORKLOADS, at=pod.at).get(name)) for pod in (old, new)
            )
            is_updated = old_template != new_template == _template(wanted.get(name))
            versions = (e for _, e in history.changes("ConfigMap", after=old.at) if e.at < new.at)
            read = _read_by(old, history, old.at)
            has_changed_key = any(_read_by(old, history, each.at) != read for each in versions)
            if new.at > start and not (is_updated or has_changed_key):
                yield f"{name} gets a new pod without a change to its template or its keys."


def _is_autoscaled(run: Release, workload: JsonObject) -> bool:
    """Whether an autoscaler can have added pods during a run."""
    has_autoscaler = _AUTOSCALER in run.history.objects(AUTOSCALER, at=run.start) | run.ordinary
    return has_autoscaler and workload["spec"]["template"]["metadata"]["labels"]["part"] == "web"


def _outdated_pods(helm: Release, history: History) -> Iterator[str]:
    for name, workload in history.objects(*WORKLOADS).items():
        if name not in helm.ordinary:
            continue
        pod = _pods_of(workload, history)[-1]
        read, present = _read_by(pod, history, pod.at), _read_by(pod, history, history.end)
        if read != present:
            yield f"The pod of {name} has read {read}, but the ConfigMap has {present}."
        if not is_rolled_out(workload):
            yield f"The rollout of {name} is not complete."


def _pods_of(workload: JsonObject, history: History) -> list[Entry]:
    """Return the creation of each pod that a workload of this name has had."""
    created = (entry for before, entry in history.changes("Pod") if before is None)
    selected = workload["spec"]["selector"]["matchLabels"].items()
    pods = [pod for pod in created if selected <= pod.body["metadata"]["labels"].items()]
    if workload["kind"] != "StatefulSet":
        return pods
    return [pod for pod in pods if not _is_deleted_by_mistake(pod, history)]


def _is_deleted_by_mistake(pod: Entry, history: History) -> bool:
    """kwok ends a deletion by name, and at times hits the successor, which then has no grace period.

    That also happens without the operator.
    """
    uid = pod.body["metadata"]["uid"]
    versions = (each.body["metadata"] for each in history.entries)
    periods = {own.get("deletionGracePeriodSeconds") for own in versions if own["uid"] == uid}
    return periods - {None} == {0}


def _read_by(pod: Entry, history: History, at: int) -> dict[str, str | None]:
    """Return the keys that a pod reads, with their values at a resource version."""
    spec = pod.body["spec"]
    sources = (each["valueFrom"] for each in spec["containers"][0]["env"] if "valueFrom" in each)
    mounts = (each["configMap"] for each in spec.get("volumes", ()) if "configMap" in each)
    keys = [source["configMapKeyRef"]["key"] for source in sources]
    keys += [item["key"] for mount in mounts for item in mount["items"]]
    data = history.objects("ConfigMap", at=at)[_SETTINGS]["data"]
    return {key: data.get(key) for key in keys}


# --- Objects --------------------------------------------------------------------------------------


def _stored(live: JsonObject) -> JsonObject:
    """Return what clients write, as opposed to the API server and controllers."""
    metadata = {key: live["metadata"].get(key, {}) for key in ("labels", "annotations")}
    rest = {key: value for key, value in live.items() if key != "status"}
    return rest | {"metadata": metadata}


def _content(live: JsonObject) -> JsonObject:
    """Return an object without what differs between two namespaces, or shows only a restart."""
    content = without(_BOOKKEEPING, _stored(live))
    if live["kind"] in WORKLOADS:
        content["spec"]["template"]["metadata"].setdefault("annotations", {})
    return content


def _contents(objects: dict[str, JsonObject]) -> dict[str, JsonObject]:
    return {name: _content(live) for name, live in objects.items()}


def _template(workload: JsonObject | None) -> JsonObject | None:
    return workload and _content(workload)["spec"]["template"]
