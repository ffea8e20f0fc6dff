"""Two clusters with a request of the same name: a command acts in the cluster that it names.

The user's kubeconfig has the contexts ``eu``, which is the current one, and ``us``.
"""

import io
import re
import shlex
import socket
from collections.abc import Iterator
from contextlib import contextmanager, redirect_stderr, redirect_stdout
from dataclasses import dataclass
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from mcp import Client, StdioServerParameters

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.cluster.transport import kubectl_start
from devcluster import Cluster, Options, start
from tests.support.cluster.agents import Agent
from tests.support.cluster.caller import Caller
from tests.support.cluster.own_operators import publish_cluster_name, without_operator
from tests.support.cluster.plugin import People, Said, without_colours
from tests.support.cluster.roles import set_cluster_wide_roles
from tests.support.cluster.team import RBAC, Team
from tests.support.eventually import eventually
from tests.support.for_each import for_each

EU, US = "prod-eu", "prod us"
SHOP = "shop-in-two-clusters"
RESTART = "kubectl rollout restart deployment/web"
SHOW = ("show", "rel-42", "-n", SHOP)


@dataclass(frozen=True)
class Fleet:
    eu: Team
    us: Team
    kubeconfig: Path


@contextmanager
def named(cluster: Cluster, name: str) -> Iterator[Team]:
    """Run an operator with a name, and yield a team whose request rel-42 waits."""
    env = {"COUNTERSIGN_CLUSTER_NAME": name}
    operator = cluster.start_operator(name="named", env=env)
    team = Team.new(cluster, namespace=SHOP)
    team.deploy(replicas=0)
    team.propose("rel-42", action=RESTART)
    team.planned("rel-42")
    index = ("get", "cm/countersign-namespaces", "-n=countersign-system", "-o=jsonpath={.data}")
    eventually(lambda: SHOP in cluster.kubectl(*index, check=False).stdout, what="the index")
    yield team
    team.clean_up()
    assert operator.terminate() == 0


def write_kubeconfig(path: Path, eu: Cluster, us: Cluster, closed_port: int) -> None:
    contexts = {
        "eu": (eu, "alice"),
        "eu-carol": (eu, "carol"),
        "us": (us, "alice"),
        "us-admin": (us, "admin"),
        "down": (us, "alice"),
    }
    config = {"apiVersion": "v1", "kind": "Config", "current-context": "eu"}
    config |= {"clusters": [], "users": [], "contexts": []}
    for name, (cluster, user) in contexts.items():
        server = f"https://127.0.0.1:{closed_port}" if name == "down" else cluster.server
        place = {"server": server, "certificate-authority": str(cluster.ca_file)}
        config["clusters"].append({"name": name, "cluster": place})
        config["users"].append({"name": name, "user": {"token": cluster.token(user)}})
        config["contexts"].append({"name": name, "context": {"cluster": name, "user": name}})
    path.write_text(yaml.safe_dump(config))


@pytest.fixture(scope="module")
def clusters(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Fleet]:
    path = tmp_path_factory.mktemp("clusters") / "config"
    with without_operator(cluster), start(Options()) as second, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))  # It does not listen, and no one else can.
        set_cluster_wide_roles(second, granted=False)
        write_kubeconfig(path, cluster, second, closed.getsockname()[1])
        with named(cluster, EU) as eu, named(second, US) as us:
            yield Fleet(eu, us, path)


@pytest.fixture
def fleet(clusters: Fleet, monkeypatch: pytest.MonkeyPatch) -> Fleet:
    monkeypatch.setenv("KUBECONFIG", str(clusters.kubeconfig))
    # In this process, connect directly, which saves starting kubectl for each context.
    monkeypatch.setattr(kubectl_start, "shutil", SimpleNamespace(which=lambda _: None))
    return clusters


def run(*words: str, contexts: str = "eu,us") -> Said:
    out, err = io.StringIO(), io.StringIO()
    with redirect_stdout(out), redirect_stderr(err), pytest.MonkeyPatch.context() as patch:
        patch.setenv("COUNTERSIGN_CONTEXTS", contexts)
        status = invoke([*words])
    return Said(out.getvalue(), err.getvalue(), status)


def signers(team: Team, name: str = "rel-42") -> list[str]:
    return [each["signer"] for each in team.get("approval", name)["spec"].get("signatures", ())]


# --- A command that names its cluster -------------------------------------------------------------


