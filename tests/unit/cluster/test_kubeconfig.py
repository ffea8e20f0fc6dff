"""The identity that a kubeconfig provides. Its secrets are never shown."""

import base64
import json
import sys
import time
from contextlib import nullcontext
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
import yaml
from kubernetes.aio.config import incluster_config

from countersign.cluster.transport import credentials
from countersign.cluster.transport.credentials import load_context
from countersign.cluster.transport.kubeconfig import KubeconfigError, contexts
from tests.support.for_each import for_each

SECRET = "t0p-s3cret-token"
EMPTY = {"as": "", "client-key": "", "exec": None}


def cluster(**more: Any) -> dict[str, Any]:
    return {"name": "c", "cluster": {"server": "https://api.invalid", **more}}


def written(folder: Path, name: str = "config", **parts: Any) -> Path:
    """A kubeconfig; ``parts`` replace its own."""
    cluster = {"name": "c", "cluster": {"server": "http://127.0.0.1:1"}}
    other = {"name": "d", "cluster": {"server": "http://127.0.0.1:2"}}
    config = {
        "apiVersion": "v1",
        "kind": "Config",
        "clusters": [cluster, other],
        "users": [{"name": "alice", "user": {"token": SECRET, **EMPTY}}],
        "contexts": [
            {"name": "one", "context": {"cluster": "c", "user": "alice", "namespace": "shop"}},
            {"name": "two", "context": {"cluster": "d", "user": "alice"}},
        ],
        "current-context": "one",
    }
    path = folder / name
    path.write_text(yaml.safe_dump({**config, **parts}))
    return path


async def test_the_current_context_reports_where_and_in_which_namespace(tmp_path: Path) -> None:
    place = await load_context(str(written(tmp_path)))
    assert place.configuration.host == "http://127.0.0.1:1"
    assert place.namespace == "shop"


async def test_another_context_can_be_named(tmp_path: Path) -> None:
    place = await load_context(str(written(tmp_path)), "two")
    assert place.configuration.host == "http://127.0.0.1:2"
    assert place.namespace == "default"


