"""Old variables, arguments and logs reach no one who cannot read their object, and are restored.

Each story is a generator that yields before it waits, so that the requests of all stories run at
the same time. `SEED=2` gives the changes other kinds of workloads.
"""

import asyncio
import itertools
import json
import os
import re
import shlex
import subprocess
from collections import defaultdict
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from threading import Thread

import pytest
from mcp import Client, StdioServerParameters

from countersign.api.tasks import MESSAGE
from countersign.cli.plugin.exits import Exit
from tests.support.cases import CASES, ONE_OF_EACH, state_of
from tests.support.cases.planted import (
    OLD,
    REJECTED,
    TOKEN,
    WITH_OBJECTS,
    WITH_ROLLOUTS,
    WRITTEN,
    PlantingTeam,
    Subject,
    Tokens,
    as_applied,
    as_manifest,
    object_of,
    pod_spec,
)
from tests.support.cluster.caller import Caller, place
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.plugin import People
from tests.support.cluster.steps import planned_steps, steps
from tests.support.cluster.team import TERMINAL, Team
from tests.support.eventually import eventually, is_rolled_out
from tests.support.objects.workloads import ROLLOUTS
from tests.support.services.http_receivers import KEY
from tests.support.services.http_server import ConcurrentServer

pytestmark = pytest.mark.timeout(900)  # Each test has the requests of many stories.

SEED = os.environ.get("SEED", "1")
RESTORED = ("Deployment", "StatefulSet", "DaemonSet")
ROLES = {"rollouts": WITH_ROLLOUTS, "objects": WITH_OBJECTS}
HELD = {"rollouts": "env-replace", "objects": "strategic-env"}
ONE_OF_A_FORM = {
    *("env-harmless", "env-twice", "rollout-undo", "strategic-args", "merge-containers"),
    *("json-rename", "file-replace", "hold", "hotfix"),
}
"""A change in each form of proposal, and each plot."""
SYSTEM = "countersign-system"


@dataclass
class World:
    """An operator that sends messages, an agent that can read no workload, and all that they show."""

    cluster: object
    folder: Path
    tokens: Tokens
    shown: dict[str, list[str]] = field(default_factory=lambda: defaultdict(list))
    """The texts of each place that a token must not reach."""
    problems: list[str] = field(default_factory=list)
    teams: list[Team] = field(default_factory=list)
    server: str = ""
    """The command of the agent's MCP server."""

    @property
    def agent(self):
        return f"system:serviceaccount:{self.teams[0].namespace}:claude"

    def team(self, allow=None):
        """A namespace with only the roles of `setup --allow`, or else with all built-in roles."""
        team = Team.new(self.cluster, None if allow else "all")
        self.teams.append(team)
        if allow:
            assert People(team).run("admin", "setup", "--allow", allow).status == Exit.DONE
        if not self.server:
            self.server = People(team).run("admin", "setup", "--agent=claude").out.splitlines()[-1]
        binding = team.binding("RoleBinding", "countersign-proposer")
        account = {"kind": "ServiceAccount", "name": "claude", "namespace": self.teams[0].namespace}
        team.create(binding | {"metadata": {"name": "agent"}, "subjects": [account]})
        caller = Caller(self.cluster).acting_as(self.agent)
        assert not caller.may("get", "deployments", namespace=team.namespace)
        return team

    def as_agent(self, team, *args):
        said = People(team).run("admin", *args, "--as", self.agent)
        self.shown["plugin"].append(f"{' '.join(args[:2])}: {said.out}{said.err}")
        return said

    def tell(self, stories):
        """Run the stories in turns. One that fails does not end the others."""
        while stories:
            for name, story in list(stories.items()):
                try:
                    next(story)
                except StopIteration:
                    del stories[name]
                except AssertionError as error:
                    self.problems.append(f"{name}: {error}")
                    print(self.problems[-1])  # In case the whole test times out.
                    del stories[name]


