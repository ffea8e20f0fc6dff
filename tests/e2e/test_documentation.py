"""The YAML that the documentation shows is what the real API server takes."""

import re
import textwrap
from copy import deepcopy
from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.api.approval_request_status import ApprovalRequestStatus
from countersign.notifications.config import parse_config
from tests.support.cluster.caller import Caller
from tests.support.cluster.team import Team
from tests.support.objects.workloads import workload

ROOT = Path(__file__).parents[2]
OWN = "countersign.dev/v1alpha1"
BLOCK = re.compile(r"```yaml\n(.*?)```", re.DOTALL)
HEREDOC = re.compile(r"<<(E\w+)\n(.*?)\n\1\n", re.DOTALL)
UNKNOWN_HERE = {
    "title": "a knowledge entry, as it is stored",
    "channels": "the file of notifications, or a part of it",
    "enabled": "the same",
    "bots": "the same",
    "routes": "the same",
    "_metadata": "the manifest of a Slack app",
    "image": "values of the Helm chart",
    "archive": "values of the Helm chart",
    "clusterName": "values of the Helm chart",
    "extraObjects": "values of the Helm chart",
    "teams": "values of the Helm chart",
    "operator": "values of the Helm chart",
    "dependencies": "a part of a parent chart",
    "metadata": "annotations of Argo CD's",
    "jobs": "a workflow of GitHub Actions",
    "route": "Alertmanager's configuration",
    "volumes": "a part of Alertmanager's pods",
    "stringData": "a patch of a Secret",
}
"""Blocks that begin like this are not for the API server."""
Block = dict[str, Any]


def blocks() -> dict[str, Block]:
    """Every block of YAML, and what is piped into kubectl, by file and line."""
    found: dict[str, Block] = {}
    for path in (*sorted(ROOT.glob("README*.md")), *sorted((ROOT / "docs").glob("*/*.md"))):
        text = path.read_text()
        matches = [(each, each[1]) for each in BLOCK.finditer(text)]
        matches += [(each, each[2]) for each in HEREDOC.finditer(text)]
        for match, block in matches:
            line = text.count("\n", 0, match.start()) + 1
            plain = textwrap.dedent(block).replace("…\n", "\n")
            for number, read in enumerate(yaml.safe_load_all(plain), 1):
                if isinstance(read, list):  # Of operations.
                    found |= {f"{path.name}:{each['type']}": {"operation": each} for each in read}
                else:
                    found[f"{path.name}:{line}:{number}"] = read
    return found


BLOCKS = {
    where: block
    for where, block in blocks().items()
    # The chart's value `checks` has the name of a policy's field.
    if next(iter(block)) not in UNKNOWN_HERE and not isinstance(block.get("checks"), dict)
}


def whole(block: Block) -> Block | None:
    """The object that a block is, or is a part of; None where it is no kind of this cluster."""
    spec = block.get("spec", block)
    if (
        block.get("kind") in ("Application", "Deployment", "Kustomization", "SealedSecret")
        or "namespaceResourceBlacklist" in spec
    ):
        return None  # A patch, and parts of Flux, Argo CD and Sealed Secrets.
    kind = block.get("kind") or _kind(spec)
    if kind == "ApprovalRequest" and not {"operation", "steps"} & spec.keys():
        spec = {"action": "kubectl delete pod web-0", **spec}
    elif "kind" in block:
        return block
    elif kind == "ApprovalPolicy":
        spec = {"match": {}, "require": spec.get("require", spec)}
    return {"apiVersion": OWN, "kind": kind, "metadata": {"name": "documented"}, "spec": spec}


def _kind(spec: Block) -> str:
    if "symptoms" in spec:
        return "Playbook"
    is_request = "operation" in spec or isinstance(spec.get("signatures"), list)
    return "ApprovalRequest" if is_request else "ApprovalPolicy"


@pytest.fixture(scope="module")
def team(cluster) -> Team:
    """Dry runs need only one namespace, and no operator."""
    return Team.new(cluster, None)


@pytest.mark.parametrize("where", BLOCKS)
def test_the_api_server_knows_every_field_of_a_documented_object(team: Team, where: str) -> None:
    if BLOCKS[where].keys() == {"status"}:  # Only the operator can write it.
        status = BLOCKS[where]["status"]
        assert ApprovalRequestStatus.model_validate(status).to_json(only=set(status)) == status
        return
    found = whole(deepcopy(BLOCKS[where]))
    if found is None:
        return
    found["metadata"].pop("namespace", None)
    admin = Caller(team.cluster)
    namespace = "" if found["kind"] == "ApprovalPolicy" else team.namespace
    answer = admin.create(found, namespace, dryRun="All")
    if "signatures" in found.get("spec", {}):  # The object is valid, but the caller is not alice.
        assert "'countersign-signatures' with binding" in answer.message
    else:
        assert answer.accepted()


REQUESTS = {
    where: block
    for where, block in BLOCKS.items()
    if block.get("kind") == "ApprovalRequest" and "signatures" not in block["spec"]
}


@pytest.mark.extended
@pytest.mark.parametrize("where", REQUESTS)
def test_a_documented_request_can_be_applied_and_gets_a_plan(cluster, operator, where: str) -> None:
    team, request = Team.new(cluster, "all"), deepcopy(REQUESTS[where])
    web = workload("Deployment", "web")
    if request["metadata"].get("namespace") == "try":  # The quickstart creates it from nginx.
        web["spec"]["template"]["spec"]["containers"][0]["name"] = "nginx"
    team.add(web, workload("Deployment", "checkout"))
    request["metadata"].pop("namespace", None)
    requester = request["spec"].get("requestedBy", "agent")
    for result in ("created", "unchanged"):
        applied = team.kubectl("apply", "-f-", user=requester, input=yaml.safe_dump(request))
        assert applied.stdout.split()[-1] == result
    assert team.planned(request["metadata"]["name"])["phase"] == "Pending"
    team.clean_up()


def test_the_documented_notification_file_is_valid() -> None:
    [whole_file] = [each for each in blocks().values() if "enabled" in each]
    assert parse_config(yaml.safe_dump(whole_file)).channels.keys() == {"sre", "audit"}
