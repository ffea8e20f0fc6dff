"""The chart's values for approval in chat."""

from pathlib import Path

import pytest

from countersign.notifications.config import parse_config
from tests.support.objects.chart_values import BOT, NOTIFICATIONS
from tests.support.services.helm import Helm


def test_the_relay_is_bound_only_up_to_the_risk_of_each_namespace(tmp_path: Path) -> None:
    helm = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})
    assert not [each for each in helm.template() if "relay" in each["metadata"]["name"]]
    relay = {"enabled": True, "namespaces": {"shop": "medium", "bank": "low"}}
    objects = helm.template(values={"relay": relay, "operator": {"notifications": NOTIFICATIONS}})
    assert {
        (each["metadata"].get("namespace"), each["roleRef"]["name"])
        for each in objects
        if any(subject["name"] == "countersign-relay" for subject in each.get("subjects", ()))
    } == {
        (None, "countersign-relay-reader"),
        ("bank", "countersign-relay-low"),
        ("shop", "countersign-relay-low"),
        ("shop", "countersign-relay-medium"),
    }
    [config] = (each for each in objects if each["metadata"]["name"] == "countersign-notifications")
    assert parse_config(config["data"]["notifications.yaml"]).bots["sre"].chat == BOT["chat"]


def test_buttons_without_a_relay_are_rejected(tmp_path: Path) -> None:
    helm = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})
    with pytest.raises(RuntimeError, match="The bot sre has approvals: true, but no relay"):
        helm.template(values={"operator": {"notifications": NOTIFICATIONS}})
    assert helm.template(values={"operator": {"notifications": NOTIFICATIONS | {"enabled": False}}})


def relay_objects(tmp_path: Path, operator: dict, **relay: object) -> dict[str, dict]:
    helm = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})
    operator = {"notifications": NOTIFICATIONS, **operator}
    objects = helm.template(values={"operator": operator, "relay": {"enabled": True, **relay}})
    return {
        item["kind"]: item for item in objects if item["metadata"]["name"] == "countersign-relay"
    }


def settings_of(deployment: dict) -> tuple[dict[str, str], set[str]]:
    """The environment, and the names of the additional volumes."""
    pod = deployment["spec"]["template"]["spec"]
    [container] = pod["containers"]
    volumes = {volume["name"] for volume in pod["volumes"]}
    assert len(volumes) == len(pod["volumes"]) == len(container["volumeMounts"])
    assert volumes == {mount["name"] for mount in container["volumeMounts"]}
    env = {variable["name"]: variable.get("value", "") for variable in container["env"]}
    del env["COUNTERSIGN_NOTIFICATIONS"]
    assert env.pop("COUNTERSIGN_PROBE_HOST") == ""
    return env, volumes - {"notifications", "tokens"}


def test_the_relay_inherits_the_proxy_and_public_certificates_but_no_secret(tmp_path: Path) -> None:
    proxy = {"HTTPS_PROXY": "http://proxy:3128", "NO_PROXY": "10.0.0.0/8"}
    volumes = {
        "volumes": [
            {"name": "ca", "configMap": {"name": "ca"}},
            {"name": "other", "configMap": {"name": "other"}},
            {"name": "keys", "secret": {"secretName": "keys"}},
        ],
        "volumeMounts": [
            {"name": "ca", "mountPath": "/etc/ca/"},
            {"name": "other", "mountPath": "/etc/c"},
            {"name": "keys", "mountPath": "/etc/keys"},
        ],
    }

    def inherited(ca_file: str, **relay: object) -> tuple[dict[str, str], set[str]]:
        env = proxy | {"SSL_CERT_FILE": ca_file, "COUNTERSIGN_STORE_URL": "postgresql://secret"}
        return settings_of(relay_objects(tmp_path, volumes | {"env": env}, **relay)["Deployment"])

    assert inherited("/etc/ca/ca.crt") == (proxy | {"SSL_CERT_FILE": "/etc/ca/ca.crt"}, {"ca"})
    assert inherited("/etc/keys/ca.crt") == (proxy, set())
    again = {key: items[:1] for key, items in volumes.items()}
    assert inherited("/etc/ca/ca.crt", **again) == inherited("/etc/ca/ca.crt")
    own = {
        "env": {"SSL_CERT_FILE": "/own/ca.crt", "HTTPS_PROXY": ""},
        "volumes": [{"name": "own", "configMap": {"name": "own"}}],
        "volumeMounts": [{"name": "own", "mountPath": "/own"}],
    }
    assert inherited("/etc/ca/ca.crt", **own) == (proxy | own["env"], {"own"})


def test_the_relay_has_a_service_and_can_have_a_network_policy(tmp_path: Path) -> None:
    assert "NetworkPolicy" not in relay_objects(tmp_path, {})
    peers = [{"namespaceSelector": {"matchLabels": {"team": "monitoring"}}}]
    objects = relay_objects(tmp_path, {}, allowFrom=peers)
    labels = objects["Deployment"]["spec"]["template"]["metadata"]["labels"].items()
    policy = objects["NetworkPolicy"]["spec"]
    assert policy["ingress"] == [{"from": peers, "ports": [{"port": "probes"}]}]
    assert policy["podSelector"]["matchLabels"].items() <= labels
    assert objects["Service"]["spec"]["selector"].items() <= labels


def test_a_glob_is_not_accepted_as_a_namespace(tmp_path: Path) -> None:
    with pytest.raises(RuntimeError, match=r"shop-\*"):
        relay_objects(tmp_path, {}, namespaces={"shop-*": "medium"})
