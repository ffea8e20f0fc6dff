"""Files of requests: ``propose -f`` stores what ``kubectl create -f`` stores."""

from pathlib import Path

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.plugin import People
from tests.support.for_each import for_each

FILE = """\
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  generateName: night-
spec:
  action: >
    kubectl rollout restart deployment/web
  description: >
    Connections pile up: 記憶體不足
    since 22:00.
  notBefore: 2127-01-01T22:00:00Z
  incident: 2026-11-27
  dryRun: yes
"""


@for_each("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_a_file_means_the_same_as_to_kubectl(encoding: str, people: People, tmp_path: Path) -> None:
    file = tmp_path / "request.yaml"
    file.write_text(FILE.replace("\n", "\r\n"), encoding, newline="")
    proposed = people.run("agent", "propose", "-f", str(file), "-o=json")
    assert proposed.status == Exit.DONE, proposed
    name = people.team.kubectl("create", "-f", str(file), "-o", "name", user="agent").stdout
    created = people.team.request(name.strip().rpartition("/")[2])
    assert proposed.json["spec"] == created["spec"]
    assert people.team.planned(proposed.json["metadata"]["name"])


def test_an_unknown_field_is_rejected(people: People, tmp_path: Path) -> None:
    file = tmp_path / "request.yaml"
    file.write_text(FILE.replace("notBefore", "notbefore"))
    refused = people.run("agent", "propose", "-f", str(file))
    assert refused.status == Exit.REFUSED
    assert refused.err == 'error: unknown field "spec.notbefore".\n'
