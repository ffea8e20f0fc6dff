"""Access to the cluster of ``python -m devcluster run``: programs, and the API for polling."""

import base64
import json
import os
import ssl
import subprocess
import time
from collections.abc import Callable, Iterable, Mapping
from pathlib import Path
from typing import Any, Final

import httpx

from benchmarks.repairs.objects import Manifest, manifest

APPROVERS: Final = ("carol", "erin")
_REQUEST: Final = "/apis/countersign.dev/v1alpha1/namespaces/{}/approvalrequests/{}"


class BrokenCaseError(Exception):
    """The case could not be set up, so it shows nothing about Countersign."""


def run(
    *command: str,
    stdin: str = "",
    directory: Path | None = None,
    environment: Mapping[str, str] | None = None,
) -> subprocess.CompletedProcess[str]:
    """Run a program. Its errors are part of ``stdout``."""
    return subprocess.run(
        command,
        input=stdin,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        cwd=directory,
        env={**os.environ, **(environment or {})},
        check=False,
    )


def required(result: subprocess.CompletedProcess[str]) -> str:
    """The output of a program that must succeed. Raises ``BrokenCaseError``."""
    if result.returncode:
        raise BrokenCaseError(result.stdout[-400:])
    return result.stdout


def apply(objects: Iterable[Manifest], namespace: str) -> None:
    """Apply objects as an administrator. Raises ``BrokenCaseError``."""
    if items := list(objects):
        text = json.dumps({"apiVersion": "v1", "kind": "List", "items": items})
        required(run("kubectl", "apply", "-f", "-", "-n", namespace, stdin=text))


def until(condition: Callable[[], bool], seconds: float) -> bool:
    """Poll a condition; return whether it was met in time."""
    deadline, pause = time.monotonic() + seconds, 0.3
    while not (is_met := condition()) and time.monotonic() < deadline:
        time.sleep(pause)
        pause = min(pause * 1.5, 3)
    return is_met


class Api:
    """Polls and approves without starting kubectl each time."""

    def __init__(self) -> None:
        view = run("kubectl", "config", "view", "--raw", "--flatten", "--output=json")
        config = json.loads(required(view))
        cluster = config["clusters"][0]["cluster"]
        authority = base64.b64decode(cluster["certificate-authority-data"]).decode()
        trust = ssl.create_default_context(cadata=authority)
        self._client = httpx.Client(
            base_url=cluster["server"], verify=trust, trust_env=False, timeout=90
        )
        self._tokens = {user["name"]: user["user"].get("token") for user in config["users"]}

    def are_deployments_available(self, namespace: str) -> bool:
        """Whether all Deployments of a namespace are rolled out."""
        listed = self._call("GET", f"/apis/apps/v1/namespaces/{namespace}/deployments")
        return all(
            item["status"].get("observedGeneration") == item["metadata"]["generation"]
            and not item["status"].get("unavailableReplicas")
            for item in listed["items"]
        )

    def status(self, namespace: str, name: str) -> dict[str, Any]:
        """The status of a request; empty if there is no such request."""
        answer = self._call("GET", _REQUEST.format(namespace, name))
        return dict(answer.get("status", {})) if answer["kind"] == "ApprovalRequest" else {}

    def approve(self, namespace: str, name: str, digest: str) -> None:
        """Approve as each approver. The second approval can fail if one was enough."""
        for user in APPROVERS:
            spec = {"signatures": [{"signer": user, "decision": "Approve", "plan": digest}]}
            body = manifest("countersign.dev/v1alpha1", "ApprovalRequest", name, spec=spec)
            path = f"{_REQUEST.format(namespace, name)}?fieldManager={user}"
            self._call("PATCH", path, user, json.dumps(body))

    def _call(self, method: str, path: str, user: str = "admin", body: str | None = None) -> Any:
        headers = {
            "Authorization": f"Bearer {self._tokens[user]}",
            "Content-Type": "application/apply-patch+yaml",
        }
        return self._client.request(method, path, headers=headers, content=body).json()
