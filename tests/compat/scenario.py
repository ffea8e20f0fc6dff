"""What users do with a release, so that it stores something of every kind: see ``record.py``."""

import asyncio
import json
import os
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from devcluster import Cluster
from devcluster.controllers import NODE_NAME
from devcluster.operator_process import NAMESPACE
from devcluster.system.ports import free_port
from tests.support.cases.objects import apply
from tests.support.cluster.caller import OWN
from tests.support.cluster.holds import argo_cd_applies, in_git
from tests.support.cluster.on_call import OnCall
from tests.support.cluster.pipeline import label_as_released
from tests.support.cluster.pod_accounts import let_edit
from tests.support.cluster.policies import apply_policy
from tests.support.cluster.team import JsonObject, Team, condition
from tests.support.eventually import answers, eventually
from tests.support.network.fault_proxy import (
    Answer,
    Asked,
    Exchange,
    Fault,
    FaultProxy,
    Happening,
    refused,
)
from tests.support.objects.workloads import config_map, workload
from tests.support.releases import released
from tests.support.releases.released import is_before
from tests.support.services.chat_services import TOKENS, FakeSlack, FakeTelegram, bots

ALWAYS = 1_000_000
_LONG = "A value that is too long for the changes of a plan. " * 25
OLD_BANNER, NEW_BANNER = f"{_LONG}Before.", f"{_LONG}Afterward."


@dataclass(frozen=True)
class Users:
    """The users of a release. Its operator reaches the API server through ``proxy``."""

    cluster: Cluster
    release: str
    proxy: FaultProxy

    def run(self, team: Team, user: str, *arguments: str) -> None:
        """Run the release's plugin in a namespace."""
        where = ("-n", team.namespace)
        said = released.plugin(self.cluster, user, *arguments, *where, version=self.release)
        assert said.status == 0, (arguments, said)

    def namespace(self, name: str, *deployments: str) -> Team:
        """Create a namespace with an executor service account, and Deployments of one replica."""
        team = Team.new(self.cluster, None, namespace=name)
        for each in deployments:
            team.deploy(each, replicas=1)
        self.run(team, "admin", "setup", "--allow", "RestartRollout,Scale,SetEnv")
        eventually(team.has_rights, what="the account's permissions")
        for each in deployments:
            team.settled(each)
        return team

    def propose(
        self, team: Team, name: str, action: str, *options: str, approver: str = ""
    ) -> None:
        """Propose an action, and approve it if there is an approver."""
        self.run(team, "agent", "propose", action, "--name", name, *options)
        if approver:
            self.run(team, approver, "approve", name, "-y", "-m", "Go ahead.")

    def disturb(
        self,
        team: Team,
        name: str,
        happens: Happening,
        times: int = ALWAYS,
        resource: str = "deployments",
    ) -> Fault:
        """Inject a fault into the next changes that the operator makes to an object."""
        path = f"/namespaces/{team.namespace}/{resource}/{name}"
        fault = Fault(
            lambda asked: (
                asked.method == "PATCH"
                and asked.path.endswith(path)
                and "dryRun" not in asked.query
            ),
            happens,
            times,
        )
        return self.proxy.inject(fault)


def _scale(*names: str) -> str:
    return f"kubectl scale {' '.join(f'deployment/{each}' for each in names)} --replicas=2"


def _restart(name: str) -> str:
    return f"kubectl rollout restart deployment/{name}"


def _incident(team: Team, name: str, alert: str, **spec: Any) -> None:
    signal = {"labels": {"alertname": alert, "container": "web"}}
    about = {"summary": "web 記憶體不足.\nIt began at noon.", "signals": [signal], **spec}
    team.create({"apiVersion": OWN, "kind": "Incident", "metadata": {"name": name}, "spec": about})


def _only(*targets: str) -> JsonObject:
    return {"targetNames": list(targets)}