def test_a_command_that_the_operator_suggests_approves_only_in_its_own_cluster(
    fleet: Fleet, monkeypatch: pytest.MonkeyPatch
) -> None:
    for team in (fleet.eu, fleet.us):
        team.propose("copied", action="kubectl scale deployment/web --replicas=1")
        team.planned("copied")
    by_hand = ("--subresource=status", "--type=merge", '-p={"status":{"phase":"Approved"}}')
    operator = "--as=system:serviceaccount:countersign-system:countersign-operator"
    fleet.us.kubectl("patch", "approval/copied", *by_hand, operator)

    def suggestion() -> str | None:
        timeline = fleet.us.get("approval", "copied")["status"]["timeline"]
        texts = (each.get("description", "") for each in timeline)
        return next((t.partition("run: ")[2] for t in texts if "status.phase" in t), None)

    command = eventually(suggestion, what="the operator's advice")
    assert command == f"kubectl countersign approve copied -n {SHOP} --cluster-name 'prod us'"

    people = People(fleet.eu, fleet.kubeconfig)
    monkeypatch.setattr(People, "env", people.env | {"COUNTERSIGN_CONTEXTS": "us"})
    said = people.at_terminal(*shlex.split(command)[2:], keys="y\n", width=80)

    text = without_colours(said.out)
    assert said.status == Exit.DONE, text
    assert "Cluster prod us: Approve this plan? [y/N]" in text
    assert f"wait copied -n {SHOP} --context us --cluster-name 'prod us'\n" in text
    assert (signers(fleet.eu, "copied"), signers(fleet.us, "copied")) == ([], ["alice"])
    assert run("cancel", "copied", "-n", SHOP).status == Exit.DONE
    for team in (fleet.eu, fleet.us):
        team.ended("copied", recorded=False)


@for_each(
    ("options", "contexts", "status", "says"),
    [
        (("--cluster-name", US), "", Exit.REFUSED, "The current context is cluster prod-eu."),
        (("--cluster-name", US, "--context=eu"), "us", Exit.REFUSED, "eu is cluster prod-eu."),
        (("--cluster-name", "prod"), "us", Exit.REFUSED, "Context us is cluster prod us."),
        (("--cluster-name", ""), "us", Exit.REFUSED, "--cluster-name is empty."),
        (("--cluster-name", US), "down", Exit.UNREACHABLE, "Context down cannot be read"),
    ],
)
def test_nothing_is_done_if_no_context_leads_to_the_cluster(
    fleet: Fleet, options: tuple[str, ...], contexts: str, status: int, says: str
) -> None:
    said = run("approve", "rel-42", "-n", SHOP, "-y", *options, contexts=contexts)
    assert (said.status, said.out, says in said.err) == (status, "", True), said.err
    assert signers(fleet.eu) == signers(fleet.us) == []


def test_two_servers_with_one_name_are_rejected_but_two_contexts_of_one_server_are_not(
    fleet: Fleet,
) -> None:
    assert run(*SHOW, "--cluster-name", EU, contexts="eu-carol,us").status == Exit.DONE
    publish_cluster_name(fleet.us.cluster, EU)
    try:
        said = run("approve", "rel-42", "-n", SHOP, "-y", "--cluster-name", EU)
        chosen = run(*SHOW, "--cluster-name", EU, "--context", "us")
        listed = run("list", "--all-clusters")
    finally:
        publish_cluster_name(fleet.us.cluster, US)
    assert "different clusters have the name prod-eu" in listed.err
    assert (said.status, chosen.status) == (Exit.REFUSED, Exit.DONE)
    assert "different clusters have the name prod-eu" in said.err
    assert signers(fleet.eu) == signers(fleet.us) == []


@pytest.mark.usefixtures("fleet")
def test_a_cluster_that_is_down_does_not_block_a_command_for_another() -> None:
    said = run(*SHOW, "--cluster-name", US, contexts="down,us")
    assert said.out.startswith(f"{SHOP}/rel-42 in cluster prod us  Pending")
    assert "warning: Context down cannot be read" in said.err


