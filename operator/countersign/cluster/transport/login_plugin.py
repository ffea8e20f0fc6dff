"""Runs the credential plugins of kubeconfigs (``exec``), as kubectl does.

https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
"""

from __future__ import annotations

import asyncio
import base64
import json
import os
import sys
from asyncio.subprocess import DEVNULL, PIPE
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from countersign.cluster.transport.kubeconfig import Context, KubeconfigError

_MARGIN = timedelta(seconds=10)
"""A token that expires so soon is replaced before it is sent."""
_CONFIG = "client.authentication.k8s.io/exec"
"""The extension of a cluster with settings for the plugin."""


class LoginPlugin:
    """The plugin of a context's user."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._spec: dict[str, Any] = context.user["exec"]
        self._credentials: dict[str, str] = {}
        self._expires: datetime | None = None

    async def credentials(self) -> dict[str, str]:
        """The fields of a kubeconfig's user that the plugin returns. Raises ``KubeconfigError``.

        It is run again when they have expired.
        """
        is_expired = self._expires is not None and self._expires - _MARGIN < datetime.now(UTC)
        if not self._credentials or is_expired:
            try:
                status = json.loads(await self._run())["status"]
                expires = status.get("expirationTimestamp")
                self._expires = datetime.fromisoformat(expires) if expires else None
                self._credentials = _fields(status)
            except (ValueError, LookupError, TypeError, AttributeError):
                raise self._error("its output is not an ExecCredential with a status") from None
        return self._credentials

    async def _run(self) -> bytes:
        if not self._spec.get("command"):
            raise self._error("the kubeconfig names no command")
        mode = self._spec.get("interactiveMode") or "IfAvailable"
        interactive = mode != "Never" and sys.stdin is not None and sys.stdin.isatty()
        if mode == "Always" and not interactive:
            raise self._error("it requires input, and standard input is not a terminal")
        info = {
            "apiVersion": self._spec.get("apiVersion"),
            "kind": "ExecCredential",
            "spec": {"interactive": interactive, **self._cluster()},
        }
        variables = {each["name"]: each["value"] for each in self._spec.get("env") or ()}
        try:
            process = await asyncio.create_subprocess_exec(
                *(self._spec["command"], *(self._spec.get("args") or ())),
                env={**os.environ, **variables, "KUBERNETES_EXEC_INFO": json.dumps(info)},
                stdin=None if interactive else DEVNULL,
                stdout=PIPE,  # Its standard error is for the user, such as a login code.
            )
        except OSError as error:
            hint = self._spec.get("installHint") or ""
            raise self._error(f"{error.strerror}. {hint}".strip()) from None
        output, _ = await process.communicate()
        if process.returncode:
            raise self._error(f"it exited with status {process.returncode}")
        return output

    def _cluster(self) -> dict[str, Any]:
        if not self._spec.get("provideClusterInfo"):
            return {}
        cluster = dict(self._context.cluster)
        if authority := cluster.pop("certificate-authority", None):
            data = base64.b64encode(Path(authority).read_bytes()).decode()
            cluster.setdefault("certificate-authority-data", data)
        for each in cluster.pop("extensions", None) or ():
            if each.get("name") == _CONFIG:
                cluster["config"] = each.get("extension")
        return {"cluster": cluster}

    def _error(self, why: str) -> KubeconfigError:
        command = self._spec.get("command")
        return KubeconfigError(
            f"The credential plugin {command} of context {self._context.name!r} failed: {why}."
        )


def _fields(status: dict[str, Any]) -> dict[str, str]:
    if token := status.get("token"):
        return {"token": token}
    parts = {
        "client-certificate-data": status["clientCertificateData"],
        "client-key-data": status["clientKeyData"],
    }
    return {key: base64.b64encode(each.encode()).decode() for key, each in parts.items()}