def knowledge(users: Users, namespace: str) -> Team:
    """A repair of an incident, a failed execution and a denied request, all complete."""
    team = users.namespace(namespace, "web", "cart")
    _incident(team, "inc-1", "KubePodOOMKilled", alertCategory="memory")
    why = ("-d", "Memory grows.\n記憶體不足.", "--incident", "inc-1")
    users.propose(team, "repair", _restart("web"), *why, approver="alice")
    users.disturb(team, "cart", refused(403))
    users.propose(team, "failed", _scale("cart"), "-d", "Sale at noon.", approver="alice")
    users.propose(team, "denied", _scale("web"))
    users.run(team, "bob", "deny", "denied", "-y", "-m", "Not today.")
    for name in ("repair", "failed", "denied"):
        team.when(name, lambda status: status.get("completedOn"), "to be complete")
    return team


def finished_requests(users: Users) -> None:
    """Also an undo that a policy has approved, one that waits, and a playbook learned from notes."""
    team = users.namespace("done", "web", "cart", "tills", "stock")
    apply_policy(team, "undo-alone", undoAlone={"within": "1h"}, match=_only("web"))
    actions = {
        "undone": _scale("web"),
        "several": _scale("cart", "tills"),
        "scaled": _scale("stock"),
    }
    for name, action in actions.items():
        users.propose(team, name, action, approver="alice")
        team.ended(name)
    users.run(team, "alice", "undo", "undone", "--name", "undo")
    users.run(team, "agent", "undo", "several", "--name", "open-undo")
    team.when("undone", lambda status: status.get("undoneBy"), "to be undone")
    notes = f"{_restart('web')}\n{_scale('web')}"
    _incident(team, "inc-2", "HighLatency", closed=True, learningNotes=notes)
    eventually(lambda: team.every("Playbook"), what="a playbook to be learned")
    for name in (*actions, "undo"):
        team.when(name, lambda status: status.get("completedOn"), "to be complete")


def open_requests(users: Users) -> None:
    """Requests that wait for approvals, and policies that approve automatically at certain times."""
    team = users.namespace("open", "web", "cart", "tills", "stock", "search", "day", "night")
    # With this label, the API server answers the dry run of a restart with warnings.
    team.kubectl("label", "namespace", "open", "pod-security.kubernetes.io/warn=restricted")
    apply_policy(team, "two", signatures=2, comment=True, match=_only("web", "cart", "tills"))
    for target, end in (("day", "2200"), ("night", "2001")):
        window = {"from": "2000-01-01T00:00:00Z", "to": f"{end}-01-01T00:00:00Z"}
        rule = {"riskAtMost": "medium", "during": [{"name": target, "absolute": window}]}
        apply_policy(team, target, autoApprove=rule, match=_only(target))
    users.propose(team, "half-approved", _restart("web"), approver="alice")
    users.propose(team, "half-approved-several", _scale("cart", "tills"), approver="alice")
    users.propose(team, "unsigned", _scale("stock"))
    users.propose(team, "long", f"kubectl set env deployment/search 'BANNER={_LONG.strip()}'")


def protected_namespaces(users: Users) -> None:
    """One that rejects changes except those of a writer, and one that warns."""
    team, warned = users.namespace("protected", "web"), users.namespace("warned", "web")
    programs = Team.new(users.cluster, None, namespace="programs")
    for account in ("writer", "other"):
        programs.create(
            {"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": account}}
        )
        let_edit(team, programs.namespace, account)
    users.run(team, "admin", "protect", "--writer", "programs/writer")
    users.run(warned, "admin", "protect", "--warn")
    users.propose(team, "unsigned", _scale("web"))


def held_object(users: Users) -> None:
    """A Deployment that Flux manages, with a hold on its replicas."""
    team = users.namespace("held")
    team.by("admin").apply(in_git(), "held", manager="kustomize-controller").accepted()
    team.settled()
    users.propose(team, "hold", _scale("web"), "--hold=24h", approver="alice")
    team.when("hold", lambda status: "hold" in status, "to report its hold")