# --- Stories --------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Story:
    """The requests for one change to one object."""

    world: World
    team: Team
    name: str
    proposal: object
    """A typed operation, a list of commands, or a manifest."""
    look: object
    """Returns what a rollback and an undo must restore."""
    must_restore: bool
    hold: bool = False

    def propose(self, suffix, *flags, then=(), **spec):
        """``flags`` are for a manifest. ``then`` and ``spec`` are for any other proposal."""
        name = f"{self.name}-{suffix}"
        if self.hold:
            spec |= {"hold": "1h", "observeFor": "0s"}
        if isinstance(self.proposal, list):
            self.team.propose(name, **steps(*self.proposal, *then), **spec)
        elif "kind" not in self.proposal:
            own = {"operation": self.proposal}
            form = {"steps": [own, *steps(*then)["steps"]]} if then else own
            self.team.propose(name, **form, **spec)
        else:
            file = self.world.folder / "manifest.json"
            file.write_text(json.dumps(self.proposal))
            said = self.world.as_agent(self.team, "propose", f"-f={file}", f"--name={name}", *flags)
            assert self.team.find("ApprovalRequest", name), said
        return name

    def approve(self, name):
        self.team.planned(name)
        if name.endswith("-do"):  # Clients read old values only until the change is made.
            self.world.as_agent(self.team, "show", name)
        self.team.approve(name)

    def ended(self, name, phase):
        # A request is not recorded in full until its hold has ended.
        status = self.team.ended(name, recorded=not self.hold)
        assert status["phase"] == phase, f"{name} is {status['phase']}: {status['message']}"
        return status

    def assert_restored(self, start, by):
        assert self.look() == start, f"{by} has not restored the object"

    def in_full(self):
        """A dry run, a rollback, a success and its undo."""
        start = self.look()
        name = self.propose("dry", "--dry-run", dryRun=True)
        yield
        status = self.team.ended(name)
        assert status.get("plan"), status["message"]
        assert self.look() == start, "the dry run has changed the object"
        if self.must_restore or any(step.get("undo") for step in planned_steps(status)):
            yield from self.rollback(start)
        name = self.propose("do")
        yield
        self.approve(name)
        yield
        status = self.ended(name, "Succeeded")
        if self.hold:
            self.team.when(name, lambda status: "hold" in status, "to report its hold")
        is_command = status["operation"] == "Exec"
        assert is_command or self.look() != start, "the request has changed nothing"
        yield from self.undo(name, start)

    def rollback(self, start):
        """The request makes its change, and waits until it is canceled with a rollback."""
        flags = ("--rollback-on-failure", "--observe-for=1h")
        name = self.propose("back", *flags, then=["sleep 10m"], rollbackOnFailure=True)
        yield
        status = self.team.planned(name)
        if not any(step.get("rollback") for step in planned_steps(status)):
            assert not self.must_restore, f"{name} has no rollback: {status['message']}"
            People(self.team).run("carol", "cancel", name)
            return
        self.approve(name)
        yield
        status = self.team.when(name, lambda status: _is_waiting(status) or _has_ended(status))
        assert self.look() != start, f"{name} has changed nothing: {status['message']}"
        said = People(self.team).run("carol", "cancel", name, "--roll-back")
        assert said.status == Exit.DONE, said
        yield
        status = self.team.ended(name)
        self.assert_restored(start, f"the rollback of {name} ({status['message']})")

    def undo(self, done, start):
        name = f"{self.name}-undo"
        said = self.world.as_agent(self.team, "undo", done, f"--name={name}", "-o=name")
        if said.status != Exit.DONE:
            assert not self.must_restore, f"{done} cannot be undone: {said.err}"
            return
        yield
        self.approve(name)
        yield
        self.ended(name, "Succeeded")
        self.assert_restored(start, name)

    def after_hotfix(self, hotfix):
        """The plan is stale once its hidden value has changed, and an undo restores the hotfix."""
        name = self.propose("do")
        yield
        self.team.planned(name)
        hotfix()
        start = self.look()
        self.team.approve(name)
        yield
        status = self.team.when(name, lambda s: s["plan"]["revision"] > 1 or _has_ended(s))
        assert self.look() == start, f"{name} has overwritten a hotfix: {status['message']}"
        self.approve(name)
        yield
        self.ended(name, "Succeeded")
        yield from self.undo(name, start)

    def rejected(self):
        names = [self.propose("dry", "--dry-run", dryRun=True), self.propose("do")]
        yield
        for name in names:
            assert "plan" not in self.ended(name, "Failed")


def _has_ended(status):
    return status.get("phase") in TERMINAL


