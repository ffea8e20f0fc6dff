"""Plays a week on a real API server, with the guide's command, and judges the end of each run."""

import json
import os
import signal
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from datetime import UTC, datetime, timedelta
from pathlib import Path

from devcluster import Cluster
from devcluster.errors import CommandError
from tests.support.cluster.caller import place, request_object
from tests.support.cluster.pipeline import guide_command, label_as_released
from tests.support.cluster.plugin import People
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.recommended_team import teams
from tests.support.cluster.team import TERMINAL, JsonObject, Team, condition
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map
from tests.support.services.shop_page import shop_page
from tests.twin.weeks.commits import Commit
from tests.twin.weeks.oracle import Oracle, kubectl_apply, name_of
from tests.twin.weeks.rules import Ending, fault_of, outcome_of
from tests.twin.weeks.warnings import Record, faults_of_warnings, why_it_needs_a_warning
from tests.twin.weeks.week import Colleague, LateApprovals, Queue, Run, Undo, Week

_LINK = "https://ci.example/runs/"
_MOVING = ("Approved", "Executing")
_TIMEOUT = "1m"
"""Kubernetes reports no missed deadline if a stuck rollout is only scaled up again."""


@dataclass
class Job:
    """A run as the CI system has started it."""

    number: int
    run: Run
    process: subprocess.Popen[bytes]
    log: Path
    ended_before: set[str]
    """The requests that had ended before it started."""
    is_over: bool = False


@dataclass
class Played:
    """What has happened in a week, and which rules that has broken."""

    story: list[str] = field(default_factory=list)
    outcomes: list[str] = field(default_factory=list)
    warnings: list[str] = field(default_factory=list)
    faults: list[str] = field(default_factory=list)