def object_held_against_client_side_apply(users: Users) -> None:
    """A Deployment that Argo CD manages, with a hold on two fields that has outlasted a sync."""
    team = users.namespace("held-client-side")
    argo_cd_applies(team, in_git(QUEUE="old"))
    team.settled()
    actions = f"{_scale('web')} && kubectl set env deployment/web QUEUE=new"
    users.propose(team, "hold", actions, "--hold=24h", approver="alice")
    team.when("hold", lambda status: "hold" in status, "to report its hold")
    argo_cd_applies(team, in_git(QUEUE="old"))


def install_relay(cluster: Cluster, source: Path) -> None:
    """Install the CRD and the roles of the chat relay from a source tree."""
    files = [f"--filename={source}/manifests/relay/{name}.yaml" for name in ("links", "roles")]
    cluster.wait_until_in_force(cluster.kubectl("apply", *files, "-o", "name").stdout.split())


def chat_links(users: Users, scratch: Path) -> None:
    """Alice's link to a Slack account, Bob's with an unused code, and a request for Alice."""
    cluster, team = users.cluster, users.namespace("chat", "web")
    role = ("--clusterrole=countersign-chat-user", "--group=system:authenticated")
    cluster.kubectl("create", "clusterrolebinding", "countersign-chat-user", *role)
    for risk in ("low", "medium"):
        name, account = f"countersign-relay-{risk}", f"{NAMESPACE}:countersign-relay"
        team.kubectl(
            "create", "rolebinding", name, f"--clusterrole={name}", f"--serviceaccount={account}"
        )
    users.propose(team, "unsigned", _scale("web"))
    with FakeSlack().running() as slack, FakeTelegram().running() as telegram:
        config, port = scratch / "bots.json", free_port()
        routes = [{"channels": ["slack", "telegram"]}]
        config.write_text(
            json.dumps({"bots": bots(slack, telegram, approvals=True), "routes": routes})
        )
        settings = TOKENS | {
            "COUNTERSIGN_NOTIFICATIONS": str(config),
            "COUNTERSIGN_PROBE_PORT": str(port),
            "KUBECONFIG": str(cluster.service_account_kubeconfig(NAMESPACE, "countersign-relay")),
        }
        command = [released.install(users.release) / "countersign", "relay"]
        relay = cluster.process("relay", command, env=os.environ | settings)
        relay.start()
        eventually(
            lambda: relay.check() or answers(f"http://127.0.0.1:{port}/readyz"), what="the relay"
        )
        code = released.plugin(cluster, "alice", "link", "slack", version=users.release).out
        assert "linked to alice" in slack.write("UALICE", code.strip())
        assert (
            released.plugin(cluster, "bob", "link", "telegram", version=users.release).status == 0
        )
        relay.terminate()


def listed_command(users: Users) -> None:
    """A command that a policy has approved in advance, with its output."""
    team = users.namespace("commands", "web")
    users.run(team, "admin", "setup", "--allow", "exec")
    apply_policy(team, approvedCommands=[["echo", "hello"]])
    users.propose(team, "listed", "kubectl exec deployment/web -- echo hello")
    status = team.when("listed", lambda status: status.get("completedOn"), "to be complete")
    assert status["phase"] == "Succeeded", status["message"]


