"""Approved playbooks, the account that proposes them, and the incidents that they answer."""

from pathlib import Path
from typing import Any

import yaml

from tests.support.cluster.caller import OWN
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually

RESPONDER = "countersign-responder"
SAMPLE = Path("manifests/samples/responder.yaml")
ALERT = {"alertname": "KubePodCrashLooping", "container": "web"}
RESTART = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}


def case(kind: str, name: str, **spec: Any) -> JsonObject:
    return {"apiVersion": OWN, "kind": kind, "metadata": {"name": name}, "spec": spec}


def approve_playbook(team: Team, name: str, **spec: Any) -> None:
    usual = {"title": name, "symptoms": ALERT, "steps": [{"operation": RESTART}]}
    team.create(case("Playbook", name, state="Approved", **(usual | spec)), user="carol")


def opened(team: Team, name: str) -> JsonObject:
    """The status of an incident that the operator has seen."""

    def look() -> JsonObject | None:
        status: JsonObject = team.get("Incident", name).get("status") or {}
        return status if status.get("phase") else None

    return eventually(look, what=f"{name} to open")


def create_responder(team: Team) -> None:
    """Create the account that proposes playbooks."""
    team.create(*yaml.safe_load_all(SAMPLE.read_text()))
    account = team.by("admin").acting_as(f"system:serviceaccount:{team.namespace}:{RESPONDER}")
    eventually(
        lambda: account.may("create", "approvalrequests.countersign.dev", namespace=team.namespace),
        what="the account's rights to be in force",
    )