@dataclass
class Player:
    week: Week
    oracle: Oracle
    folder: Path
    played: Played = field(default_factory=Played)
    jobs: list[Job] = field(default_factory=list)
    _approvers: dict[Commit, str] = field(default_factory=dict)
    """What approvers do with the requests of each commit."""
    _open: dict[str, JsonObject] = field(default_factory=dict)
    _seen: set[tuple[str, str]] = field(default_factory=set)
    _mirrored: set[str] = field(default_factory=set)
    _unanswered: set[str] = field(default_factory=set)
    _untried: set[str] = field(default_factory=set)
    """The requests that have changed only workloads without pods, or ended with the page down."""

    @property
    def team(self) -> Team:
        return self.oracle.team

    def play(self) -> None:
        for team in (self.team, self.oracle.twin):
            kubectl_apply(team, self.week.installed.objects)
        label_as_released(self.team, *self.week.installed.release)
        self._until(lambda: not self.oracle.unmet_conditions(self.week.installed), "the first pods")
        for event in self.week.events:
            self.played.story.append(str(event))
            match event:
                case Run():
                    self._run(event)
                case Colleague(command):
                    self._act(command)
                case Undo():
                    self._undo()
                case Queue(is_in_order):
                    self._queue(is_in_order=is_in_order)
                case LateApprovals():
                    self._approvers = dict.fromkeys(self._approvers, "approves")
                    self._settle()
        self._until(lambda: all(job.is_over for job in self.jobs), "the last runs")
        self._settle()
        self._judge_warnings()

    # --- Events -----------------------------------------------------------------------------------

    def _run(self, run: Run) -> None:
        held = self._names_in(*_MOVING) if self.oracle.holds_pods else []
        self._approvers[run.commit] = run.approver
        job = self._start(run)

        def has_noticed() -> bool:
            is_named = any(name in job.log.read_text() for name in held)
            return job.is_over or not held or is_named or bool(self._requests_of(run.commit))

        self._until(has_noticed, "a run to meet the request that is under way")
        self.oracle.holds_pods = False
        self._until(lambda: set(held).isdisjoint(self._names_in(*_MOVING)), "that request to end")
        self.oracle.holds_pods = run.reached == "its pods"
        phases = {"its end": (), "a proposal": ("Pending", *_MOVING), "its pods": ("Executing",)}

        def has_reached() -> bool:
            own = self._requests_of(run.commit)
            return job.is_over or any(
                each["status"]["phase"] in phases[run.reached] for each in own
            )

        self._until(has_reached, f"a run to reach {run.reached}")
        if run.is_killed and not job.is_over:
            self.kill(job)
            self.played.outcomes.append("killed")

    def _start(self, run: Run) -> Job:
        number = len(self.jobs) + 1
        folder = self.folder / str(number)
        (folder / "release").mkdir(parents=True)
        for index, body in enumerate(run.commit.release):
            (folder / "release" / f"{index}.json").write_text(json.dumps(body))
        command = guide_command(expires="5s" if run.approver == "never answers" else "1h")
        for body in run.commit.jobs:
            (folder / "migrate.json").write_text(json.dumps(body))
            at = command.index("-f")
            command[at : at + 2] = ["kubectl apply -f migrate.json && kubectl apply -f release/"]
        command += ["--context=agent", "-n", self.team.namespace, f"--link=run={_LINK}{number}"]
        command.append(f"--verify-timeout={_TIMEOUT}")
        ended = {name for name, item in self.team.requests().items() if _has_ended(item)}
        with (folder / "log").open("w") as log:
            process = subprocess.Popen(
                command,
                cwd=folder,
                env=People(self.team).env,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )
        self.jobs.append(Job(number, run, process, folder / "log", ended))
        return self.jobs[-1]

    def kill(self, job: Job) -> None:
        if job.process.poll() is None:
            os.killpg(job.process.pid, signal.SIGKILL)
        job.process.wait()
        job.is_over = True

    def _act(self, command: str) -> None:
        self._settle()
        if self.week.settings == "recommended":
            name = f"colleague-{len(self.played.story)}"
            spec = {"action": f"kubectl {command}", "verify": {"timeout": _TIMEOUT}}
            self.team.propose(name, user="alice", **spec)
            self._until(lambda: _has_ended(self.team.request(name)), "a colleague's request")
            if self.team.request(name)["status"]["outcome"]["change"] != "Applied":
                return
        else:
            self.team.kubectl(*command.split())
        self.oracle.twin.kubectl(*command.split())
        self._await_rollouts()

    def _undo(self) -> None:
        self._settle()
        releases = [item for item in self._executed() if item["status"]["phase"] == "Succeeded"]
        if not releases:
            return
        name, undone = f"undo-{len(self.played.story)}", releases[-1]["metadata"]["name"]
        said = People(self.team).kubectl("alice", "undo", undone, f"--name={name}", "-o", "name")
        if said.status:
            self.played.story.append(f"  It cannot be undone: {said.err.strip()}")
            return
        self._until(lambda: _has_ended(self.team.request(name)), "the undo")
        for body in self.week.installed.release:
            self.oracle.copy_to_twin(*name_of(body))

    def _queue(self, *, is_in_order: bool) -> None:
        """The requests change a ConfigMap of their own, so the pipeline need not know of them."""
        self._settle()
        self.team.create(config_map("queue", release="1"))
        names = ["queue-2", "queue-3"]
        self._unanswered = set(names)
        for name in names:
            patch = json.dumps({"data": {"release": name}})
            action = f"kubectl patch configmap/queue -p '{patch}'"
            proposed = self.team.propose(name, user="alice", action=action, requiredSignatures=1)
            created = datetime.fromisoformat(proposed["metadata"]["creationTimestamp"])
            self.team.planned(name)
            # Requests of the same second have no order.
            self._until(
                lambda at=created: datetime.now(UTC) - at > timedelta(seconds=1), "a second"
            )
        for name in names if is_in_order else names[::-1]:
            self._unanswered.remove(name)
            self._until(lambda own=name: _has_ended(self.team.request(own)), "a queue")
        plans = [self.team.request(name)["status"]["plan"] for name in names]
        warnings = [plan.get("setback", {}).get("reason") for plan in plans]
        if warnings != [None if is_in_order else "Outdated", None]:
            self.played.faults.append(f"The queue has the warnings {warnings}.")

    def _settle(self) -> None:
        """Let everything end that waits for no approver, so that the twin can follow in order."""
        self.oracle.holds_pods = False

        def is_calm() -> bool:
            late = [commit for commit, approver in self._approvers.items() if approver == "is late"]
            waiting = {commit: self._requests_of(commit) for commit in late}
            pending = [item for own in waiting.values() for item in own if _awaits_approvers(item)]
            are_jobs_idle = all(job.is_over or waiting.get(job.run.commit) for job in self.jobs)
            return are_jobs_idle and len(pending) == len(self._open)

        self._until(is_calm, "the requests to end")
        self._mirror()

    def _await_rollouts(self) -> None:
        def is_over() -> bool:
            web = self.team.get("Deployment", "web")
            reason = condition(web["status"], "Progressing").get("reason")
            is_stuck = "nodeSelector" in web["spec"]["template"]["spec"]
            is_seen = web["status"]["observedGeneration"] == web["metadata"]["generation"]
            has_pods = web["status"].get("readyReplicas", 0) == web["spec"]["replicas"]
            return is_seen and (is_stuck or (has_pods and reason == "NewReplicaSetAvailable"))

        self._until(is_over, "a colleague's rollout")

    # --- What goes on meanwhile -------------------------------------------------------------------

    def _until(self, is_so: Callable[[], object], what: str) -> None:
        """Start pods, answer requests and judge the runs that end, until something is so."""

        def look() -> object:
            self.oracle.start_pods()
            for job in self.jobs:
                if not job.is_over and job.process.poll() is not None:
                    self._judge(job)
            path, fields = place("ApprovalRequest", self.team.namespace), "status.completedOn="
            items = self.team.by("admin").ask("GET", path, fieldSelector=fields).accepted()["items"]
            self._open = {item["metadata"]["name"]: item for item in items if not _has_ended(item)}
            for item in filter(_awaits_approvers, self._open.values()):
                self._answer(item)
            return is_so()

        eventually(look, what=what)

    def _answer(self, item: JsonObject) -> None:
        job, name, status = self._job_of(item), item["metadata"]["name"], item["status"]
        if job and (name, "") not in self._seen and not self._names_in(*_MOVING):
            self._seen.add((name, ""))
            self._check_that_it_is_needed(job, name)
        approver = self._approvers[job.run.commit] if job else "approves"
        decision = {"approves": "Approve", "denies": "Deny"}.get(approver)
        if name in self._unanswered:
            return
        if decision is None or (name, status["plan"]["digest"]) in self._seen:
            return
        self._seen.add((name, status["plan"]["digest"]))
        for user in ("carol", "erin")[: status["requiredSignatures"]]:
            entry = {"signer": user, "decision": decision, "plan": status["plan"]["digest"]}
            # It is rejected if a newer run has just canceled the request.
            body = request_object(name, signatures=[entry])
            self.team.by(user).apply(body, self.team.namespace, manager=user)

    def _check_that_it_is_needed(self, job: Job, name: str) -> None:
        self._mirror()
        commit, oracle = job.run.commit, self.oracle
        if oracle.has_pods_older_than_settings(commit):
            return  # The guide states it under "Restarts".
        if not (oracle.unmet_conditions(commit) or oracle.has_other_record(commit)):
            self._note_fault(job, f"It asks an approver for {name}, although nothing would change.")

    def _mirror(self) -> None:
        """Have kubectl apply in the twin what the requests of runs have left applied."""
        for item in self._executed():
            name, status = item["metadata"]["name"], item["status"]
            if name in self._mirrored or not _has_ended(item):
                continue
            self._mirrored.add(name)
            commit = self._job_of(item).run.commit
            changed = _changed_objects(status)
            is_whole = status["phase"] == "Succeeded"
            applied = _objects_in_place(status)
            if objects := [body for body in commit.objects if is_whole or name_of(body) in applied]:
                kubectl_apply(self.oracle.twin, objects)
            workloads = {name for kind, name in changed if kind == "Deployment"}
            stopped = self.oracle.stopped_workloads(commit)
            is_page_down = self.week.settings == "recommended" and "web" in stopped
            if is_page_down or (workloads and workloads <= stopped):
                self._untried.add(name)

    def _judge(self, job: Job) -> None:
        job.is_over = True
        self._mirror()
        commit, log = job.run.commit, job.log.read_text()
        unmet = self.oracle.unmet_conditions(commit)
        stopped = self.oracle.stopped_workloads(commit)
        # Read last, so that it has each request that may have changed what the oracle has seen.
        requests = {n: r for n, r in self.team.requests().items() if n not in job.ended_before}
        others = {n: r for n, r in requests.items() if self._is_for_other_commit(r, commit)}
        later = [r for r in others.values() if self._job_of(r).number > job.number]
        earlier = [n for n, r in others.items() if r not in later and not _has_ended(r)]
        own = (r for n, r in requests.items() if n not in others and self._job_of(r))
        ending = Ending(
            status=job.process.returncode,
            unmet=(*unmet, *(f"{name} of an earlier run is still open." for name in earlier)),
            is_bad=bool(commit.broken),
            phases={item["status"]["phase"] for item in own if "status" in item},
            has_newer_run=any(other.run.commit != commit for other in self.jobs[job.number :]),
            is_overtaken=any("approvedAt" in item.get("status", {}) for item in later),
            has_old_pods=self.oracle.has_pods_older_than_settings(commit),
            has_other_record=not unmet and self.oracle.has_other_record(commit),
            has_no_pods=stopped == set(commit.workloads),
            is_page_down=self.week.settings == "recommended" and "web" in stopped,
            names_untried_request=any(name in log.splitlines()[-1] for name in self._untried),
        )
        self.played.outcomes.append(outcome_of(ending))
        self.played.story.append(f"  Run {job.number} has ended: {outcome_of(ending)}.")
        if fault := fault_of(ending):
            self._note_fault(job, fault)

    def _judge_warnings(self) -> None:
        records = [
            Record(item, job.run.commit if (job := self._job_of(item)) else None)
            for item in self.team.requests().values()
            if "plan" in item.get("status", {}) and not item["spec"].get("dryRun")
        ]
        self.played.faults += faults_of_warnings(records)
        for record in records:
            is_due = why_it_needs_a_warning(record, [o for o in records if o is not record])
            kind = "had to be warned" if is_due else "was warned" if record.warning else "had none"
            self.played.warnings.append(kind)

    def _note_fault(self, job: Job, fault: str) -> None:
        log = "".join(f"  | {line}\n" for line in job.log.read_text().splitlines())
        self.played.faults.append(f"Run {job.number}: {fault}\n{log}")

    # --- Requests ---------------------------------------------------------------------------------

    def _job_of(self, item: JsonObject) -> Job | None:
        """Return the run that has proposed a request. An undo has its link too."""
        spec = item["spec"]
        if spec["requestedBy"] != "agent":
            return None
        return self.jobs[int(spec["links"][0]["url"].removeprefix(_LINK)) - 1]

    def _is_for_other_commit(self, item: JsonObject, commit: Commit) -> bool:
        job = self._job_of(item)
        return job is not None and job.run.commit != commit and not item["spec"].get("dryRun")

    def _requests_of(self, commit: Commit) -> list[JsonObject]:
        """Return the open requests for a commit that have a plan."""
        planned = (item for item in self._open.values() if "plan" in item.get("status", {}))
        return [
            item for item in planned if (job := self._job_of(item)) and job.run.commit == commit
        ]

    def _names_in(self, *phases: str) -> list[str]:
        return [
            n for n, item in self._open.items() if item.get("status", {}).get("phase") in phases
        ]

    def _executed(self) -> list[JsonObject]:
        """Return the approved requests of runs, in the order of their approvals."""
        approved = (r for r in self.team.requests().values() if "approvedAt" in r.get("status", {}))
        return sorted(filter(self._job_of, approved), key=lambda r: r["status"]["approvedAt"])