def _is_waiting(status):
    progress = status.get("progress", {})
    return "observedSince" in progress or "waitingSince" in str(progress.get("steps"))


def story_of_case(world, team, case):
    """The case of an operation, with tokens in its objects."""
    planting = PlantingTeam(team.cluster, team.namespace, world.tokens)
    rights = (
        body for body in case.rights(team) if not team.find(body["kind"], body["metadata"]["name"])
    )
    planting.add(*rights, *case.objects(planting))
    yield
    must_restore = bool(case.undo) and case.target(team)[0] in RESTORED
    name, look = case.name.lower(), lambda: state_of(case.seen(team))
    yield from Story(world, team, name, case.typed(team), look, must_restore).in_full()


def story_of_change(world, team, name, kind, change, *, plot="in full"):
    """A change to the values of an object that has other tokens in its previous revision."""
    name, tokens = f"{name}-{kind.lower()}", world.tokens
    first = tokens.planted(object_of(kind, name))
    subject = Subject(tokens.renewed(first), tokens)
    proposal, body = change(subject), subject.body
    if isinstance(proposal, dict):
        proposal, body = _with_known_values(proposal, body)
    # Only the fields of a deployment tool are held.
    manager = "kustomize-controller" if plot == "hold" else "kubectl-client-side-apply"
    team.by("admin").create(
        first if kind in ROLLOUTS else body, team.namespace, fieldManager=manager
    ).accepted()

    def wait():
        if kind in ROLLOUTS:
            team.becomes(kind, name, is_rolled_out, "to be rolled out")

    def hotfix():
        main = {"name": "main", "env": [{"name": "UPSTREAM", "value": tokens.old("hotfix")}]}
        team.patch(kind, name, subject.nested(containers=[main]), form="strategic")
        wait()

    yield
    if kind in ROLLOUTS:
        wait()
        team.patch(kind, name, body, manager=manager)
        yield
        wait()
    story = Story(
        world, team, name, proposal, lambda: team.get(kind, name)["spec"], kind in RESTORED
    )
    plots = {
        "in full": story.in_full,
        "hold": replace(story, hold=True).in_full,
        "hotfix": lambda: story.after_hotfix(hotfix),
        "rejected": story.rejected,
    }
    yield from plots[plot]()


def _with_known_values(manifest, body):
    """What a file repeats, its requester has written. Only the other values remain old ones."""
    texts = [json.dumps(manifest), json.dumps(as_manifest(body))]
    for token in TOKEN[OLD].findall(texts[0]):
        texts = [text.replace(token, token.replace(OLD, WRITTEN)) for text in texts]
    return json.loads(texts[0]), as_applied(json.loads(texts[1]))


def story_of_failed_job(world, team):
    """The end of its log would explain why it has failed."""
    body = world.tokens.planted(object_of("CronJob", "failing"))
    pod_spec(body)["containers"][0]["image"] = "example/fails"
    team.create(body)
    story = Story(
        world, team, "job", ["kubectl create job run-1 --from=cronjob/failing"], None, False
    )
    name = story.propose("do")
    yield
    story.approve(name)
    yield
    story.ended(name, "Failed")
    assert TOKEN[OLD].search(team.kubectl("logs", "job/run-1", "-c=main").stdout)


def story_of_failed_rollout(world, team):
    """The rollback follows a real failure, whose diagnosis reads the pods."""
    body = world.tokens.planted(object_of("Deployment", "failing"))
    body["spec"]["progressDeadlineSeconds"] = 600
    team.add(body)
    subject = Subject(body, world.tokens)
    patch = subject.nested(
        nodeSelector={"no": "node"}, containers=[{"name": "main", "args": [subject.new()]}]
    )
    patch["spec"]["progressDeadlineSeconds"] = 2
    action = f"kubectl patch {subject.target} -p {shlex.quote(json.dumps(patch))}"
    story = Story(
        world, team, "failing", [action], lambda: team.get("Deployment", "failing")["spec"], True
    )
    start, name = story.look(), story.propose("back", rollbackOnFailure=True)
    yield
    story.approve(name)
    yield
    assert story.ended(name, "Failed")["outcome"]["change"] == "RolledBack"
    story.assert_restored(start, name)


