"""The cluster of the recommended team, as its administrator leaves it on the day before."""

import base64
import json
import re
import subprocess
import threading
from copy import deepcopy
from dataclasses import dataclass, field
from pathlib import Path

from devcluster import Cluster
from tests.node.workloads import deployment
from tests.support.cluster import recommended_team
from tests.support.cluster.recommended_team import GUIDES, USERS, write_kubeconfig
from tests.support.cluster.team import Team
from tests.support.objects.workloads import WIDGET_CRD, pod
from tests.support.services.helm import RELEASE, Helm

SAMPLES = GUIDES.parents[1] / "manifests/samples"
_ROW = re.compile(r"^\| (?P<task>[^|`]+?) \| `(?P<command>[^`]+)`", re.MULTILINE)
COMMANDS = {
    re.sub(r"\[(.*)\]\(.*\)", r"\1", row["task"]): row["command"]
    for row in _ROW.finditer((GUIDES / "everyday.md").read_text())
}
"""The command of each task on the page Everyday tasks."""
_STARTING = threading.Semaphore(2)
"""More programs at once would starve the nodes."""


@dataclass(frozen=True)
class Day:
    """Runs commands as the team's users, or as its two writers, `pipeline` and `unsealer`."""

    cluster: Cluster
    folder: Path
    used: set[str] = field(default_factory=set)

    def command(self, task: str, **replaced: str) -> str:
        """The page's command for a task, with other words for its placeholders."""
        self.used.add(task)
        text = COMMANDS[task]
        for old, new in replaced.items():
            assert old in text, f"{old} is not in {text}"
            text = text.replace(old, new)
        return text

    def env(self, user: str) -> dict[str, str]:
        return {**self.cluster.env, "KUBECONFIG": str(self.folder / f"{user}.kubeconfig")}

    def start(self, user: str, line: str) -> subprocess.Popen[str]:
        pipes = {"stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE}
        command = ["bash", "-ec", line]
        return subprocess.Popen(command, env=self.env(user), cwd=self.folder, text=True, **pipes)

    def attempt(self, user: str, line: str) -> subprocess.CompletedProcess[str]:
        with _STARTING, self.start(user, line) as process:
            out, err = process.communicate()
        return subprocess.CompletedProcess(line, process.returncode, out, err)

    def run(self, user: str, line: str) -> str:
        done = self.attempt(user, line)
        assert done.returncode == 0, f"{user}: {line}\n{done.stdout}{done.stderr}"
        return done.stdout

    def get(self, what: str, user: str = "dana") -> dict:
        return json.loads(self.run(user, f"kubectl get {what} -o json"))

    @property
    def page(self) -> str:
        """The URL that must work. These nodes have no DNS, so it has the Service's address."""
        return f"http://{self.get('service/web')['spec']['clusterIP']}:8080/page"

    def write(self, name: str, *objects: dict) -> str:
        (self.folder / name).write_text("\n---\n".join(map(json.dumps, objects)))
        return name

    def deploy(self, *objects: dict, namespace: str = "shop") -> None:
        file = self.write(f"{namespace}-{objects[0]['metadata']['name']}.json", *objects)
        self.run("pipeline", f"kubectl apply -n {namespace} -f {file}")
        for body in (body for body in objects if body["kind"] == "Deployment"):
            self.wait(f"rollout status -n {namespace} deploy/{body['metadata']['name']}")

    def wait(self, arguments: str) -> None:
        with self.start("dana", f"kubectl {arguments} --timeout=400s") as process:
            assert process.wait() == 0, process.communicate()

    # --- Requests, by their `namespace/name` --------------------------------------------------

    def propose(self, line: str, user: str = "dana") -> str:
        return self.run(user, line).split()[0]

    def status(self, key: str, condition: str) -> dict:
        """The status of a request once it has a condition."""
        namespace, name = key.split("/")
        self.wait(f"wait -n {namespace} approval/{name} --for=condition={condition}")
        return self.get(f"-n {namespace} approval/{name}")["status"]

    def approve(self, key: str, approvers: tuple[str, ...] = ("sam", "sara")) -> None:
        for user in approvers[: self.status(key, "Planned")["requiredSignatures"]]:
            self.run(user, f"kubectl countersign approve {key} -y")

    def succeeded(self, key: str) -> dict:
        status = self.status(key, "Finished")
        assert status["phase"] == "Succeeded", status["message"]
        return status

    def change(self, line: str) -> dict:
        """Propose a change, approve it, and return its status after it has succeeded."""
        self.approve(key := self.propose(line))
        return self.succeeded(key)

    def unseal(self) -> None:
        """Do what the controller of Sealed Secrets does. Its encryption is reversing the text."""
        sealed = self.get("sealedsecret/db", "unsealer")["spec"]["encryptedData"]["password"]
        data = {"password": base64.b64encode(base64.b64decode(sealed)[::-1].strip()).decode()}
        secret = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}, "data": data}
        self.run("unsealer", f"kubectl apply -f {self.write('secret.json', secret)}")