@pytest.mark.usefixtures("fleet")
def test_the_name_of_an_operator_in_the_environment_selects_nothing(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", US)
    said = run(*SHOW)
    assert said.out.startswith(f"{SHOP}/rel-42 in cluster prod-eu  Pending")
    assert f"approve rel-42 -n {SHOP} --cluster-name prod-eu\n" in said.out


def test_a_proposal_is_made_in_the_named_cluster_and_names_it(fleet: Fleet) -> None:
    action = "kubectl scale deployment/web --replicas=7"
    said = run("propose", action, "--name=new", "-n", SHOP, "--cluster-name", US, "--dry-run")
    assert said.out.startswith(f"{SHOP}/new proposed in cluster prod us.")
    assert fleet.eu.find("approval", "new") is None
    fleet.us.delete("approval", "new")


@pytest.mark.extended
async def test_the_mcp_server_names_its_cluster(fleet: Fleet) -> None:
    env = People(fleet.eu, fleet.kubeconfig).env | {"COUNTERSIGN_CONTEXTS": "us"}
    words = ["countersign", "mcp", "-n", SHOP, "--cluster-name", US]
    async with Client(StdioServerParameters(command="kubectl", args=words, env=env)) as mcp:
        answer = await Agent(mcp).call("show_request", name="rel-42")
        assert "only in the cluster prod us" in mcp.instructions
    assert answer["cluster"] == US
    assert answer["tellTheHuman"].endswith(f"approve rel-42 -n {SHOP} --cluster-name 'prod us'")


# --- Who can read the name ------------------------------------------------------------------------


def bind(team: Team, kind: str, role: str, group: str) -> None:
    binding = {
        "apiVersion": f"{RBAC}/v1",
        "kind": kind,
        "metadata": {"name": group},
        "roleRef": {"apiGroup": RBAC, "kind": "ClusterRole", "name": role},
        "subjects": [{"apiGroup": RBAC, "kind": "Group", "name": group}],
    }
    Caller(team.cluster).create(binding, SHOP if kind == "RoleBinding" else "").accepted()


def as_member(group: str, *words: str) -> Said:
    return run(*words, "--context=us-admin", "--as=member", f"--as-group={group}")


def test_the_roles_of_setup_and_cluster_wide_roles_can_read_the_name(fleet: Fleet) -> None:
    teams = ("--proposers=proposing", "--approvers=approving")
    assert run("setup", "-n", SHOP, *teams, "--context=us-admin").status == Exit.DONE
    wide = ("proposer", *(f"approver-{risk}" for risk in ("low", "medium", "high", "critical")))
    for role in wide:
        bind(fleet.us, "ClusterRoleBinding", f"countersign-{role}", role)
    for group in ("proposing", "approving", *wide):
        eventually(
            lambda group=group: as_member(group, *SHOW, "--cluster-name", US).status == Exit.DONE,
            what=f"the roles of {group} to apply",
        )


def test_a_user_who_cannot_read_the_name_gets_the_command_with_a_context(fleet: Fleet) -> None:
    bind(fleet.us, "RoleBinding", "countersign-approver-medium", "by-hand")
    eventually(lambda: as_member("by-hand", *SHOW).status == Exit.DONE, what="the role to apply")

    said = as_member("by-hand", "approve", "rel-42", "-n", SHOP, "--cluster-name", US, "-m", "a b")
    listed = as_member("by-hand", "list", "-n", SHOP)

    assert (said.status, listed.status, signers(fleet.us)) == (Exit.REFUSED, Exit.DONE, [])
    assert said.err.endswith(
        f"run: kubectl countersign approve rel-42 -n {SHOP} -m 'a b' --context=us-admin "
        "--as=member --as-group=by-hand\n"
    )


# --- list --all-clusters --------------------------------------------------------------------------


@pytest.mark.usefixtures("fleet")
@for_each("options", [[], ["--to-sign"]])
def test_one_table_has_the_requests_of_all_clusters_once(options: list[str]) -> None:
    said = run("list", "--all-clusters", *options, contexts="eu-carol,us")
    heading, *rows = (row for row in said.out.splitlines() if not row.startswith(" "))
    assert (said.status, heading.split()[:3]) == (Exit.DONE, ["CLUSTER", "NAMESPACE", "NAME"])
    assert sorted(re.split(" {2,}", row)[:3] for row in rows) == [
        [US, SHOP, "rel-42"],
        [EU, SHOP, "rel-42"],
    ]


@pytest.mark.extended
@pytest.mark.usefixtures("fleet")
def test_a_cluster_that_cannot_be_read_is_an_error_that_hides_no_other() -> None:
    said = run("list", "--all-clusters", "--to-sign", "-o=json", contexts="down,us,misspelled")
    places = {(each["cluster"], each["context"]) for each in said.json["items"]}
    assert (said.status, places) == (Exit.UNREACHABLE, {(EU, "eu"), (US, "us")})
    assert "Context down cannot be read" in said.err
    assert "Context misspelled cannot be read" in said.err

    nothing = run("list", "--all-clusters", "--mine", "-o=json", contexts="down")
    assert (nothing.status, nothing.out) == (Exit.UNREACHABLE, "")