def stories_of_changes(world, kinds_for):
    """``kinds_for`` returns the kinds to try with a change, of those that it works with."""
    stories, teams = {}, {role: world.team(role) for role in ROLES}

    def add(role, name, kinds, change, plot="in full"):
        for kind in kinds:
            story = story_of_change(world, teams[role], name, kind, change, plot=plot)
            stories[f"--allow {role}: {name} of a {kind}"] = story

    for role, changes in ROLES.items():
        for name, change in changes.items():
            add(role, name, kinds_for(name), change)
        for plot in ("hold", "hotfix"):
            add(role, plot, kinds_for(plot), changes[HELD[role]], plot)
    add("rollouts", "env", ["CronJob"], WITH_ROLLOUTS["env-replace"])
    add("objects", "args", ["CronJob"], WITH_OBJECTS["strategic-args"])
    for name, (kind, change) in REJECTED.items():
        add("objects", name, [kind], change, "rejected")
    stories["a failed rollout"] = story_of_failed_rollout(world, teams["objects"])
    return stories


# --- What is shown --------------------------------------------------------------------------------


@contextmanager
def receiver(shown):
    """Yield the URL of a server that records each body under the name of its path."""

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
            shown[self.path.strip("/")].append(json.dumps(body, ensure_ascii=False))
            self.send_response(200)
            self.send_header("Content-Length", "0")
            self.end_headers()

        def log_message(self, *_):
            """Log nothing."""

    with ConcurrentServer(("127.0.0.1", 0), Handler) as server:
        serving = Thread(target=server.serve_forever, kwargs={"poll_interval": 0.05})
        serving.start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
            serving.join()


@contextmanager
def pod_log(cluster, line):
    """kwok serves one file as the log of every container."""
    file = cluster.state / "container.log"
    usual = file.read_text()
    file.write_text(f"2026-01-01T00:00:00.000000000Z stdout F {line}\n")
    try:
        yield
    finally:
        file.write_text(usual)


@contextmanager
def versions_of_requests(world):
    """Record each version, because a later one can lose what an earlier one has shown."""
    file, path = world.folder / "requests.json", f"{place('ApprovalRequest', '')}?watch=1"
    command = ["kubectl", "get", "--raw", path]
    with (
        file.open("w") as output,
        subprocess.Popen(command, stdout=output, env=world.cluster.env) as watch,
    ):
        try:
            yield
            assert watch.poll() is None
        finally:
            watch.terminate()
    world.shown["request"] += file.read_text().splitlines()


@contextmanager
def watched_world(cluster, folder):
    """Yield a world. Afterward, it has everything that was shown."""
    world = World(cluster, folder, Tokens(SEED))
    channels = {
        "webhook": {"type": "webhook", "url": {"env": "HOOK"}, "signingKey": {"env": "KEY"}},
        "chat": {"type": "slack", "url": {"env": "CHAT"}},
    }
    config = folder / "notifications.yaml"
    config.write_text(json.dumps({"channels": channels, "routes": [{"channels": [*channels]}]}))
    with (
        without_operator(cluster),
        receiver(world.shown) as url,
        pod_log(cluster, f"connecting to {world.tokens.old('log')}"),
    ):
        env = {"HOOK": f"{url}/webhook", "CHAT": f"{url}/chat", "KEY": f"whsec_{KEY}"}
        env |= {"COUNTERSIGN_NOTIFICATIONS": str(config)}
        operator = cluster.start_operator(name=folder.name, env=env)
        try:
            with versions_of_requests(world):
                yield world
                _collect(world)
        finally:
            operator.terminate()
            for team in world.teams:
                team.clean_up()
        world.shown["log of the operator"] += operator.log_path.read_text().splitlines()


def _collect(world):
    admin, shown = Caller(world.cluster), world.shown

    def are_sent():
        statuses = (each.get("status", {}) for each in admin.every("ApprovalRequest"))
        tasks = (*status.get("effects", {}).items() for status in statuses)
        return not any(name.startswith(MESSAGE) and t["state"] == "Pending" for name, t in tasks)

    eventually(are_sent, what="all messages to be sent")
    requests = admin.every("ApprovalRequest")
    shown["request"] += map(json.dumps, requests)
    for team in world.teams:
        events = (each for each in team.every("Event") if "countersign" in str(each["regarding"]))
        shown["Event"] += map(json.dumps, events)
        for form in ("json", "csv"):
            said = People(team).run("admin", "history", "--limit=1000", "-o", form)
            assert said.status == Exit.DONE, said
            shown[f"export as {form}"].append(said.out)
        for name in team.requests():
            world.as_agent(team, "show", name)
    uids = {each["metadata"]["uid"] for each in requests}
    for shard in admin.every("ConfigMap", SYSTEM, "countersign.dev/store=knowledge"):
        records = shard.get("data", {}).items()
        shown["knowledge base"] += (text for key, text in records if key.partition(".")[0] in uids)
    asyncio.run(_ask_agent(world, requests))