def url_checks(users: Users) -> None:
    """Plans of format 7: two that are pending, two observed, one kept early, and one in a wait.

    Each request scales its own Deployment NAME, and checks the page of the host NAME.example. The
    exception is ``stated``, which has no URL check but a statement that a value is no password.
    """
    checked = ("pending", "healthy", "harmful", "kept")
    team = users.namespace("urls", *checked, "stated")
    waits = users.namespace("url-waits", "sleeping")
    apply_policy(team, "two", signatures=2, match=_only("pending", "stated"))

    def run(team: Team, name: str, period: str, *more: str) -> None:
        check = {"name": "cart", "url": f"http://{name}.example/cart"}
        required = {"rollbackOnFailure": True, "observeFor": period, "urlChecks": [check]}
        apply_policy(team, name, **required, match=_only(name))
        users.propose(team, name, " && ".join((_scale(name), *more)), approver="alice")

    run(team, "pending", "1s")
    variable = "kubectl set env deployment/stated TOKEN=eos"
    users.propose(team, "stated", variable, "--not-password=TOKEN", approver="alice")
    for name in ("healthy", "harmful", "kept"):
        run(team, name, "10m")
        team.when(name, lambda status: status.get("progress", {}).get("observedSince"))
    users.run(team, "alice", "cancel", "kept", "--keep", "-m", "Looks good.")
    team.when("kept", lambda status: status.get("completedOn"), "to be complete")
    run(waits, "sleeping", "1s", "sleep 14m")
    waits.when("sleeping", lambda status: "waitingSince" in str(status.get("progress")), "to wait")


def url_checks_with_headers(users: Users) -> None:
    """Plans of format 8: two that are pending, and two that are observed.

    Each request scales its own Deployment NAME, and checks the page of the host NAME.example with a
    header. The exception is ``file``, which applies a file over a field that Helm manages.
    """
    checked = ("pending", "healthy", "harmful")
    team = users.namespace("headers", *checked)
    users.run(team, "admin", "setup", "--allow", "objects")
    apply_policy(team, "two", signatures=2, match=_only("pending", "old"))

    def run(name: str, period: str) -> None:
        header = {"name": "Host", "value": f"www.{name}.example"}
        check = {"name": "cart", "url": f"http://{name}.example/cart", "httpHeaders": [header]}
        required = {"rollbackOnFailure": True, "observeFor": period}
        urls = [check | {"expectStatus": 200}]
        apply_policy(team, name, **required, urlChecks=urls, match=_only(name))
        users.propose(team, name, _scale(name), approver="alice")

    run("pending", "1s")
    for name in ("healthy", "harmful"):
        run(name, "10m")
        team.when(name, lambda status: status.get("progress", {}).get("observedSince"))
    team.patch("ConfigMap", "old", config_map("old"), form="apply", manager="helm")
    team.propose("file", operation=apply(config_map("new"), config_map("old", colour="blue")))
    team.planned("file")
    users.run(team, "alice", "approve", "file", "-y")


def own_approvals(users: Users) -> None:
    """Olga's own requests: one with an open review, one with a closed one, and one that is pending.

    Each request scales its own Deployment NAME.
    """
    names = ("open", "closed", "pending")
    team = users.namespace("reviews", *names)
    OnCall.of(team)
    olga = ("--as=olga", "--as-group=on-call")
    for name in names:
        users.run(team, "admin", "propose", _scale(name), "--name", name, *olga)
    for name in ("open", "closed"):
        users.run(team, "admin", "approve", name, "--break-glass", "-m=It is down.", "-y", *olga)
        team.ended(name)
    users.run(team, "alice", "review", "closed", "--object", "-m=It could wait.")
    team.when("closed", lambda status: status.get("completedOn"), "to be complete")


def second_attempt(users: Users) -> None:
    """The request ``first`` waits for ``second``, which has replaced its value and is observed."""
    team = users.namespace("later", "web")
    for name in ("first", "second"):
        action = f"kubectl set env deployment/web ATTEMPT={name}"
        safeguards = ("--rollback-on-failure", "--observe-for=14m")
        users.propose(team, name, action, *safeguards, approver="alice")
        team.when(name, lambda status: status.get("progress", {}).get("observedSince"))
    team.when("first", lambda status: "laterRequests" in status["progress"], "to wait")


