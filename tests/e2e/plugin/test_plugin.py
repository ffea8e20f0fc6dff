"""``kubectl countersign`` on a real API server, as the users of the test cluster."""

import asyncio
import json
import re
from functools import partial

import pytest
import yaml

from countersign.cli.plugin.exits import Exit
from countersign.client.api import Client
from countersign.client.errors import ClientError
from countersign.client.signing import Decision, has_moved, sign, withdrawal
from countersign.client.transport.decoding import read
from countersign.cluster.connection import Connection
from countersign.cluster.interface import PatchType
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.https import HttpsConnection
from countersign.errors import ApiError
from tests.support.cluster.audit_trail import AuditTrail, now, once_logged
from tests.support.cluster.caller import request_object
from tests.support.cluster.plugin import ESCAPE, People, Said, without_colours
from tests.support.cluster.policies import apply_policy, delete_policies
from tests.support.cluster.team import Team
from tests.support.eventually import eventually

RESTART = "kubectl rollout restart deployment/web"
SCALE = "kubectl scale deployment/web --replicas=5"


def name_of(said: Said) -> str:
    """The name of the request that ``propose`` has printed."""
    found = re.search(r"^\S+/(\S+) proposed", said.out, re.MULTILINE)
    assert found, said
    return found[1]


WHY = """
description: |
  Connections pile up after some hours.
    A restart clears them, until the fix is out.
"""


def test_a_reason_has_several_lines_as_yaml_writes_them(people: People) -> None:
    team = people.team
    team.propose("why", action=RESTART, **yaml.safe_load(WHY))
    team.planned("why")
    shown = people.run("alice", "show", "why")
    assert (
        "\nReason        Connections pile up after some hours.\n"
        "                A restart clears them, until the fix is out.\n"
    ) in shown.out
    described = team.kubectl("describe", "approval", "why").stdout
    assert "pile up after some hours.\n  A restart clears them" in described
    [proposed] = [
        each for each in team.request("why")["status"]["timeline"] if each["type"] == "propose"
    ]
    assert proposed["description"].startswith("Connections pile up after some hours. A restart")


@pytest.mark.oldest
def test_kubectl_countersign_proposes_approves_waits_and_undoes(people: People) -> None:
    """The real executable, found by kubectl, with its output in a pipe."""
    place = people.team.namespace
    why = ("-d", "Sale at 20:00.", "--link", "graph=https://grafana.example/d/web?orgId=1")
    proposed = people.kubectl("agent", "propose", SCALE, *why, "--wait", "--for=planned")
    assert proposed.status == Exit.DONE, proposed
    name = name_of(proposed)
    assert name.startswith("scale-web-")
    assert "    replicas 1 → 5\n" in proposed.out

    listed = people.kubectl("alice", "list", "--to-sign")
    assert listed.status == Exit.DONE
    assert re.search(
        rf"^{name} +Pending +\w+ +0/1 +agent.*\n  Scale web from 1 to 5 ",
        listed.out,
        re.MULTILINE,
    )

    signed = people.run("alice", "approve", name, "-y", "-m", "Go ahead.")
    assert signed == Said(
        f"Approval submitted: {place}/{name}.\nApproved by alice.\n",
        f"Follow it with: kubectl countersign wait {name} -n {place}{people.options('alice')}\n",
        0,
    )
    waited = people.run("alice", "wait", name)
    assert waited.status == Exit.DONE, waited
    health, account, heading, pods, phase = (
        " ".join(each.split()) for each in waited.out.splitlines()
    )
    assert health == "web is healthy."
    assert account == "The change is in place. Only readiness was checked."
    assert re.fullmatch(r"BEFORE AT \d\d:\d\dZ", heading)
    assert (pods, phase) == ("Ready pods 1/1 5/5", f"{place}/{name} is Succeeded.")

    shown = people.run("eve", "show", f"{place}/{name}", "-o", "wide")
    assert "Links         graph: https://grafana.example/d/web?orgId=1\n" in shown.out
    for words in ("Reason        Sale at 20:00.", "✓ alice (sre) approves: Go ahead.", "Timeline"):
        assert words in shown.out
    printed = people.run("bob", "history", "deploy/web", "--since", "1h", "--phase", "succeeded")
    assert re.search(
        rf"{name} +Succeeded +agent +alice +\d.*\n  Scale web from 1 to 5 ",
        printed.out,
    )

    undone = people.run("agent", "undo", name, "-o", "json")
    [back] = [undone.json]
    assert back["spec"]["operation"]["scale"] == {"replicas": 1}
    assert back["spec"]["requestedBy"] == "agent"
    said = [proposed, listed, signed, waited, shown, printed, undone]
    assert not any(ESCAPE in each.out + each.err for each in said)


