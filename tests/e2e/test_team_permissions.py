"""Users who have roles only in a team's namespace find its requests, and nothing of other teams."""

import csv
import io
import json
import re
import subprocess
import sys
import uuid
from collections.abc import AsyncIterator, Iterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, replace

import pytest

from countersign.cli.plugin.exits import Exit
from countersign.client.api import connect
from countersign.client.namespaces import GRANT_INDEX
from countersign.client.records.audit import cluster_name
from countersign.runtime.namespace_index import NamespaceIndex
from countersign.schema.resources import DEFAULT_NAMESPACE, INDEX_KEY, INDEX_NAME
from countersign.server.filters import Filter
from countersign.server.history import history, spreadsheet
from countersign.server.inbox import inbox
from countersign.server.incidents import incidents
from countersign.server.pages import User
from countersign.server.request_page import request
from countersign.server.rules import rules
from devcluster import Cluster, OperatorProcess
from tests.support.cluster.caller import Caller, place
from tests.support.cluster.holds import held, scale, sync
from tests.support.cluster.plugin import People, Said
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.linked_incidents import report

RESTART = "kubectl rollout restart deployment/web"


@dataclass(frozen=True)
class Teams:
    """Three teams, each with a request named fix. ``group`` approves in the first two."""

    shop: Team
    search: Team
    other: Team
    group: str

    @property
    def keys(self) -> set[str]:
        return {f"{team.namespace}/fix" for team in (self.shop, self.search)}

    @property
    def names(self) -> str:
        return ", ".join(sorted((self.shop.namespace, self.search.namespace)))

    def plugin(self, *arguments: str) -> Said:
        identity = ("--as=lead", f"--as-group={self.group}")
        return People(self.shop).plain(*arguments, *identity)

    @asynccontextmanager
    async def user(self, *groups: str) -> AsyncIterator[User]:
        config = str(self.shop.cluster.kubeconfig)
        async with connect(config, user="lead", groups=(self.group, *groups)) as client:
            yield User(client, await client.who())


def indexed(cluster: Cluster, namespace: str = DEFAULT_NAMESPACE) -> set[str]:
    index = Caller(cluster).find("ConfigMap", namespace, INDEX_NAME)
    return set(index["data"][INDEX_KEY].split()) if index else set()


@pytest.fixture(scope="module")
def teams(cluster: Cluster, operator: OperatorProcess) -> Iterator[Teams]:
    shop, search, other = every = [Team.new(cluster) for _ in range(3)]
    group = f"leads-{uuid.uuid4().hex[:8]}"
    for team, risk in ((shop, "high"), (search, "medium")):
        said = People(team).run("admin", "setup", f"--approvers={group}", f"--up-to={risk}")
        assert said.status == Exit.DONE, said.err
    for team in every:
        team.deploy(replicas=1)
        team.settled()
        team.propose("fix", action=RESTART, incident="inc-1")
        team.planned("fix")
    names = {team.namespace for team in every}
    eventually(lambda: names <= indexed(cluster), what="the namespaces to be published")
    yield Teams(shop, search, other, group)
    for team in every:
        team.clean_up()


def rows(page: str) -> list[str]:
    return re.findall('<li><a id="(.*?)"', page)


@pytest.mark.parametrize("options", [["-A"], ["--to-sign", "-A"], ["--to-sign"]], ids=" ".join)
def test_list_covers_the_namespaces_that_the_user_can_read(teams: Teams, options: list[str]):
    said = teams.plugin("list", *options, "-o", "json")
    assert said.status == Exit.DONE, said.err
    listed = (item["metadata"] for item in said.json["items"])
    assert {f"{each['namespace']}/{each['name']}" for each in listed} == teams.keys
    assert said.err == f"Showing only the namespaces that you can read: {teams.names}.\n"


@pytest.mark.parametrize("command", ["list --to-sign", "list", "history", "holds"])
def test_a_list_fails_where_the_user_can_read_nothing(teams: Teams, command: str):
    named = teams.plugin(*command.split(), "-n", teams.other.namespace)
    assert (named.status, named.out) == (Exit.REFUSED, "")
    nowhere = People(teams.shop).plain(*command.split(), "-A", "--as=stranger")
    assert (nowhere.status, nowhere.out) == (Exit.REFUSED, "")
    assert "No namespace was found" in nowhere.err


def test_list_watches_each_namespace(teams: Teams):
    command = [sys.executable, "-m", "countersign.cli.plugin", "list", "-A", "-w", "-o", "name"]
    command += ["--as=lead", f"--as-group={teams.group}"]
    env = teams.shop.cluster.env
    with subprocess.Popen(command, env=env, stdout=subprocess.PIPE, text=True) as process:
        try:
            assert process.stdout is not None
            assert ["fix" in process.stdout.readline() for _ in teams.keys] == [True, True]
            for team in (teams.shop, teams.search):
                team.propose(f"in-{team.namespace}", action=RESTART, dryRun=True)
                assert any(f"in-{team.namespace}" in line for line in process.stdout)
        finally:
            process.terminate()
    for team in (teams.shop, teams.search):
        team.delete("ApprovalRequest", f"in-{team.namespace}")


async def test_every_page_shows_the_namespaces_that_the_user_can_read(teams: Teams):
    async with teams.user() as user:
        for page in (await inbox(user), await history(user, Filter())):
            assert set(rows(page)) == teams.keys
            assert f"the namespaces that you can read: {teams.names}." in page
            assert teams.other.namespace not in page
        assert "Approve" in await request(user, f"{teams.shop.namespace}/fix")
        assert "You cannot read policies" in await rules(user)
        assert len((await spreadsheet(user, Filter(outcome="denied"))).text.splitlines()) == 1