def controller_reports(users: Users) -> None:
    """Two requests with the report of an autoscaler: one has ended, and one is observed.

    Each request changes the autoscaler NAME, and then restarts the Deployment NAME, which it scales.
    """
    periods = {"ended": "1s", "observed": "10m"}
    team = users.namespace("reports", *periods)
    users.run(team, "admin", "setup", "--allow", "objects")
    for name, period in periods.items():
        team.kubectl("autoscale", f"deployment/{name}", "--min=1", "--max=2")
        patch = f"""kubectl patch hpa/{name} -p '{{"spec": {{"maxReplicas": 3}}}}'"""
        safeguards = ("--rollback-on-failure", f"--observe-for={period}")
        users.propose(team, name, f"{patch} && {_restart(name)}", *safeguards, approver="alice")
        team.when(name, lambda status: status.get("controllerReports"), "to have a report")
    team.when("ended", lambda status: status.get("completedOn"), "to be complete")


def pipeline_runs(users: Users, scratch: Path) -> None:
    """The dry run of an unchanged release, and the pending request of a run with a new image.

    That request also has a variable which a colleague has already set, and its file did not have.
    """
    team = users.namespace("pipeline")
    users.run(team, "admin", "setup", "--allow", "objects")
    file, web = scratch / "web.json", workload("Deployment")
    file.write_text(json.dumps(web))
    team.kubectl("apply", "-f", str(file))
    team.settled()
    run = ("propose", "-f", str(file), "--if-changed", "--wait")
    if not is_before(users.release, "0.13.0"):
        label_as_released(team, web)
        run = (*run, "--release=web")
    users.run(team, "agent", *run, "--for=healthy")
    team.kubectl("set", "env", "deployment/web", "HOTFIX=on")
    team.settled()
    [container] = web["spec"]["template"]["spec"]["containers"]
    container |= {"image": "example/web:2", "env": [{"name": "HOTFIX", "value": "on"}]}
    file.write_text(json.dumps(web))
    users.run(team, "agent", *run, "--for=planned", "--name=release")


async def never_sent(_exchange: Exchange) -> Answer:
    await asyncio.Event().wait()
    raise AssertionError("no one sets this event")


async def _never_answered(exchange: Exchange) -> Answer:
    await exchange.passed_on()
    return await never_sent(exchange)


def rolled_back_value(users: Users) -> None:
    """A request whose value was rolled back, so that new plans are compared with it."""
    team = users.namespace("memory", "web", "rejected")
    users.disturb(team, "rejected", refused(403))
    actions = f"kubectl set env deployment/web LEVEL=debug && {_scale('rejected')}"
    users.propose(team, "rolled-back", actions, "--rollback-on-failure", approver="alice")
    team.when("rolled-back", lambda status: status.get("completedOn"), "to be complete")


def long_variables(users: Users) -> None:
    """Requests in each open state, which replace the long value of a variable with another one.

    Each request changes its own Deployment NAME. Those whose names start with ``plain`` have no
    rollback.
    """
    waiting = ("plain-pending", "plain-half-approved", "pending", "half-approved")
    running = ("plain-claimed", "plain-changed", "claimed", "changed", "observed", "rolling-back")
    team = users.namespace("variables", *waiting, *running, "rejected")
    for name in (*waiting, *running):
        team.kubectl("set", "env", f"deployment/{name}", f"BANNER={OLD_BANNER}")
        team.settled(name)
    apply_policy(team, "two", signatures=2, match=_only("plain-half-approved", "half-approved"))

    def run(name: str, *more: str, period: str = "1s") -> None:
        change = f"kubectl set env deployment/{name} 'BANNER={NEW_BANNER}'"
        rollback = ("--rollback-on-failure", f"--observe-for={period}")
        options = ("--no-rollback-on-failure",) if name.startswith("plain") else rollback
        approver = "" if name.endswith("pending") else "alice"
        users.propose(team, name, " && ".join((change, *more)), *options, approver=approver)

    for name in waiting:
        run(name)
    for name in ("plain-claimed", "claimed"):
        fault = users.disturb(team, name, never_sent)
        run(name)
        eventually(lambda fault=fault: fault.met, what=f"the change of {name}")
    for name in ("plain-changed", "changed"):
        users.disturb(team, name, _never_answered)
        run(name)
        team.becomes("Deployment", name, lambda live: NEW_BANNER in str(live["spec"]), "to change")
    run("observed", period="10m")
    team.when("observed", lambda status: status.get("progress", {}).get("observedSince"))
    users.disturb(team, "rejected", refused(403))
    users.disturb(team, "rolling-back", Exchange.passed_on, times=1)
    restoring = users.disturb(team, "rolling-back", never_sent)
    run("rolling-back", _scale("rejected"))
    eventually(lambda: restoring.met, what="the rollback of the variable")