def test_a_dry_run_shows_its_plan_and_asks_no_one_to_sign(people: People) -> None:
    said = people.kubectl("agent", "propose", SCALE, "--dry-run", "--wait")
    assert said.status == Exit.DONE, said
    assert "    replicas 1 → 5\n" in said.out
    assert not re.search(r"signature|to sign", said.out + said.err, re.IGNORECASE), said


@pytest.mark.usefixtures("cluster_wide_roles")
def test_no_one_is_asked_to_approve_a_change_of_what_was_deleted(people: People) -> None:
    people.team.propose("r", action=RESTART)
    people.team.planned("r")
    people.team.kubectl("delete", "deployment", "web")
    refused = people.run("alice", "approve", "r")
    assert (refused.status, refused.out) == (Exit.REFUSED, "")
    assert "its target was deleted" in refused.err
    assert people.run("alice", "cancel", "r").status == Exit.DONE


@pytest.mark.extended
def test_a_denial_ends_a_request_and_its_reason_is_shown(people: People) -> None:
    people.team.propose("r", action=RESTART)
    people.team.planned("r")
    assert (
        people.kubectl("alice", "deny", "r", "-y", "-m", "Not on a Friday. 👎").status == Exit.DONE
    )
    waited = people.run("agent", "wait", "r")
    assert waited.status == Exit.UNSUCCESSFUL
    assert "r is Denied: Denied by alice: Not on a Friday." in waited.err
    late = people.run("bob", "approve", "r", "-y")
    assert late.status == Exit.REFUSED
    assert "is Denied: it has been decided" in late.err


def test_only_the_requester_or_an_approver_cancels_a_request(people: People) -> None:
    people.team.propose("r", action=RESTART)
    people.team.planned("r")
    eve = people.run("eve", "cancel", "r")
    assert (eve.status, eve.out) == (Exit.REFUSED, "")
    assert eve.err.count("\n") == 1
    assert people.run("agent", "cancel", "r", "-m", "It is over").status == Exit.DONE
    ended = people.team.ended("r")
    by = " by agent" if _has_defaults(people.team) else ""
    assert ended["phase"] == "Cancelled"
    assert ended["message"] == f"Cancelled{by} (It is over); nothing was done."
    people.team.executed("s", action=RESTART)
    late = people.run("agent", "cancel", "s")
    assert late.status == Exit.REFUSED
    assert "s is Succeeded and can no longer be cancelled." in late.err


def test_a_signature_can_be_withdrawn_while_the_request_is_pending(people: People) -> None:
    people.team.propose("r", action=RESTART, requiredSignatures=4)
    people.team.planned("r")
    people.team.sign("r", user="bob")  # By kubectl, under another field manager.
    for user in ("alice", "dave"):
        assert people.run(user, "approve", "r", "-y").status == Exit.DONE
    for user in ("alice", "bob"):
        assert people.run(user, "withdraw", "r").status == Exit.DONE
    assert [each["signer"] for each in people.team.request("r")["spec"]["signatures"]] == ["dave"]
    again = people.run("alice", "withdraw", "r")
    assert again.status == Exit.MISSING
    assert "You (alice) have not approved" in again.err
    assert people.run("alice", "approve", "r", "-y").status == Exit.DONE


