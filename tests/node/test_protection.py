"""A protected namespace, with kubelets and controllers that have only their usual permissions."""

from tests.node.workloads import deployment
from tests.support.cluster.plugin import People
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, pod
from tests.support.services.images import IMAGE

_WRITE = """
import json, os, ssl, sys, urllib.error, urllib.request
account = "/var/run/secrets/kubernetes.io/serviceaccount"
request = urllib.request.Request(
    f"https://{os.environ['KUBERNETES_SERVICE_HOST']}/api/v1/namespaces/{sys.argv[1]}/configmaps",
    json.dumps({"metadata": {"name": sys.argv[2]}}).encode(),
    {"Authorization": "Bearer " + open(account + "/token").read(), "Content-Type": "application/json"},
)
try:
    print(urllib.request.urlopen(request, context=ssl.create_default_context(cafile=account + "/ca.crt")).status)
except urllib.error.HTTPError as error:
    print(error.code, error.read().decode())
"""


def write_from_pod(tools: Team, account: str, namespace: str) -> str:
    """Create a ConfigMap with the token of a pod. Returns the API server's answer."""
    body = pod(account)
    body["spec"] |= {"serviceAccountName": account, "restartPolicy": "Never"}
    body["spec"]["containers"][0] |= {
        "image": IMAGE,
        "command": ["python", "-c", _WRITE, namespace, account],
    }
    tools.create(body)
    ended = ("Succeeded", "Failed")
    tools.becomes("Pod", account, lambda live: live["status"]["phase"] in ended, "to end")
    return tools.kubectl("logs", account).stdout


def test_only_the_writer_pod_and_approved_requests_change_a_protected_namespace(team: Team) -> None:
    tools = Team.new(team.cluster, None)
    for name in ("writer", "other"):
        tools.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name}})
        binding = team.binding("RoleBinding", "edit") | {"metadata": {"name": name}}
        binding["subjects"][0] |= {"name": name, "namespace": tools.namespace}
        team.create(binding)
    team.add(deployment())

    writer = f"{tools.namespace}/writer"
    protected = People(team).plain("protect", team.namespace, "--writer", writer, "--yes")
    assert protected.status == 0, protected.err
    probe = config_map() | {"metadata": {"generateName": "probe-"}}
    eventually(
        lambda: team.by("admin").create(probe, team.namespace).is_refusal, what="the protection"
    )

    assert write_from_pod(tools, "writer", team.namespace) == "201\n"
    rejection = write_from_pod(tools, "other", team.namespace)
    assert rejection.startswith("403 ")
    assert "countersign-protection" in rejection
    status = team.executed("restart", action="kubectl rollout restart deployment/web")
    assert status["phase"] == "Succeeded", status["message"]
    tools.delete("Pod", "writer")
    tools.delete("Pod", "other")