def interrupted_steps(users: Users) -> None:
    """Plans with steps: pending, and stopped at each point of the steps and of the rollback.

    Each request scales its own Deployments NAME-1, NAME-2 and NAME-3, in this order.
    """
    names = ("pending", "before-2", "after-2", "observing", "before-back", "after-back", "back")
    team = users.namespace("steps", *(f"{name}-{step}" for name in names for step in (1, 2, 3)))
    apply_policy(team, "steps", signatures=2, match=_only("pending-1"))

    def run(name: str, period: str = "1s") -> None:
        actions = " && ".join(_scale(f"{name}-{step}") for step in (1, 2, 3))
        safeguards = ("--rollback-on-failure", f"--observe-for={period}")
        users.propose(team, name, actions, *safeguards, approver="alice")

    def run_until(name: str, step: int, happens: Happening, replicas: int) -> None:
        target = f"{name}-{step}"
        fault = users.disturb(team, target, happens)
        run(name)
        eventually(lambda: fault.met, what=f"the change of {target}")
        team.becomes(
            "Deployment", target, lambda live: live["spec"]["replicas"] == replicas, "to change"
        )

    run("pending")
    for name in ("back", "before-back", "after-back"):
        users.disturb(team, f"{name}-3", refused(403))
        users.disturb(team, f"{name}-1", Exchange.passed_on, times=1)
    run("back")
    team.when("back", lambda status: status.get("completedOn"), "to be complete")
    run_until("before-2", 2, never_sent, 1)
    run_until("after-2", 2, _never_answered, 2)
    run_until("before-back", 1, never_sent, 2)
    run_until("after-back", 1, _never_answered, 1)
    run("observing", "10m")
    team.when("observing", lambda status: status.get("progress", {}).get("observedSince"))


def interrupted_waits(users: Users) -> None:
    """Plans with waits: pending, in a wait, and suspended between two steps.

    Each request scales NAME-1, waits until the ConfigMap NAME is deleted, and scales NAME-2.
    """
    names = ("pending", "waiting", "suspended")
    team = users.namespace("waits", *(f"{name}-{step}" for name in names for step in (1, 2)))
    users.run(team, "admin", "setup", "--allow", "objects")
    team.create(*map(config_map, names))
    apply_policy(team, "two", signatures=2, match=_only("pending-1"))
    for name in names:
        wait = f"kubectl wait --for=delete configmap/{name} --timeout=14m"
        actions = f"{_scale(f'{name}-1')} && {wait} && sleep 1 && {_scale(f'{name}-2')}"
        users.propose(team, name, actions, approver="alice")
    for name in ("waiting", "suspended"):
        team.when(name, lambda status: "waitingSince" in str(status.get("progress")), "to wait")
    apply_policy(team, "stop", suspend=True, match=_only("suspended-2"))
    team.delete("ConfigMap", "suspended")
    team.when("suspended", lambda status: condition(status, "Executed")["reason"] == "Suspended")


