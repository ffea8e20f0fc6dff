"""Approvals from Git count once, approvals that wait are checked again, and authors cannot approve."""

import csv
import io
import json
import re
import shutil
import subprocess
import threading
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
import yaml

from devcluster import Options, start
from tests.support.cluster.caller import request_object
from tests.support.cluster.pipeline import GUIDE
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team, condition, temporary_team
from tests.support.cluster.users import RBAC
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map
from tests.support.services.gitops import merged, request_in_git

pytestmark = pytest.mark.oldest
RESTART = "kubectl rollout restart deployment/web"


@pytest.fixture
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        team.deploy(replicas=1)
        team.settled()
        yield team


def sync(team, name, *entries, user="gitops", **spec):
    body = request_in_git(name, signatures=list(entries), **spec)
    body["spec"]["submittedBy"] = user
    return team.by(user).apply(body, team.namespace, manager="git")


def said(team, name, words):
    """Wait for a status with these words that has counted all signatures so far."""
    generation = team.request(name)["metadata"]["generation"]

    def is_so(status):
        counted = condition(status, "Approved").get("observedGeneration", 0) >= generation
        return counted and words in status.get("message", "")

    return team.when(name, is_so, f"to say {words}")


def decide(team, name, caller, decision="Approve", **entry):
    digest = team.planned(name)["plan"]["digest"]
    signature = {"signer": caller.name, "decision": decision, "plan": digest, **entry}
    return caller.apply(request_object(name, signatures=[signature]), team.namespace, caller.name)


def bind(team, role, kind, name):
    subject = {"apiGroup": RBAC, "kind": kind, "name": name}
    team.create(team.binding("RoleBinding", role) | {"subjects": [subject]})


def test_a_deleted_request_returns_from_git_and_runs_nothing(team):
    sync(team, "restart", merged("alice")).accepted()
    assert team.ended("restart")["phase"] == "Succeeded"
    revisions = team.revisions()

    with team.cluster.operators_stopped():
        team.delete("ApprovalRequest", "restart")
        sync(team, "restart", merged("alice")).accepted()

    status = said(team, "restart", "has already counted for a request with this name")
    assert (status["phase"], team.revisions()) == ("Pending", revisions)


def test_a_requester_can_neither_fill_nor_erase_the_memory(team):
    memory = ("ConfigMap", "countersign-system", f"countersign-used-approvals.{team.namespace}")
    forged = merged("alice", recordedBy="agent")
    sync(team, "restart", forged, user="agent", requestedBy="agent").refused("sign-as")
    team.propose("restart", action=RESTART, requestedBy="agent", author="alice")
    team.planned("restart")
    team.delete("ApprovalRequest", "restart")
    sync(team, "restart", merged("alice")).accepted()
    assert team.ended("restart")["phase"] == "Succeeded"

    team.by("agent").delete(*memory).refused("cannot delete")
    erase = f"kubectl delete configmap/{memory[2]} -n {memory[1]}"
    team.propose("erase", action=erase, requestedBy="agent")
    assert team.ended("erase")["phase"] == "Failed"
    assert len(team.by("admin").get(*memory)["data"]) == 1


def test_an_account_with_all_verbs_approves_only_in_a_namespace_with_the_label(team):
    admin = team.by("admin").name
    entry, denial = (merged("dave", recordedBy=admin, decision=d) for d in ("Approve", "Deny"))

    def applied(name, *entries):
        body = request_in_git(name, signatures=list(entries), requiredSignatures=2)
        body["spec"]["submittedBy"] = admin
        return team.by("admin").apply(body, team.namespace, manager="git")

    applied("restart", entry).refused(f"setup -n {team.namespace} --git-approvals")
    applied("restart").accepted()
    applied("denied", denial).accepted()

    assert People(team).run("admin", "setup", "--git-approvals").status == 0
    eventually(lambda: applied("restart", entry).code == 200, what="the label to take effect")
    team.kubectl("label", "namespace", team.namespace, "countersign.dev/git-approvals-")
    eventually(lambda: applied("other", entry).code == 403, what="the label to be gone")
    applied("restart", entry).accepted()
    applied("restart").accepted()