def test_a_suspended_request_is_listed_for_missing_signers(people: People) -> None:
    team = people.team
    team.propose("r", action=RESTART)
    team.planned("r")
    wanted = [{"name": "SRE", "groups": ["sre"]}, {"name": "owner", "groups": ["owners"]}]
    apply_policy(team, suspend=True, from_=wanted)
    for user in ("alice", "bob"):  # Before Kubernetes 1.36, admission does not add the groups.
        team.sign("r", user=user, groups=["sre"])
    status = team.when("r", lambda status: status["signed"] == "1/2")
    assert status["message"].startswith("Suspended")

    def to_sign() -> str:
        return people.run("dave", "list", "--to-sign", "-n", team.namespace, "-o", "name").out

    assert to_sign() == f"{team.namespace}/r\n"
    assert people.run("dave", "approve", "r", "-y").status == Exit.DONE
    team.when("r", lambda status: status["signed"] == "2/2")
    assert to_sign() == ""


@pytest.mark.extended
def test_list_to_sign_has_what_one_may_sign_and_has_not(people: People) -> None:
    team = people.team
    team.propose("low", action=RESTART)
    team.propose("high", action=RESTART, riskLevel="high")
    team.propose("dry", action=RESTART, dryRun=True)
    team.propose("own", user="alice", action=RESTART)
    for name in ("low", "high", "own"):
        team.planned(name)
    team.ended("dry")

    def to_sign(user: str, *more: str) -> set[str]:
        said = people.run(user, "list", "--to-sign", "-o", "json", *more)
        return {
            each["metadata"]["name"]
            for each in said.json["items"]
            if each["metadata"]["namespace"] == team.namespace
        }

    assert to_sign("alice") == {"low"}
    assert to_sign("bob") == to_sign("bob", "-A") == {"low", "own"}
    assert to_sign("carol") == {"low", "high", "own"}
    assert to_sign("agent") == to_sign("eve") == set()
    assert people.run("carol", "approve", "high", "-y").status == Exit.DONE
    assert to_sign("carol") == {"low", "own"}
    assert {
        each["metadata"]["name"]
        for each in people.run("alice", "list", "--mine", "-o", "json").json["items"]
    } == {"own"}
    [dry] = people.run("agent", "history", "--mine", "-o", "json").json["items"]
    assert dry["metadata"]["name"] == "dry"
    assert people.run("alice", "history", "--mine", "-o", "json").json["items"] == []
    none = people.run("eve", "list", "--to-sign")
    assert (none.out, none.status) == ("", 0)
    assert "No requests are waiting for your approval" in none.err


def test_a_plan_that_changed_since_it_was_shown_is_not_signed(people: People) -> None:
    team = people.team
    team.propose("r", action=RESTART, requiredSignatures=2)
    first = team.planned("r")["plan"]["digest"]
    team.kubectl("rollout", "restart", "deployment/web")
    team.settled()
    counted = people.run("bob", "approve", "r", "-y")
    assert "Waiting for approval (1 of 2, approved by bob).\n" in counted.out
    # The second approval starts the execution, which finds that the target has changed.
    outdated = people.run("carol", "approve", "r", "-y")
    assert outdated.status == Exit.REFUSED
    assert "error: The request has a new plan" in outdated.err
    assert f"To approve it: kubectl countersign approve r -n {team.namespace}" in outdated.err
    assert "it is for another plan" in outdated.out
    said = people.run("alice", "approve", "r", "-y", "--plan", first)
    assert said.status == Exit.REFUSED
    assert "has changed since it was shown, so nothing was submitted." in said.err
    renewed = people.run("bob", "approve", "r", "-y")
    assert renewed.status == Exit.DONE, renewed
    shown = people.run("alice", "show", "r").out
    assert "- carol (sre-leads) approves - does not count: it is for another plan" in shown
    assert "✓ bob (sre) approves" in shown