def copies_of_config_maps(users: Users) -> None:
    """Plans that have saved a copy: one that has succeeded, and one that rolls back.

    Each request changes the ConfigMap NAME, and restarts the Deployment NAME, which uses it.
    """
    names = ("succeeded", "rolling-back")
    team = users.namespace("copies", *names, "rejected")
    users.run(team, "admin", "setup", "--allow", "objects")

    def run(name: str, *more: str) -> None:
        team.kubectl("set", "env", f"deployment/{name}", f"--from=configmap/{name}")
        team.settled(name)
        patch = f"""kubectl patch configmap/{name} -p '{{"data": {{"pool": "new"}}}}'"""
        actions = " && ".join((patch, _restart(name), *more))
        safeguards = ("--rollback-on-failure", "--observe-for=1s")
        users.propose(team, name, actions, *safeguards, approver="alice")

    team.create(*(config_map(name, pool="old") for name in names))
    run("succeeded")
    team.when("succeeded", lambda status: status.get("completedOn"), "to be complete")
    users.disturb(team, "rejected", refused(403))
    users.disturb(team, "rolling-back", Exchange.passed_on, times=1, resource="configmaps")
    restoring = users.disturb(team, "rolling-back", never_sent, resource="configmaps")
    run("rolling-back", _scale("rejected"))
    eventually(lambda: restoring.met, what="the rollback of the ConfigMap")


def interrupted_checks(users: Users) -> None:
    """Plans of format 5: pending, in a check before the first step, and in one between two steps.

    Each request scales its own Deployment NAME, but not before the ConfigMap NAME exists.
    """
    names = ("pending", "checking", "between")
    team = users.namespace("checks", *names, "first")
    users.run(team, "admin", "setup", "--allow", "objects")
    apply_policy(team, "two", signatures=2, match=_only("pending"))

    def run(name: str, *runbook: str) -> None:
        safeguards = ("--rollback-on-failure", "--observe-for=1s")
        actions = " && ".join((*runbook, _scale(name)))
        users.propose(team, name, actions, *safeguards, approver="alice")

    def created(name: str) -> str:
        return f"kubectl wait --for=create configmap/{name} --timeout=14m"

    run("pending", "kubectl get configmap/pending")
    run("checking", created("checking"))
    team.when("checking", lambda status: status["phase"] == "Approved")
    # No field shows that a check before the first step runs, so wait for one of its polls.
    path = f"/namespaces/{team.namespace}/configmaps/checking"
    read = users.proxy.inject(Fault(lambda asked: asked.path.endswith(path), Exchange.passed_on))
    eventually(lambda: read.met, what="the check to read its ConfigMap")
    run("between", _scale("first"), created("between"))
    team.when("between", lambda status: "waitingSince" in str(status.get("progress")), "to wait")


def interrupted_tests(users: Users) -> None:
    """Plans of format 6: two that are pending, and one at each point of a test.

    Each request scales its own Deployment NAME, and then runs a test of that name. The exception is
    ``timeout``, which deletes its Deployment. The tests ``passing`` and ``failing`` keep running.
    """
    names = ("pending", "created", "gated", "passing", "failing", "exited")
    team = users.namespace("tests", *names, "timeout")
    users.run(team, "admin", "setup", "--allow", "objects,pods")
    apply_policy(team, "two", signatures=2, match=_only("pending", "timeout"))
    deletion = "kubectl delete deployment/timeout --timeout=1m"
    users.propose(team, "timeout", deletion, approver="carol")

    def run(name: str, image: str) -> None:
        test = f"kubectl run {name} --rm -i --restart=Never --image={image} -- curl http://web"
        options = ("--rollback-on-failure", "--observe-for=1s", "--verify-timeout=14m")
        users.propose(team, name, f"{_scale(name)} && {test}", *options, approver="carol")

    def run_until(name: str, method: str, path: str, happens: Happening) -> None:
        def fits(asked: Asked) -> bool:
            is_dry_run = "dryRun" in asked.query or b"dryRun" in asked.body
            is_write = asked.method == method and not is_dry_run
            return is_write and f"/namespaces/{team.namespace}/{path}" in asked.path

        fault = users.proxy.inject(Fault(fits, happens))
        run(name, "example/passes")
        eventually(lambda: fault.met and team.every("Pod", f"run={name}"), what=f"{method} {path}")

    run("pending", "example/passes")
    run_until("created", "POST", "pods", _never_answered)
    run_until("gated", "PATCH", "pods/gated", never_sent)
    run_until("exited", "DELETE", "pods/exited", never_sent)
    for name in ("passing", "failing"):
        run(name, "example/runs")
        [pod] = eventually(lambda name=name: team.every("Pod", f"run={name}"), what="its pod")
        own = pod["metadata"]["name"]
        team.becomes("Pod", own, lambda pod: pod["status"]["phase"] == "Running", "to run")


