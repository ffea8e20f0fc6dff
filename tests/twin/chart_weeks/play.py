"""Releases each commit of a week twice: with the guide's command, and with `helm upgrade --wait`."""

import subprocess
import textwrap
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from random import Random

import yaml

from devcluster import Cluster
from devcluster.errors import CommandError
from tests.support.cluster.caller import RejectedError, place
from tests.support.cluster.pipeline import guide_command
from tests.support.cluster.plugin import People
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import eventually, is_rolled_out
from tests.support.services.helm import Helm
from tests.twin.chart_weeks.journal import AUTOSCALER, ORDINARY, WORKLOADS, Journal, name_of
from tests.twin.chart_weeks.oracle import Oracle, Release
from tests.twin.chart_weeks.week import EXPIRY, POST, PRE, Commit, Week

_CHART = str(Path(__file__).with_name("chart"))
_STUCK_AFTER = "20s"


@dataclass
class Played:
    """What has happened in a week, and which rules that has broken."""

    story: list[str] = field(default_factory=list)
    outcomes: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)


@dataclass
class Player:
    team: Team
    twin: Team
    journal: Journal
    folder: Path
    played: Played = field(default_factory=Played)
    _oracle: Oracle = field(default_factory=Oracle)
    _approved: set[tuple[str, str]] = field(default_factory=set)
    """The name of each approved request, with the digest of its plan."""
    _deletions: list[str] = field(default_factory=list)
    """The objects, other than hooks, that the approved plans delete."""

    def play(self, week: Week) -> None:
        self._install(week)
        random = Random(week.seed)
        for number, commit in enumerate(week.commits):
            self.played.story.append(f"Commit {number}: {commit}")
            if random.random() < 0.4:
                self._delete_requests(random)
            helm, runs = self._release(commit)
            faults = self._oracle.faults(helm, runs)
            if not self._approved:
                faults.append("The first run after Helm has proposed nothing.")
            if faults:
                logs = (f"{run.name}:\n{textwrap.indent(run.log, '  | ')}" for run in runs)
                self.played.faults.append("\n".join((f"## Commit {number}", *faults, *logs)))

    def _delete_requests(self, random: Random) -> None:
        """Delete finished requests, as the archive and the expiry of dry runs do."""
        for name, item in sorted(self.team.requests().items()):
            if item["status"].get("completedOn") and random.random() < 0.7:
                self.team.delete("ApprovalRequest", name)
                self._oracle.forget(item["metadata"]["labels"]["countersign.dev/release"])
        self.played.story.append("  Finished requests are deleted.")

    def _install(self, week: Week) -> None:
        self._write_values(week.commits[0])
        with ThreadPoolExecutor() as pool:
            teams = (self.team, self.twin)
            for done in pool.map(lambda team: self._helm(team, "install", "--wait"), teams):
                assert done.returncode == 0, done.stderr
        _await_autoscaler(self.team)
        if week.has_records:
            manifest = self._helm(self.team, "template", "--no-hooks").stdout
            command = ("apply", "set-last-applied", "--create-annotation", "-f", "-")
            self.team.kubectl(*command, input=manifest)

    def _release(self, commit: Commit) -> tuple[Release, list[Release]]:
        self._write_values(commit)
        if EXPIRY in commit.changes:
            self._delete(self.team, "Job")
            eventually(lambda: not self.team.every("Job"), what="the Jobs to be gone")
        rendered = self._helm(self.team, "template", "--is-upgrade")
        assert rendered.returncode == 0, rendered.stderr
        objects = [body for body in yaml.load_all(rendered.stdout, yaml.CSafeLoader) if body]
        runs: list[Release] = []
        with ThreadPoolExecutor() as pool:
            upgrade = pool.submit(self._upgrade, commit, objects)
            for release, text in _files(commit, rendered.stdout).items():
                runs.append(self._run(commit, release, text))
                if runs[-1].status:
                    break
            return upgrade.result(), runs

    # --- Helm -------------------------------------------------------------------------------------

    def _upgrade(self, commit: Commit, objects: list[JsonObject]) -> Release:
        start = self.journal.history(self.twin).end
        # Without force, Helm 4 cannot take back the replicas from an autoscaler.
        timeout = [f"--timeout={_STUCK_AFTER}"] * commit.is_stuck
        done = self._helm(self.twin, "upgrade", "--wait", "--force-conflicts", *timeout)
        # Any other result, such as a timeout, would make Helm no oracle.
        assert bool(done.returncode) == bool(commit.broken_hooks), f"Helm: {done.stderr}"
        if done.returncode == 0:
            self._delete_orphans(set(map(name_of, objects)))
        _await_autoscaler(self.twin)
        return Release(objects, done.returncode, start, self.journal.history(self.twin))

    def _delete_orphans(self, rendered: set[str]) -> None:
        """Helm forgets an object that only a failed upgrade had. The pipeline must not."""
        history = self.journal.history(self.twin)
        for name in history.objects(*ORDINARY).keys() - rendered - {"Service/kept"}:
            self.twin.delete(*name.split("/"))
            self.played.story.append(f"  Helm has forgotten {name}.")

    def _helm(self, team: Team, verb: str, *options: str) -> subprocess.CompletedProcess[str]:
        release = ("web", _CHART, "-n", team.namespace, "-f", str(self.folder / "values.yaml"))
        return Helm(self.folder, team.cluster.env).run(verb, *release, *options, check=False)

    def _write_values(self, commit: Commit) -> None:
        (self.folder / "values.yaml").write_text(yaml.safe_dump(commit.values))

    # --- The pipeline -----------------------------------------------------------------------------

    def _run(self, commit: Commit, release: str, text: str) -> Release:
        file = Path(f"files-{commit.folder}", f"{release}.yaml")
        (self.folder / file.parent).mkdir(exist_ok=True)
        (self.folder / file).write_text(text)
        start, approved = self.journal.history(self.team).end, len(self._approved)
        self._deletions.clear()
        command = [
            str(file) if word == "release/" else word for word in guide_command("1h", release)
        ]
        if commit.values["autoscaling"]:  # It gets no metrics here, so its health stays unknown.
            command[command.index("healthy")] = "end"
        if commit.values["autoscaling"] or commit.is_stuck:
            command.append(f"--verify-timeout={_STUCK_AFTER}")
        with self._started(command) as process:
            while process.poll() is None:
                eventually(
                    lambda: self._approve() or process.poll() is not None,
                    what=f"the run of {file} to propose or to end",
                )
        status, plans = process.returncode, len(self._approved) - approved
        outcome = f"{'failed' if status else 'passed'} with {plans} approved plans"
        self.played.outcomes.append(outcome)
        self.played.story.append(f"  {release} has {outcome}.")
        objects = [body for body in yaml.load_all(text, yaml.CSafeLoader) if body]
        _await_autoscaler(self.team)
        facts = release, self.log, PRE not in commit.failures, frozenset(self._deletions)
        return Release(objects, status, start, self.journal.history(self.team), *facts)

    @contextmanager
    def _started(self, command: list[str]) -> Iterator[subprocess.Popen[bytes]]:
        with (
            (self.folder / "log").open("w") as log,
            subprocess.Popen(
                [*command, "--context=agent", "-n", self.team.namespace],
                cwd=self.folder,
                env=People(self.team).env,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
            ) as process,
        ):
            try:
                yield process
            finally:
                process.kill()

    @property
    def log(self) -> str:
        """The output of the last run."""
        file = self.folder / "log"
        return file.read_text() if file.exists() else ""

    def _approve(self) -> bool:
        """Approve each new plan. Returns whether there was one."""
        path, fields = place("ApprovalRequest", self.team.namespace), "status.completedOn="
        items = self.team.by("admin").ask("GET", path, fieldSelector=fields).accepted()["items"]
        count = len(self._approved)
        for item in filter(_awaits_approvers, items):
            name, plan = item["metadata"]["name"], item["status"]["plan"]
            if (name, plan["digest"]) not in self._approved:
                self._approved.add((name, plan["digest"]))
                self._deletions += _deleted_by(plan)
                self.team.approve(name)
        return len(self._approved) > count

    # --- The end ----------------------------------------------------------------------------------

    def clean_up(self) -> None:
        for team in (self.team, self.twin):
            team.clean_up()
            self._delete(team, AUTOSCALER, *WORKLOADS, "Job", "CronJob")

    def _delete(self, team: Team, *kinds: str) -> None:
        for kind in kinds:
            options = {"propagationPolicy": "Background"}
            team.by("admin").ask("DELETE", place(kind, team.namespace), options).accepted()