async def test_what_changes_between_question_and_answer_is_not_signed(
    people: People,
) -> None:
    team = people.team
    team.propose("r", action=RESTART)
    team.planned("r")
    item = team.request("r")
    client, connection = await connected(people, "alice")
    try:
        me = await client.who()
        shown = read(item)
        plan = shown.status.plan
        assert plan is not None
        with pytest.raises(ClientError, match="has changed since it was shown"):
            await sign(client, shown, me, Decision.APPROVE, "sha256:" + "0" * 64, None)
        team.delete("approvalrequest", "r")
        team.propose("r", action=RESTART)
        team.planned("r")
        with pytest.raises(ClientError, match="was deleted and recreated since it was shown"):
            await sign(client, shown, me, Decision.APPROVE, plan.digest, None)
    finally:
        await connection.close()
    assert "signatures" not in team.request("r")["spec"]


async def test_a_withdrawal_detects_that_its_entry_has_moved(people: People) -> None:
    team = people.team
    team.propose("r", action=RESTART, requiredSignatures=4)
    team.planned("r")
    for user in ("alice", "bob", "carol"):
        team.sign("r", user=user)
    client, connection = await connected(people, "bob")
    try:
        me = await client.who()
        patch = withdrawal(read(team.request("r")), me)
        withdrawn = await asyncio.to_thread(people.run, "alice", "withdraw", "r")
        assert withdrawn.status == Exit.DONE
        with pytest.raises(ApiError) as rejection:
            await client.patch("r", patch, PatchType.JSON)
        assert has_moved(rejection.value), rejection.value
    finally:
        await connection.close()
    signers = [each["signer"] for each in team.request("r")["spec"]["signatures"]]
    assert signers == ["bob", "carol"]


def test_ctrl_c_at_the_prompt_exits_immediately_and_approves_nothing(people: People) -> None:
    people.team.propose("r", action=RESTART)
    people.team.planned("r")
    said = people.typed("alice", "approve", "r", keys="\x03", after="[y/N]")
    assert said.status == Exit.INTERRUPTED
    assert "\nerror: Interrupted." in without_colours(said.out)
    assert "signatures" not in people.team.request("r")["spec"]


def test_ctrl_c_ends_the_server_for_agents_which_reports_what_it_is_for(people: People) -> None:
    said = people.typed("agent", "mcp", keys="\x03", after="Ctrl-C")
    assert said.status == Exit.DONE
    assert "This MCP server is meant to be started by an AI agent" in said.out


async def connected(people: People, user: str) -> tuple[Client, Connection]:
    """A client as a command has it."""
    place = await load_context(str(people.team.cluster.kubeconfig), user)
    connection = HttpsConnection(place.configuration, timeout=30.0)
    return Client(connection, people.team.namespace), connection


async def test_many_times_two_users_sign_at_the_same_moment_and_none_is_lost(
    people: People,
) -> None:
    team = people.team
    names = [f"r{number:02}" for number in range(20)]
    spec = {"action": RESTART, "requiredSignatures": 3}
    team.create(*(request_object(name, **spec) for name in names), user="agent")
    eventually(
        lambda: all((each.get("status") or {}).get("plan") for each in team.requests().values()),
        what="every plan",
    )
    items = team.requests()
    clients = {user: await connected(people, user) for user in ("alice", "bob")}
    try:
        who = {user: await client.who() for user, (client, _) in clients.items()}

        async def signs(user: str, name: str) -> None:
            request = read(items[name])
            assert request.status.plan is not None
            digest = request.status.plan.digest
            await sign(clients[user][0], request, who[user], Decision.APPROVE, digest, user)

        for start in range(0, len(names), 10):
            part = names[start : start + 10]
            await asyncio.gather(*(signs(user, name) for name in part for user in clients))
    finally:
        for _, connection in clients.values():
            await connection.close()
    for name, item in team.requests().items():
        signed = {each["signer"]: each["comment"] for each in item["spec"]["signatures"]}
        assert signed == {"alice": "alice", "bob": "bob"}, name