@pytest.mark.parametrize("groups", [["contractors"], []], ids=["listed group", "unlisted group"])
def test_only_a_permission_that_the_operator_has_seen_can_be_lost(team, groups):
    role = "countersign-approver-medium"
    bind(team, role, "Group", "contractors")
    dana = team.by("admin").acting_as("dana", "contractors")
    team.propose("restart", action=RESTART, requestedBy="agent", requiredSignatures=2)
    eventually(lambda: decide(team, "restart", dana, groups=groups).code == 200, what="the role")
    said(team, "restart", "1 of 2")
    if groups:
        team.delete("RoleBinding", role)
        may = ("approve", "approvalrequests")
        eventually(lambda: not dana.may(*may, sub="medium", namespace=team.namespace), what="loss")

    decide(team, "restart", team.by("carol")).accepted()

    if groups:
        status = said(team, "restart", "dana's approval does not count: the user has lost")
        assert (status["phase"], status["signed"]) == ("Pending", "1/2")
        assert "has lost the permission" in " ".join(
            People(team).run("carol", "explain", "restart").out.split()
        )
    else:
        assert team.ended("restart")["approval"]["signers"] == ["dana", "carol"]


class CloudAuthorizer(BaseHTTPRequestHandler):
    """Like a cloud's authorizer, it knows a user by a field that no approval has."""

    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        spec = review["spec"]
        verb = spec.get("resourceAttributes", {}).get("verb")
        allowed = spec.get("uid") == "cloud-17" and verb in ("approve", "get", "patch")
        body = json.dumps(review | {"status": {"allowed": allowed}}).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass


@contextmanager
def cluster_with_a_webhook_authorizer(folder):
    with ThreadingHTTPServer(("127.0.0.1", 0), CloudAuthorizer) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        address = {"server": f"http://127.0.0.1:{server.server_port}"}
        config = {
            "clusters": [{"name": "cloud", "cluster": address}],
            "contexts": [{"name": "cloud", "context": {"cluster": "cloud"}}],
            "current-context": "cloud",
        }
        (folder / "webhook.json").write_text(json.dumps(config))
        flags = (
            "--authorization-mode=Webhook",  # In addition to RBAC.
            "--authorization-webhook-version=v1",
            "--authorization-webhook-cache-unauthorized-ttl=1ms",
            f"--authorization-webhook-config-file={folder / 'webhook.json'}",
        )
        with start(Options(controllers=False, apiserver_flags=flags, quiet=True)) as cluster:
            yield cluster
        server.shutdown()


@pytest.mark.extended
def test_an_approval_that_only_a_webhook_authorizer_allows_still_counts(tmp_path):
    with cluster_with_a_webhook_authorizer(tmp_path) as cluster:
        cluster.start_operator()
        team = Team.new(cluster, "all")
        team.create(config_map("settings"))
        action = "kubectl label configmap/settings tier=web"
        team.propose("label", action=action, requestedBy="agent", requiredSignatures=2)
        entry = {"signer": "dana", "plan": team.planned("label")["plan"]["digest"]}
        body = json.dumps(request_object("label", signatures=[entry]))
        as_dana = ("--as=dana", "--as-uid=cloud-17", "--field-manager=dana")
        team.kubectl("apply", "--server-side", *as_dana, "-f", "-", input=body)
        [check] = said(team, "label", "1 of 2")["signatureChecks"]
        assert check["result"] == "Unconfirmed"

        decide(team, "label", team.by("carol")).accepted()

        assert team.ended("label")["phase"] == "Succeeded"