async def test_the_first_kubeconfig_file_that_sets_a_value_wins(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    first = written(tmp_path, "first", **{"current-context": "two"})
    second = written(tmp_path, "second")
    monkeypatch.setenv("KUBECONFIG", f"{tmp_path / 'none'}:{first}:{second}")
    place = await load_context()
    assert place.configuration.host == "http://127.0.0.1:2"
    assert contexts() == ["one", "two", "one", "two"]


async def test_paths_are_relative_to_the_file_that_names_them(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for folder in ("clusters", "users"):
        (tmp_path / folder).mkdir()
    (tmp_path / "clusters" / "ca.crt").touch()
    (tmp_path / "users" / "token").write_text(SECRET)
    cluster = {"server": "https://127.0.0.1:1", "certificate-authority": "ca.crt"}
    user = {"name": "alice", "user": {"tokenFile": "token"}}
    first = written(tmp_path / "clusters", clusters=[{"name": "c", "cluster": cluster}], users=None)
    second = written(tmp_path / "users", users=[user], clusters=None)
    monkeypatch.setenv("KUBECONFIG", f"{first}:{second}")
    configuration = (await load_context()).configuration
    assert configuration.ssl_ca_cert == str(tmp_path / "clusters" / "ca.crt")
    assert await configuration.get_api_key_with_prefix("BearerToken") == f"Bearer {SECRET}"


@for_each(
    ("parts", "context", "says"),
    [
        ({"current-context": ""}, None, "has no current context"),
        ({}, "three", "has no context 'three'"),
        ({"clusters": []}, None, "cluster of context 'one' is missing"),
        (
            {"users": [{"name": "alice", "user": {"token": SECRET, "as": "bob"}}]},
            None,
            "impersonates",
        ),
        (
            {"users": [{"name": "alice", "user": {"exec": {"env": [{"value": SECRET}]}}}]},
            None,
            "names no command",
        ),
        ({"contexts": [{"name": "one", "context": {"token": SECRET}}]}, None, "is missing"),
        (
            {"clusters": [cluster(**{"certificate-authority": "none.crt"})]},
            None,
            r"there is no file \S+/none.crt\.",
        ),
        (
            {"clusters": [cluster(**{"certificate-authority-data": "x"})]},
            None,
            r"cannot be read: \w+\.",
        ),
        (
            {"clusters": [cluster(**{"proxy-url": f"socks5://{SECRET}@proxy"})]},
            None,
            r"its proxy is socks5\.",
        ),
    ],
)
async def test_an_invalid_kubeconfig_is_reported_without_its_secrets(
    parts: dict[str, Any], context: str | None, says: str, tmp_path: Path
) -> None:
    path = written(tmp_path, **parts)
    with pytest.raises(KubeconfigError, match=says) as rejection:
        await load_context(str(path), context)
    assert SECRET not in str(rejection.value)
    assert rejection.value.__cause__ is None


async def test_a_failing_credential_plugin_reports_why(tmp_path: Path) -> None:
    exec_ = {"apiVersion": "client.authentication.k8s.io/v1", "command": "false"}
    path = written(tmp_path, users=[{"name": "alice", "user": {"exec": exec_}}])
    with pytest.raises(
        KubeconfigError, match="plugin false of context 'one' failed: it exited with status 1"
    ):
        await load_context(str(path))
    missing = exec_ | {"command": "/nonexistent", "installHint": "Install it."}
    path = written(tmp_path, users=[{"name": "alice", "user": {"exec": missing}}])
    with pytest.raises(KubeconfigError, match=r"No such file or directory. Install it\."):
        await load_context(str(path))


TERMINAL, NO_TERMINAL = (SimpleNamespace(isatty=lambda each=each: each) for each in (True, False))
AUTHORITY = {"server": "https://api.invalid", "certificate-authority-data": "Y2E="}


@for_each(
    ("stdin", "settings", "told"),
    [
        (TERMINAL, {}, {"interactive": True}),
        (TERMINAL, {"interactiveMode": "Never"}, {"interactive": False}),
        (NO_TERMINAL, {}, {"interactive": False}),
        (None, {}, {"interactive": False}),
        (None, {"interactiveMode": "Always"}, None),
        (
            None,
            {"provideClusterInfo": True},
            {"interactive": False, "cluster": AUTHORITY | {"config": {"a": 1}}},
        ),
    ],
)
async def test_a_credential_plugin_next_to_the_kubeconfig_receives_the_exec_info(
    stdin: Any, settings: dict[str, Any], told: dict[str, Any] | None, tmp_path: Path
) -> None:
    plugin = tmp_path / "login"
    plugin.write_text(f'#!/bin/sh\necho "$KUBERNETES_EXEC_INFO" >{tmp_path}/told\necho "$ANSWER"\n')
    plugin.chmod(0o700)
    (tmp_path / "ca.crt").write_text("ca")
    extensions = [
        {"name": "client.authentication.k8s.io/exec", "extension": {"a": 1}},
        {"name": "another", "extension": {"a": 2}},
    ]
    variables = [{"name": "ANSWER", "value": '{"status": {"token": "t"}}'}]
    user = {"exec": {"apiVersion": "v1", "command": "./login", "env": variables, **settings}}
    path = written(
        tmp_path,
        clusters=[cluster(extensions=extensions, **{"certificate-authority": "ca.crt"})],
        users=[{"name": "alice", "user": user}],
    )
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(sys, "stdin", stdin)
        if told is None:
            with pytest.raises(KubeconfigError, match="standard input is not a terminal"):
                await load_context(str(path))
        else:
            await load_context(str(path))
            info = {"apiVersion": "v1", "kind": "ExecCredential", "spec": told}
            assert json.loads((tmp_path / "told").read_text()) == info


@for_each(
    ("settings", "proxy"),
    [
        ({}, "http://proxy:1"),
        ({"proxy-url": "http://own:1"}, "http://own:1"),
        ({"proxy-url": "own:1"}, "own:1"),
        ({"proxy-url": ""}, "http://proxy:1"),
    ],
)
async def test_the_proxy_is_that_of_the_context_or_of_the_environment(
    settings: dict[str, str], proxy: str | None, tmp_path: Path
) -> None:
    path = written(tmp_path, clusters=[cluster(**settings)])
    with pytest.MonkeyPatch.context() as environment:
        environment.delenv("NO_PROXY", raising=False)
        environment.setenv("HTTPS_PROXY", "http://proxy:1")
        assert (await load_context(str(path))).configuration.proxy == proxy


@for_each(("lasts", "says"), [(60, None), (-60, "has expired.* Run kubectl version")])
async def test_the_token_of_an_auth_provider_is_used_until_it_expires(
    lasts: int, says: str | None, tmp_path: Path
) -> None:
    claims = base64.urlsafe_b64encode(json.dumps({"exp": time.time() + lasts}).encode())
    token = f"header.{claims.decode().rstrip('=')}.{SECRET}"
    provider = {"name": "oidc", "config": {"id-token": token, "refresh-token": SECRET}}
    path = written(tmp_path, users=[{"name": "alice", "user": {"auth-provider": provider}}])
    with pytest.raises(KubeconfigError, match=says) if says else nullcontext():
        configuration = (await load_context(str(path))).configuration
        assert await configuration.get_api_key_with_prefix("BearerToken") == f"Bearer {token}"


async def test_an_expired_token_is_replaced_before_the_next_request(tmp_path: Path) -> None:
    """The tokens of most cloud providers can expire while a user waits."""
    tokens = tmp_path / "tokens"
    answer = {
        "apiVersion": "client.authentication.k8s.io/v1",
        "kind": "ExecCredential",
        "status": {"token": "TOKEN", "expirationTimestamp": "2020-01-01T00:00:00Z"},
    }
    script = f"echo >> {tokens}; echo '{json.dumps(answer)}' | sed s/TOKEN/$(wc -l < {tokens})/"
    plugin = {"apiVersion": answer["apiVersion"], "command": "sh", "args": ["-c", script]}
    path = written(tmp_path, users=[{"name": "alice", "user": {"exec": plugin}}])
    configuration = (await load_context(str(path))).configuration
    seen = [await configuration.get_api_key_with_prefix("BearerToken") for _ in range(2)]
    assert seen == ["Bearer 2", "Bearer 3"]


async def test_a_missing_kubeconfig_is_reported_with_the_paths_that_were_tried(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.delenv("KUBERNETES_SERVICE_HOST", raising=False)
    missing = tmp_path / "none"
    with pytest.raises(KubeconfigError, match=r"no kubeconfig at .*none"):
        await load_context(str(missing))
    monkeypatch.setenv("KUBECONFIG", str(missing))
    with pytest.raises(KubeconfigError, match=r"no kubeconfig at .*none"):
        await load_context()
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "10.0.0.1")
    with pytest.raises(KubeconfigError, match="this pod has no service account token"):
        await load_context()


async def test_in_a_pod_without_a_kubeconfig_its_service_account_is_used(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    for name, text in {"token": SECRET, "ca.crt": "a certificate", "namespace": "shop\n"}.items():
        (tmp_path / name).write_text(text)
    monkeypatch.setattr(incluster_config, "SERVICE_TOKEN_FILENAME", str(tmp_path / "token"))
    monkeypatch.setattr(incluster_config, "SERVICE_CERT_FILENAME", str(tmp_path / "ca.crt"))
    monkeypatch.setattr(credentials, "_POD_NAMESPACE", tmp_path / "namespace")
    monkeypatch.setenv("KUBECONFIG", str(tmp_path / "none"))
    monkeypatch.setenv("KUBERNETES_SERVICE_HOST", "10.0.0.1")
    monkeypatch.setenv("KUBERNETES_SERVICE_PORT", "443")
    found = await load_context()
    assert (found.configuration.host, found.namespace) == ("https://10.0.0.1:443", "shop")


async def test_a_file_that_is_not_a_kubeconfig_is_rejected(tmp_path: Path) -> None:
    path = tmp_path / "config"
    path.write_text(f"token: {SECRET}\n  : [")
    with pytest.raises(KubeconfigError, match="cannot be read") as rejection:
        await load_context(str(path))
    assert SECRET not in str(rejection.value)
    assert contexts(str(path)) == []
    path.write_text("contexts: [a, {}, {name: b}]")
    assert contexts(str(path)) == ["b"]
    path.write_text("just a text")
    with pytest.raises(KubeconfigError, match="has no current context"):
        await load_context(str(path))