def test_a_missing_permission_to_approve_is_named_in_one_sentence(people: People) -> None:
    people.team.propose("r", action=RESTART)
    people.team.planned("r")
    place = people.team.namespace
    signed = people.run("eve", "approve", "r", "-y")
    assert signed.status == Exit.REFUSED
    assert signed.err == (
        f"error: eve may not patch approvalrequests in namespace {place}. This requires a role such as "
        "countersign-approver-RISK (to approve) or countersign-proposer (to cancel).\n"
    )
    proposed = people.run("eve", "propose", RESTART)
    assert proposed.err == (
        f"error: eve may not create approvalrequests in namespace {place}. This requires a role such as "
        "countersign-proposer.\n"
    )
    own = people.run("agent", "approve", "r", "-y")
    assert own.status == Exit.REFUSED
    assert "You (agent) proposed" in own.err
    people.team.propose("h", action=RESTART, riskLevel="high")
    people.team.planned("h")
    high = people.run("alice", "approve", "h", "-y")
    assert high.status == Exit.REFUSED
    assert high.err.startswith('error: This request is high risk. User "alice" cannot approve ')
    assert high.err.count("\n") == 1


def test_setup_prepares_a_namespace_and_can_be_repeated(cluster: object, operator: object) -> None:
    team = Team.new(cluster, account=None)  # type: ignore[arg-type]
    people = People(team)
    team.deploy(replicas=1)
    team.settled()
    refused = people.run("agent", "propose", RESTART, "--wait")
    assert refused.status == Exit.UNSUCCESSFUL
    command = f"kubectl countersign setup -n {team.namespace} --allow RestartRollout"
    assert command in refused.err, "the refusal tells what to run"
    assert people.run("agent", "setup", "--allow", "restart").status == Exit.REFUSED

    printed = people.run("admin", "setup", "--allow", "restart,pods", "--print")
    assert [each["kind"] for each in yaml.safe_load_all(printed.out)] == [
        "ServiceAccount",
        "RoleBinding",
        "RoleBinding",
    ]
    assert people.run("agent", "propose", RESTART, "--wait").status == Exit.UNSUCCESSFUL
    for _ in range(2):
        done = people.run("admin", "setup", "--allow", "restart")
        assert done.status == Exit.DONE, done
        assert "rolebinding.rbac.authorization.k8s.io/countersign-can-restart-and-scale" in done.out
    eventually(team.has_rights, what="the account's rights to be in force")
    assert people.run("agent", "propose", RESTART, "--wait", "--for=planned").status == Exit.DONE

    other_image = "kubectl set image deployment/web main=example/web:2"  # RBAC sees a patch too.
    refused = people.run("agent", "propose", other_image, "--wait")
    assert refused.status == Exit.UNSUCCESSFUL
    assert "allows only RestartRollout, not SetImage" in refused.err
    command = f"kubectl countersign setup -n {team.namespace} --allow SetImage"
    assert command in refused.err
    assert people.run("admin", *command.split()[2:]).status == Exit.DONE
    printed = people.run("admin", "setup", "--allow", "scale", "--print")
    assert "once this is applied: RestartRollout, SetImage, Scale." in printed.err
    team.kubectl("apply", "-f", "-", input=printed.out)
    for action in (RESTART, other_image):
        assert people.run("agent", "propose", action, "--wait", "--for=planned").status == Exit.DONE


