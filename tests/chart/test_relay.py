"""The chart's values for approval in chat."""

from __future__ import annotations

from pathlib import Path

from countersign.notifications.config import parse_config
from tests.support.services.helm import Helm

BOT = {"service": "telegram", "chat": "-1001234567890", "token": {"env": "T"}, "approvals": True}


def test_the_relay_is_bound_only_up_to_the_risk_of_each_namespace(tmp_path: Path) -> None:
    helm = Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})
    assert not [each for each in helm.template() if "relay" in each["metadata"]["name"]]
    notifications = {"bots": {"sre": BOT}, "routes": [{"channels": ["sre"]}]}
    relay = {"enabled": True, "namespaces": {"shop": "medium", "bank": "low"}}
    objects = helm.template(values={"relay": relay, "operator": {"notifications": notifications}})
    assert {
        (each["metadata"].get("namespace"), each["roleRef"]["name"])
        for each in objects
        if "roleRef" in each and each["subjects"][0]["name"] == "countersign-relay"
    } == {
        (None, "countersign-relay-reader"),
        ("bank", "countersign-relay-low"),
        ("shop", "countersign-relay-low"),
        ("shop", "countersign-relay-medium"),
    }
    [config] = (each for each in objects if each["metadata"]["name"] == "countersign-notifications")
    assert parse_config(config["data"]["notifications.yaml"]).bots["sre"].chat == BOT["chat"]