@pytest.mark.parametrize("groups", [(), ("auditors",)], ids=["team", "cluster-wide viewer"])
async def test_the_inbox_has_the_requests_of_each_team(teams: Teams, groups: tuple[str, ...]):
    cluster = teams.shop.cluster
    if groups:
        role = ("--clusterrole=countersign-viewer", "--group=auditors")
        cluster.kubectl("create", "clusterrolebinding", teams.group, *role)
        auditor = Caller(cluster).acting_as("lead", *groups)
        eventually(lambda: auditor.may("list", "approvalrequests"), what="the binding to apply")
    async with teams.user(*groups) as user:
        page = await inbox(user)
    Caller(cluster).delete("ClusterRoleBinding", "", teams.group)
    assert set(rows(page)) == teams.keys


async def test_the_lists_name_the_command_that_grants_the_index_only_to_users_without_it(
    teams: Teams,
):
    async def pages(user: User) -> list[bool]:
        shown = (await inbox(user), await history(user, Filter()), await incidents(user))
        return ["--role=countersign-namespace-reader" in page for page in shown]

    async with teams.user() as user:
        assert await pages(user) == [False] * 3
    async with replace(teams, group="strangers").user() as user:
        assert await pages(user) == [True] * 3


async def test_an_approver_sees_the_incidents_of_the_team(teams: Teams):
    for team in (teams.search, teams.other):
        report(team, "inc-1")
    async with teams.user() as user:
        waiting, opened = await inbox(user), await incidents(user)
    assert rows(waiting) == [f"{team.namespace}/fix" for team in (teams.search, teams.shop)]
    assert waiting.count(">inc-1<") == 1, "shop has no such incident"
    assert rows(opened) == [f"{teams.search.namespace}/fix"]
    assert teams.other.namespace not in opened


def test_a_team_can_read_the_names_of_other_teams_and_nothing_else(teams: Teams):
    lead = Caller(teams.shop.cluster).acting_as("lead", teams.group)
    index = lead.get("ConfigMap", DEFAULT_NAMESPACE, INDEX_NAME)
    assert teams.other.namespace in index["data"][INDEX_KEY].split()
    for method, path in (
        ("GET", place("ConfigMap", DEFAULT_NAMESPACE)),
        ("GET", place("ConfigMap", DEFAULT_NAMESPACE, "kube-root-ca.crt")),
        ("PUT", place("ConfigMap", DEFAULT_NAMESPACE, INDEX_NAME)),
        ("DELETE", place("ConfigMap", DEFAULT_NAMESPACE, INDEX_NAME)),
        ("GET", place("Namespace", "")),
        ("GET", place("ApprovalRequest", "")),
        ("GET", place("ApprovalRequest", teams.other.namespace, "fix")),
    ):
        lead.ask(method, path, index if method == "PUT" else None).refused("forbidden")


async def test_a_new_index_has_earlier_requests_and_drops_deleted_namespaces(teams: Teams):
    cluster, home = teams.shop.cluster, Team.new(teams.shop.cluster, None)
    async with connect(str(cluster.kubeconfig)) as client:
        index = NamespaceIndex(client.connection, home.namespace)
        await index.publish()
        first = indexed(cluster, home.namespace)
        assert teams.shop.namespace in first
        assert home.namespace not in first, "it has no requests"
        data = {INDEX_KEY: "\n".join([*first, "deleted"])}
        home.kubectl("patch", "configmap", INDEX_NAME, "-p", json.dumps({"data": data}))
        index.observe({"metadata": {"namespace": home.namespace}})
        await index.publish()
    assert indexed(cluster, home.namespace) == {*first, home.namespace}


@pytest.mark.extended
def test_history_and_holds_cover_the_namespaces_that_the_user_can_read(
    team: Team, teams: Teams
) -> None:
    group = f"auditors-{team.namespace}"
    readable = sorted((team.namespace, teams.search.namespace))
    team.cluster.kubectl(*GRANT_INDEX.replace("GROUP", group).split()[1:])
    for namespace in readable:
        role = ("--clusterrole=countersign-viewer", f"--group={group}")
        team.cluster.kubectl("create", "rolebinding", group, "-n", namespace, *role)
    sync(team)
    held(team, "more", scale(2))
    team.ended("more", recorded=False)
    eventually(lambda: team.namespace in indexed(team.cluster), what="the name to be published")

    def output(*arguments: str) -> str:
        said = People(team).plain(*arguments, "-A", "--as=auditor", f"--as-group={group}")
        assert said.status == Exit.DONE, said.err
        assert f"the namespaces that you can read: {', '.join(readable)}." in said.err
        return said.out

    [_, hold] = output("holds").splitlines()
    assert hold.split()[:3] == [team.namespace, "more", "Deployment/web"]
    assert team.namespace in output("history")
    [row] = csv.DictReader(io.StringIO(output("history", "-o", "csv")))
    assert row["Old values"] == f"Deployment {team.namespace}/web spec.replicas: 1"


async def test_the_index_follows_the_name_of_the_cluster(
    team: Team, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("COUNTERSIGN_NAMESPACE", team.namespace)
    async with connect(str(team.cluster.kubeconfig)) as client:
        for name in ("prod-eu", "prod-us", ""):
            await NamespaceIndex(client.connection, team.namespace, name).publish()
            assert await cluster_name(client) == name