def test_setup_leaves_a_namespace_that_was_prepared_by_hand(people: People) -> None:
    before = people.team.get("rolebinding", "countersign-can-restart-and-scale")
    done = people.run("admin", "setup", "--allow", "restart,scale")
    assert done.status == Exit.DONE, done
    refused = people.run("admin", "setup", "--allow", "image")
    command = re.search("kubectl (countersign setup .* --print)", refused.err)
    assert command is not None, refused
    printed = people.run("admin", *command[1].split()[1:])
    assert "SetImage" in printed.out, "what to add"
    after = people.team.get("rolebinding", "countersign-can-restart-and-scale")
    assert after["subjects"] == before["subjects"]


@pytest.mark.usefixtures("cluster_wide_roles")
def test_the_commands_cost_few_requests(people: People, audit: AuditTrail) -> None:
    people.team.propose("r", action=RESTART, requiredSignatures=2)
    people.team.planned("r")
    costs = {
        ("dave", "list"): 1,
        # The user's identity, the four risk levels, the target, and today's denials.
        ("dave", "show", "r"): 8,
        ("dave", "approve", "r", "-y"): 5,  # Identity, request, target, signature and watch.
        ("dave", "list", "--to-sign"): 2,  # No request is left that needs an access review.
        ("dave", "withdraw", "r"): 3,
        ("dave", "list", "--to-sign", "-o", "name"): 4,  # Also whether it can still run.
        # The number of requests, the requests, the archive's report, and new and old knowledge.
        ("dave", "history"): 5,
        # Whether another user proposes the same or it was denied today, the request, and a watch
        # until it is planned.
        ("bob", "propose", RESTART, "--name", "s"): 4,
        ("bob", "cancel", "s"): 2,  # Whether a policy requires its rollback, and the change.
    }
    for (user, *command), cost in costs.items():
        since = now()
        assert people.run(user, *command).status == Exit.DONE, command
        with_name = cost + 1  # Each command also reads the name of the cluster.
        asked = once_logged(with_name, partial(audit.by_user, user, since=since))
        assert len(asked) == with_name, (command, asked)


def test_of_many_requests_the_api_server_sends_those_that_are_wanted(
    people: People, audit: AuditTrail
) -> None:
    for name in ("over", "open"):
        people.team.propose(name, action=RESTART)
        people.team.planned(name)
    people.team.sign("over", decision="Deny")
    people.team.ended("over")
    shown = {
        ("list", "--to-sign"): "open",
        ("list", "--phase", "Denied"): "over",
        ("history",): "over",
    }
    for command, name in shown.items():
        since = now()
        said = people.run("dave", *command, "-o", "json")
        assert [each["metadata"]["name"] for each in said.json["items"]] == [name]

        def lists(since=since):
            """Leave out the list of one request, with which `history` counts them."""
            found = (each for each in audit.by_user("dave", since=since) if each.verb == "list")
            return [each for each in found if not re.search(r"/configmaps|limit=1\b", each.uri)]

        [asked] = once_logged(1, lists)
        # A finished request can still need a review, until it is complete.
        field = "completedOn" if "--to-sign" in command else "phase"
        assert f"fieldSelector=status.{field}" in asked.uri
        assert asked.code == 200


@pytest.mark.extended
def test_a_script_gets_the_request_however_its_wait_ends(people: People) -> None:
    place = people.team.namespace
    people.team.propose("r", user="bob", action=RESTART)
    until_end = ("--wait", "--for", "end", "--timeout", "1s")
    late = people.run("agent", "propose", "restart deployment web", *until_end, "-o", "name")
    assert late.status == Exit.TIMEOUT
    assert late.out.startswith(f"{place}/restart-web-")
    assert f"warning: {place}/r, which is Pending, proposes the same." in late.err
    from_elsewhere = ("wait", late.out.strip(), "--for", "planned", "--context", "agent")
    assert people.plain(*from_elsewhere).status == Exit.DONE

    missing = "kubectl rollout restart deployment/nope"
    for wait in ((), ("--wait",)):
        refused = people.run("agent", "propose", missing, *wait)
        assert refused.status == Exit.UNSUCCESSFUL
        assert "could not be planned: Deployment" in refused.err
    refused = people.run("agent", "propose", missing, "--wait", "-o", "json")
    assert refused.status == Exit.UNSUCCESSFUL
    [reason] = [
        each["reason"] for each in refused.json["status"]["conditions"] if each["type"] == "Planned"
    ]
    assert reason == "TargetNotFound"