def _has_ended(item: JsonObject) -> bool:
    return item.get("status", {}).get("phase") in TERMINAL


def _awaits_approvers(item: JsonObject) -> bool:
    status = item.get("status", {})
    is_planned = condition(status, "Planned").get("status") == "True"
    is_decided = condition(status, "Approved").get("reason") == "SignaturesMissing"
    return status.get("phase") == "Pending" and is_planned and is_decided


def _changed_objects(status: JsonObject) -> set[tuple[str, str]]:
    return {
        (s["target"]["kind"], s["target"]["name"])
        for s in status["plan"]["steps"]
        if s.get("changes")
    }


def _objects_in_place(status: JsonObject) -> set[tuple[str, str]]:
    """Return the objects that a request has written, and that its rollback has not restored."""
    progress, steps = status["progress"], status["plan"]["steps"]
    written = {entry["step"] for entry in progress.get("steps", ()) if entry.get("changed")}
    written -= {entry["step"] for entry in progress.get("rollback", ()) if entry.get("changed")}
    applies = (steps[at] for at in written if steps[at]["operation"]["type"] == "Apply")
    return {(step["target"]["kind"], step["target"]["name"]) for step in applies}


@contextmanager
def _namespaces(cluster: Cluster, settings: str) -> Iterator[Oracle]:
    oracle = Oracle(Team.new(cluster, "all"), Team.new(cluster, None))
    with shop_page(lambda: 200 if oracle.is_page_up else 503) as page:
        if settings == "recommended":
            apply_policy(oracle.team, **teams(page.url)["billing"]["policy"], observeFor="1s")
        elif settings == "autoApprove":
            apply_policy(oracle.team, autoApprove={"riskAtMost": "high"})
        try:
            yield oracle
        finally:
            delete_policies(oracle.team)
            for team in (oracle.team, oracle.twin):
                team.clean_up()
                for kind in ("Deployment", "Job"):
                    team.by("admin").ask("DELETE", place(kind, team.namespace)).accepted()


def play(cluster: Cluster, folder: Path, week: Week) -> Played:
    with _namespaces(cluster, week.settings) as oracle:
        player = Player(week, oracle, folder / str(week.seed))
        try:
            player.play()
        except (AssertionError, CommandError) as error:
            logs = [job.log.read_text() for job in player.jobs if not job.is_over]
            player.played.faults.append("\n".join((f"The week did not finish: {error}", *logs)))
        finally:
            for job in player.jobs:
                player.kill(job)
    return player.played