def _deleted_by(plan: JsonObject) -> list[str]:
    deletions = (step for step in plan["steps"] if step["operation"]["type"] == "DeleteResource")
    targets = (step["target"] for step in deletions if "hook" not in step)
    return [f"{target['kind']}/{target['name']}" for target in targets]


def _await_autoscaler(team: Team) -> None:
    for autoscaler in team.every(AUTOSCALER):
        kind, name = map(autoscaler["spec"]["scaleTargetRef"].get, ("kind", "name"))

        def is_scaled(kind: str = kind, name: str = name) -> bool:
            live = team.find(kind, name)
            return not live or (live["spec"]["replicas"] == 2 and is_rolled_out(live))

        eventually(is_scaled, what=f"the autoscaler of {team.namespace}")


def _awaits_approvers(item: JsonObject) -> bool:
    status = item.get("status", {})
    is_planned = condition(status, "Planned").get("status") == "True"
    lacks_approvals = condition(status, "Approved").get("reason") == "SignaturesMissing"
    return status.get("phase") == "Pending" and is_planned and lacks_approvals


def _files(commit: Commit, rendered: str) -> dict[str, str]:
    """Return the text of each of a commit's files, by its release."""
    if len(commit.releases) == 1:
        return {commit.releases[0]: rendered}
    hooks = commit.values["hooks"]
    later = {*commit.in_second, *(name for name, hook in hooks.items() if hook["phases"] == POST)}
    objects = [body for body in yaml.load_all(rendered, yaml.CSafeLoader) if body]
    first = [body for body in objects if body["metadata"]["name"] not in later]
    second = [body for body in objects if body["metadata"]["name"] in later]
    return dict(zip(commit.releases, map(yaml.safe_dump_all, (first, second)), strict=True))


def play(cluster: Cluster, journal: Journal, parent: Path, week: Week) -> Played:
    (folder := parent / str(week.seed)).mkdir()
    player = Player(Team.new(cluster, "all"), Team.new(cluster, None), journal, folder)
    try:
        player.play(week)
    except (AssertionError, CommandError, RejectedError) as error:
        player.played.faults.append(f"The week did not finish: {error}\n{player.log}")
    finally:
        player.clean_up()
    return player.played