@pytest.mark.usefixtures("cluster_wide_roles")
def test_an_unknown_request_name_is_rejected_with_similar_names(people: People) -> None:
    place = people.team.namespace
    people.team.propose(f"only-in-{place}", action=RESTART)
    for command in ("show", "wait", "approve", "withdraw", "cancel"):
        misspelt = people.run("alice", command, f"onyl-in-{place}")
        assert misspelt.status == Exit.MISSING, misspelt
        assert misspelt.err == (
            f"error: There is no request onyl-in-{place} in namespace {place}. Did you mean "
            f"only-in-{place}?\n"
        )
    elsewhere = people.run("alice", "show", f"only-in-{place}", "-n", "default")
    assert elsewhere.status == Exit.MISSING
    assert elsewhere.err.endswith(f"in namespace default. Did you mean {place}/only-in-{place}?\n")


@pytest.mark.usefixtures("cluster_wide_roles")
def test_one_user_can_break_the_glass_and_is_shown_the_command(people: People) -> None:
    team = people.team
    name = apply_policy(team, signatures=3, comment=True, breakGlass={"groups": ["sre"]})
    role = ("--clusterrole=countersign-break-glass", "--user=alice")
    team.kubectl("create", "rolebinding", "break-glass", *role)
    may = ("auth", "can-i", "break-glass", "approvalrequests", "--subresource=medium")
    eventually(
        lambda: team.kubectl(*may, user="alice", check=False).stdout.strip() == "yes",
        what="the binding to be in force",
    )
    team.propose("r", action=RESTART)
    team.planned("r")
    approve = f"kubectl countersign approve r -n {team.namespace}"
    for user, may in {"alice": True, "bob": False, "admin": False}.items():
        command = f"{approve}{people.options(user)} --break-glass -m REASON"
        printed = people.run(user, "explain", "r").out
        assert f"policy default, {name}." in printed
        assert "in an emergency, any one member of sre (break-glass)" in printed
        assert (command in printed) == may
    for glass in ((), ("--break-glass",)):
        silent = people.run("alice", "approve", "r", "-y", *glass)
        assert silent.status == Exit.REFUSED
        assert "-m" in silent.err
    assert "signatures" not in team.request("r")["spec"], "it would not have counted"
    why = ("-m", "Site is down.")
    broken = people.run("alice", "approve", "r", "-y", "--break-glass", *why)
    assert broken.status == Exit.DONE, broken.err
    assert team.ended("r")["approval"]["mode"] == "BreakGlass"
    assert "in an emergency (break-glass): Site is down." in people.run("eve", "show", "r").out
    delete_policies(team)


@pytest.mark.extended
def test_the_plugin_fills_in_what_an_api_server_without_defaults_leaves_out(people: People) -> None:
    """As it is without MutatingAdmissionPolicy."""
    team = people.team
    if not _has_defaults(team):
        pytest.skip("this cluster has no defaults to turn off, so the other tests cover this")
    team.kubectl("delete", "mutatingadmissionpolicybinding", "countersign-defaults")
    try:
        eventually(lambda: "requestedBy is empty" in _proposed_by_hand(team), what="it to be off")
        assert (
            people.run("agent", "propose", RESTART, "--name", "r", "--wait", "--for=planned").status
            == Exit.DONE
        )
        assert people.run("alice", "approve", "r", "-y").status == Exit.DONE
        team.ended("r")
        request = team.request("r")
        assert request["spec"]["requestedBy"] == "agent"
        [entry] = request["spec"]["signatures"]
        assert entry["groups"] == ["sre"]
        manifest = team.cluster.state / "for-erin.yaml"
        manifest.write_text(
            json.dumps(request_object("for-erin", action=RESTART, requestedBy="erin"))
        )
        sent = people.run("gitops", "propose", "-f", str(manifest))
        assert sent.status == Exit.DONE, sent.err
        assert team.request("for-erin")["spec"]["submittedBy"] == "gitops"
        assert entry["plan"] == request["status"]["plan"]["digest"]
    finally:
        team.cluster.install(team.cluster.project_manifests / "cluster")