def interrupted_repairs(users: Users) -> None:
    """Plans of format 5 with a baseline: one that is observed, and one that has failed.

    Each request repairs the Deployment NAME, whose pod could not be scheduled. The second one first
    scales ``healthy``, and fails at a third step. It stops before it decides what to roll back.
    """
    team = users.namespace("baselines", "healthy", "rejected")
    users.run(team, "admin", "setup", "--allow", "SetResources")

    def repair_of(name: str) -> str:
        """Create the broken Deployment, and return the command that repairs it."""
        broken = workload("Deployment", name)
        [container] = broken["spec"]["template"]["spec"]["containers"]
        container["resources"] = {"requests": {"cpu": "9000"}}
        team.create(broken)
        eventually(
            lambda: "Unschedulable" in str(team.every("Pod", f"app={name}")),
            what=f"the pod of {name} to be unschedulable",
        )
        return f"kubectl set resources deployment/{name} --requests=cpu=10m"

    safeguards = ("--rollback-on-failure", "--observe-for=10m")
    users.propose(team, "observing", repair_of("observing"), *safeguards, approver="alice")
    team.when("observing", lambda status: status.get("progress", {}).get("observedSince"))

    users.disturb(team, "rejected", refused(403))
    path = f"/namespaces/{team.namespace}/approvalrequests/weighing/status"
    users.proxy.inject(  # Hold back the write of the decision.
        Fault(
            lambda asked: asked.path.endswith(path) and b"keptSteps" in asked.body,
            never_sent,
            ALWAYS,
        )
    )
    actions = " && ".join((_scale("healthy"), repair_of("weighing"), _scale("rejected")))
    users.propose(team, "weighing", actions, *safeguards, approver="alice")
    team.when("weighing", lambda status: status.get("progress", {}).get("failure"), "to fail")


def interrupted_executions(users: Users) -> None:
    """Stop an execution at each of its points. Kill the operator immediately afterward."""
    names = ("claimed", "changed", "executing", "unrecorded", "retrying")
    team = users.namespace("moving", *names, "first", "second")
    actions = {name: _scale(name) for name in names} | {"between": _scale("first", "second")}
    for name, action in actions.items():
        users.propose(team, name, action)

    def approve(name: str) -> None:
        users.run(team, "alice", "approve", name, "-y")

    users.proxy.inject(Fault(lambda asked: "/configmaps" in asked.path, refused(503), ALWAYS))
    approve("unrecorded")
    team.ended("unrecorded", recorded=False)
    for name, target in (("claimed", "claimed"), ("between", "second")):
        fault = users.disturb(team, target, never_sent)
        approve(name)
        eventually(lambda fault=fault: fault.met, what=f"the change of {target}")
    users.disturb(team, "changed", _never_answered)
    approve("changed")
    team.becomes("Deployment", "changed", lambda live: live["spec"]["replicas"] == 2, "to change")
    users.cluster.kubectl("cordon", NODE_NAME)  # New pods wait, and with them the rollout.
    approve("executing")
    team.when("executing", lambda status: status["phase"] == "Executing")
    users.disturb(team, "retrying", refused(503))
    approve("retrying")
    team.when("retrying", lambda status: (status.get("attempts") or [{}])[0].get("finishedAt"))