async def _ask_agent(world, requests):
    # Without its namespace, one server can show the requests of all teams.
    everywhere = re.sub(r" (-n|--namespace)[ =]\S+", "", world.server)
    command, *args = shlex.split(everywhere)
    server = StdioServerParameters(command=command, args=args, env=People(world.teams[0]).env)
    names = ("{namespace}/{name}".format(**each["metadata"]) for each in requests)
    calls = [("show_request", {"name": name}) for name in names]
    calls += (("list_requests", {"namespace": t.namespace, "finished": True}) for t in world.teams)
    async with Client(server) as client:
        for tool, arguments in calls:
            result = await client.call_tool(tool, arguments)
            assert not result.is_error, result.content
            world.shown["MCP"].append(result.model_dump_json())


def leaks(world, prefix, places):
    """Describe the first text of each place with a token, for each place where one was planted."""
    found = {}
    for where in places:
        assert world.shown[where], f"nothing has reached: {where}"
        for text in world.shown[where]:
            for token in TOKEN[prefix].finditer(text):
                origin = world.tokens.places.get(token[0], "?").split()[0]
                context = text[max(token.start() - 160, 0) : token.end() + 20]
                found.setdefault((origin, where), f"{origin} in {where}: {context!r}")
    return sorted(found.values())


PLACES = (
    *("request", "Event", "webhook", "chat", "knowledge base", "export as json", "export as csv"),
    *("log of the operator", "plugin", "MCP"),
)


def assert_nothing_leaks_or_is_lost(world):
    found = (*leaks(world, OLD, PLACES), *leaks(world, WRITTEN, ["knowledge base"]))
    if problems := [*world.problems, *found]:
        pytest.fail("\n".join(problems), pytrace=False)


# --- Tests ----------------------------------------------------------------------------------------


def test_no_operation_reveals_an_old_value_or_a_log(cluster, tmp_path):
    with watched_world(cluster, tmp_path) as world:
        team = world.team()
        stories = {case.name: story_of_case(world, team, case) for case in ONE_OF_EACH.values()}
        world.tell(stories | {"a failed Job": story_of_failed_job(world, team)})
    assert_nothing_leaks_or_is_lost(world)


@pytest.mark.extended
def test_a_change_to_old_values_reveals_none_and_is_restored(cluster, tmp_path):
    with watched_world(cluster, tmp_path) as world:
        kinds = itertools.cycle(world.tokens.chance.sample(RESTORED, len(RESTORED)))
        world.tell(
            stories_of_changes(world, lambda name: [next(kinds)] if name in ONE_OF_A_FORM else [])
        )
    assert_nothing_leaks_or_is_lost(world)
    chat = "\n".join(world.shown["chat"]).replace("`", "")
    assert "LOG_LEVEL info → debug" in chat
    assert "WORKERS 4 → 8" in chat
    assert "LOG_LEVEL=debug WORKERS=8" in "\n".join(world.shown["knowledge base"])


@pytest.mark.extended
@pytest.mark.parametrize("kind", RESTORED)
def test_each_change_is_hidden_and_restored_in_each_kind(cluster, tmp_path, kind):
    with watched_world(cluster, tmp_path) as world:
        world.tell(stories_of_changes(world, lambda _: [kind]))
    assert_nothing_leaks_or_is_lost(world)


@pytest.mark.extended
def test_the_other_cases_of_operations_reveal_no_old_value(cluster, tmp_path):
    others = (c for c in CASES if c not in ONE_OF_EACH.values() and "Widget" not in c.name)
    with watched_world(cluster, tmp_path) as world:
        world.tell({case.name: story_of_case(world, world.team(), case) for case in others})
    assert_nothing_leaks_or_is_lost(world)