def _has_defaults(team: Team) -> bool:
    """Asks the cluster, because ``make test-kind`` also runs on clusters of unknown versions."""
    return team.cluster.project_manifests.name != "before-1.36"


def _proposed_by_hand(team: Team) -> str:
    body = json.dumps(request_object("probe", action=RESTART))
    command = ("create", "--dry-run=server", "-f", "-")
    return team.kubectl(*command, user="agent", input=body, check=False).stderr


def test_kubectl_itself_completes_commands_options_and_names(people: People) -> None:
    people.team.propose("restart-web", action=RESTART)

    def completed(*words: str) -> list[str]:
        done = people.team.cluster.kubectl("__complete", "countersign", *words)
        return [each.split("\t")[0] for each in done.stdout.splitlines()]

    assert "approve" in completed("app")
    assert "--to-sign" in completed("list", "--")
    place = ("-n", people.team.namespace, "--context", "eve")
    assert "restart-web" in completed("show", *place, "re")
    script = people.plain("completion", "bash")
    assert (
        "complete -o default -F _kubectl_countersign_completion kubectl-countersign" in script.out
    )


def test_help_lists_every_exit_status(people: People) -> None:
    printed = people.plain("--help").out
    for status in Exit:
        assert re.search(rf"^ +{status.value} +\w", printed, re.MULTILINE), status
    assert max(map(len, printed.splitlines())) <= 80


@pytest.mark.oldest
def test_one_user_can_try_it_by_impersonating_another(people: People) -> None:
    assert people.run("admin", "propose", RESTART, "--name", "alone").status == Exit.DONE
    people.team.planned("alone")
    refused = people.run("admin", "approve", "alone", "--yes")
    assert "You (admin) proposed" in refused.err
    for question in ((), ("--yes",)):
        refused = people.run("admin", "approve", "alone", "--as", "bob", *question)
        assert refused.status == Exit.REFUSED
        assert refused.err.endswith(" add --as-group GROUP.\n")
    as_bob = ("--as", "bob", "--as-group", "system:masters")
    done = people.run("admin", "approve", "alone", "--yes", *as_bob)
    assert done.status == Exit.DONE, done
    [signature] = people.team.request("alone")["spec"]["signatures"]
    assert signature["signer"] == "bob"

    refused = people.run("agent", "approve", "alone", "--yes", "--as", "bob")
    assert refused.status == Exit.REFUSED
    assert refused.err.startswith(
        "error: You may not act as bob: that requires the impersonate verb"
    )


def test_propose_wait_for_a_restart_fits_in_15_lines(web: Team) -> None:
    for goal in ("planned", "end"):
        if goal == "end":
            apply_policy(web, autoApprove={"riskAtMost": "medium"})
        options = ("--name", goal, "--wait", "--for", goal)
        said = People(web).run("agent", "propose", "restart web", *options)
        assert said.status == 0, said.err
        assert sum(len(line) // 80 + 1 for line in (said.out + said.err).splitlines()) <= 15
        assert said.out.count("Restart web") == 1
        web.delete("approval", goal)
    delete_policies(web)


def test_changes_fails_for_a_user_who_can_list_nothing(people: People) -> None:
    said = people.run("eve", "changes")
    assert (said.status, said.out) == (Exit.REFUSED, "")
    assert "may list no objects" in said.err