def test_the_author_cannot_approve_by_any_route_but_can_deny(team):
    people, carol = People(team), team.by("carol")
    assert "requires a user name" in people.run("agent", "propose", RESTART, "--author=").err
    assert people.run("agent", "propose", RESTART, "--name=r", "--author=carol").status == 0
    assert re.search(r"Author:? +carol", people.run("alice", "show", "r").out)

    assert "are the author" in people.run("carol", "approve", "r", "-y").err
    decide(team, "r", carol).refused("is the author of this request")
    decide(team, "r", carol, breakGlass=True, comment="Down.").refused("is the author")
    sync(team, "from-git", merged("carol"), author="carol").refused("is the author")
    change = {"spec": {"author": None}}
    assert carol.merge("ApprovalRequest", team.namespace, "r", change).code == 422

    assert people.run("carol", "deny", "r", "-y", "-m", "Not yet.").status == 0
    assert team.ended("r")["phase"] == "Denied"
    export = people.run("admin", "history", "-o", "csv").out.removeprefix("\ufeff")
    assert [row["Author"] for row in csv.DictReader(io.StringIO(export))] == ["carol"]


@pytest.mark.skipif(not shutil.which("jq"), reason="the job requires jq")
def test_the_job_of_the_guide_names_the_author_of_a_merged_commit_or_fails(team, tmp_path):
    [job] = re.findall(r"(?s)```yaml\n(jobs:.*?)```", GUIDE.read_text())
    script = yaml.safe_load(job)["jobs"]["release"]["steps"][-1]["run"]
    subject, erin = "-x $(touch injected) Fix the cart", "oidc:erin@example.com"
    (tmp_path / "web.yaml").write_text(json.dumps(config_map("settings")))

    def git(user, *arguments):
        identity = ("-c", f"user.name={user}", "-c", f"user.email={user}@example.com")
        subprocess.run(["git", *identity, *arguments], cwd=tmp_path, check=True)

    git("bob", "init", "-qb", "main")
    git("bob", "commit", "-q", "--allow-empty", "-m", "Start")
    git("erin", "checkout", "-qb", "fix")
    git("erin", "commit", "-q", "--allow-empty", f"--message={subject}")
    git("bob", "checkout", "-q", "main")
    git("bob", "merge", "-q", "--no-ff", "--no-edit", "fix")

    def run(users):
        github = {"SERVER_URL": "https://git.example", "REPOSITORY": "shop/web", "SHA": "c0ffee"}
        env = People(team).env | {f"GITHUB_{key}": value for key, value in github.items()}
        command = script.replace("--wait --for healthy", f"-n {team.namespace} --context agent")
        return subprocess.run(
            ["bash", "-ec", command],
            cwd=tmp_path,
            env=env | {"USERS": json.dumps(users)},
            capture_output=True,
            text=True,
            check=False,
        )

    unknown = run({"bob@example.com": "oidc:bob@example.com"})
    assert (bool(unknown.returncode), team.requests()) == (True, {})
    assert "Add erin@example.com to KUBERNETES_USERS" in unknown.stderr

    assert (done := run({"erin@example.com": erin})).returncode == 0, done.stderr
    [(name, spec)] = [(n, r["spec"]) for n, r in team.requests().items() if not r["spec"]["dryRun"]]
    assert (spec["author"], spec["description"]) == (erin, subject)
    assert spec["links"] == [
        {"name": "commit", "url": "https://git.example/shop/web/commit/c0ffee"}
    ]
    author = team.by("admin").acting_as(erin, "system:masters")
    decide(team, name, author).refused("is the author")


def test_protect_and_status_name_the_approvers_who_can_act_as_a_service_account(team):
    people = People(team)
    assert people.run("admin", "setup", "--approvers=ops", "--approvers=leads").status == 0
    bind(team, "edit", "Group", "ops")

    protect = people.run("admin", "protect", team.namespace, "--dry-run").out
    status = people.run("admin", "status", "-o", "json").json

    assert "Approvers who can act as its service accounts:\n  group ops\n  If one" in protect
    assert status["impersonatingApprovers"] == {team.namespace: ["group ops"]}
    assert f"group ops in {team.namespace}" in " ".join(people.run("admin", "status").out.split())


def test_setup_limits_an_account_that_had_no_list_of_operations(team):
    done = People(team).run("admin", "setup", "--allow=restart")
    assert "Until now, the account allowed all" in " ".join(done.err.split())
    team.propose("scale", action="kubectl scale deployment/web --replicas=2", requestedBy="agent")
    assert "--allow" in team.ended("scale")["message"]
