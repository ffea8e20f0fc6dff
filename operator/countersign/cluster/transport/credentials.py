"""Makes credentials for HTTPS connections: of a pod's service account, or of a kubeconfig.

The official client's errors can quote the user's whole entry, with the token. So they are replaced.
Credential plugins (``exec``) run as they do in kubectl:
https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
"""

import asyncio
import base64
import json
import os
import sys
import time
from asyncio.subprocess import DEVNULL, PIPE
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

from kubernetes.aio import config as kubernetes_config
from kubernetes.aio.client import Configuration
from kubernetes.aio.config.kube_config import FileOrData

from countersign.cluster.transport.kubeconfig import (
    Context,
    KubeconfigError,
    read_context,
)
from countersign.cluster.transport.kubectl_start import kubeconfigs
from countersign.errors import ConfigError
from countersign.network.proxies import proxy_for

_FILES = ("certificate-authority", "client-certificate", "client-key")
_INVALID = (OSError, ValueError, LookupError, TypeError, AttributeError)
_POD_NAMESPACE = Path("/var/run/secrets/kubernetes.io/serviceaccount/namespace")
_MARGIN = timedelta(seconds=10)
"""A token that expires so soon is replaced before it is sent."""
_CONFIG = "client.authentication.k8s.io/exec"
"""The extension of a cluster with settings for the plugin."""


@dataclass(frozen=True)
class KubeContext:
    """A context: the official client's configuration and the default namespace."""

    configuration: Configuration
    namespace: str


async def load_configuration() -> Configuration:
    """Load the operator's credentials: the pod's service account, or else the kubeconfig.

    Raises ``ConfigError``.
    """
    configuration = Configuration()
    with suppress(kubernetes_config.ConfigException):
        kubernetes_config.load_incluster_config(client_configuration=configuration)
        return configuration
    try:
        return (await load_context()).configuration
    except KubeconfigError as error:
        raise ConfigError(f"Cannot connect to a cluster: not running in a pod. {error}") from error


async def load_context(kubeconfig: str | None = None, context: str | None = None) -> KubeContext:
    """Load a context of the kubeconfig, by default the current one. Raises ``KubeconfigError``.

    In a pod without a kubeconfig, the pod's service account is used.
    """
    if kubeconfig is None and context is None and is_pod_without_kubeconfig():
        return _in_pod()
    found = read_context(kubeconfig, context)
    return KubeContext(await _configuration(found), found.namespace)


def is_pod_without_kubeconfig() -> bool:
    return "KUBERNETES_SERVICE_HOST" in os.environ and not any(
        each.is_file() for each in kubeconfigs()
    )


def _in_pod() -> KubeContext:
    configuration = Configuration()
    try:
        kubernetes_config.load_incluster_config(client_configuration=configuration)
        namespace = _POD_NAMESPACE.read_text().strip()
    except kubernetes_config.ConfigException, OSError:
        raise KubeconfigError(
            "There is no kubeconfig, and this pod has no service account token."
        ) from None
    return KubeContext(configuration, namespace or "default")


async def _configuration(context: Context) -> Configuration:
    """Create the official client's configuration. Runs the context's credential plugin, if any."""
    user, refresh = await _user(context)
    proxy = _proxy(context)
    cluster = context.cluster | ({"proxy-url": proxy} if proxy else {})
    config = {
        "contexts": [{"name": "it", "context": {"cluster": "it", "user": "it"}}],
        "clusters": [{"name": "it", "cluster": cluster}],
        "users": [{"name": "it", "user": user}],
    }
    configuration = Configuration()
    try:
        await kubernetes_config.load_kube_config_from_dict(
            config, context="it", client_configuration=configuration
        )
    except (*_INVALID, kubernetes_config.ConfigException) as error:
        why = _missing_file(context) or type(error).__name__
        raise KubeconfigError(
            f"The credentials of context {context.name!r} cannot be read: {why}. Does kubectl work "
            "with it?"
        ) from None
    configuration.refresh_api_key_hook = refresh  # type: ignore[assignment]
    return configuration


def _missing_file(context: Context) -> str | None:
    for key, path in (context.cluster | context.user).items():
        if key in _FILES and not Path(str(path)).is_file():
            return f"there is no file {path}"
    return None


Refresh = Callable[[Configuration], Awaitable[None] | None]
"""Called before each request, to replace the token or the client certificate."""


async def _user(context: Context) -> tuple[dict[str, Any], Refresh | None]:
    """Return a context's user with usable credentials, and a function that renews them, if any.

    A login plugin is run now, so that the returned user needs no program.
    """
    user = context.user
    if {"as", "as-uid"} & user.keys():
        raise _needs_kubectl(context, "its user impersonates another user (`as`)")
    if "auth-provider" in user:
        return {"token": _id_token(context)}, None
    if "tokenFile" in user:
        file = Path(user["tokenFile"])

        def read_again(configuration: Configuration) -> None:
            with suppress(OSError):
                token = file.read_text().strip()
                configuration.api_key["BearerToken"] = f"Bearer {token}"

        return user, read_again
    if "exec" not in user:
        return user, None
    plugin = LoginPlugin(context)

    async def log_in_again(configuration: Configuration) -> None:
        with suppress(KubeconfigError):  # The API server rejects the old credentials.
            renewed = await plugin.credentials()
            if token := renewed.get("token"):
                configuration.api_key["BearerToken"] = f"Bearer {token}"
            elif configuration.cert_file:  # The web UI removes it, to act only as its users.
                files = (FileOrData(renewed, key).as_file() for key in _FILES[1:])
                configuration.cert_file, configuration.key_file = files

    return await plugin.credentials(), log_in_again


def _id_token(context: Context) -> str:
    """The token of an ``auth-provider``. Only kubectl can renew it and save the new one."""
    config = context.user["auth-provider"].get("config") or {}
    token = str(config.get("id-token") or config.get("access-token") or "")
    try:
        payload = token.split(".")[1]
        claims = json.loads(base64.urlsafe_b64decode(f"{payload}=="))
        is_valid = claims["exp"] > time.time()
    except LookupError, ValueError, TypeError:
        is_valid = False
    if not is_valid:
        raise KubeconfigError(
            f"The login of context {context.name!r} has expired, and only kubectl can renew it. "
            "Run kubectl version, then try again."
        )
    return token


def _proxy(context: Context) -> str | None:
    """The proxy of the context or, as for kubectl, that of the environment."""
    proxy: str | None = context.cluster.get("proxy-url") or proxy_for(context.cluster["server"])
    if proxy and not proxy.startswith(("http://", "https://")) and "://" in proxy:
        raise _needs_kubectl(context, f"its proxy is {proxy.partition('://')[0]}")
    return proxy


def _needs_kubectl(context: Context, why: str) -> KubeconfigError:
    return KubeconfigError(
        f"Context {context.name!r} works only together with kubectl, and not on Windows: {why}. "
        "Only the plugin can use kubectl, if that is installed. Otherwise, switch to another "
        "context or kubeconfig."
    )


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
            except ValueError, LookupError, TypeError, AttributeError:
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