def sealed_secret(password: str) -> dict:
    text = base64.b64encode(password.ljust(600)[::-1].encode()).decode()
    about = {"apiVersion": "bitnami.com/v1alpha1", "kind": "SealedSecret"}
    return {**about, "metadata": {"name": "db"}, "spec": {"encryptedData": {"password": text}}}


def install(cluster: Cluster, folder: Path) -> Day:
    """Do all that needs an administrator. The suite has installed the teams without policies."""
    day, shop = Day(cluster, folder), Team(cluster, "shop")
    crd = deepcopy(WIDGET_CRD)
    crd["metadata"]["name"] = "sealedsecrets.bitnami.com"
    names = {"kind": "SealedSecret", "plural": "sealedsecrets"}
    crd["spec"] |= {"group": "bitnami.com", "names": names}
    crd["spec"]["versions"][0]["name"] = "v1alpha1"
    cluster.kubectl("create", "-f-", input=json.dumps(crd))
    cluster.kubectl("apply", "-f", SAMPLES / "helm-account.yaml")
    writers = recommended_team.teams()["billing"]["protection"]["writers"]
    for user, writer in zip(("pipeline", "unsealer"), writers, strict=True):
        write_kubeconfig(cluster, folder / f"{user}.kubeconfig", user, _token(cluster, writer))
    for user in USERS:
        write_kubeconfig(cluster, folder / f"{user}.kubeconfig", user)
    agent = shop.kubectl("create", "token", "claude").stdout.strip()
    write_kubeconfig(cluster, folder / "claude.kubeconfig", "claude", agent)

    service = {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"}}
    ports = [{"port": 8080}]
    day.deploy(
        deployment(replicas=2), service | {"spec": {"selector": {"app": "web"}, "ports": ports}}
    )
    teams = recommended_team.teams(day.page)
    Helm(folder, cluster.env).run("upgrade", *RELEASE, "--reuse-values", values={"teams": teams})
    for name in teams:
        cluster.kubectl("wait", f"approvalpolicy/team-{name}", "--for=condition=Accepted")
    return day


def _token(cluster: Cluster, writer: str) -> str:
    """Run a pod of a controller that may write everywhere, and return the pod's token."""
    namespace, account = writer.split("/")
    home, body = Team(cluster, namespace), pod(account)
    cluster.kubectl("create", "namespace", namespace)
    home.kubectl("create", "serviceaccount", account)
    subject = f"--serviceaccount={namespace}:{account}"
    cluster.kubectl("create", "clusterrolebinding", account, "--clusterrole=cluster-admin", subject)
    body["spec"]["serviceAccountName"] = account
    body["spec"]["containers"][0]["image"] = "localhost/web:1"
    home.add(body)
    bound = ("--bound-object-kind=Pod", f"--bound-object-name={account}")
    return home.kubectl("create", "token", account, *bound).stdout.strip()
