"""Incidents that requests in other namespaces can link to."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import Any

from countersign.incidents.links import ACTIVATION_TIME, LINK_POLICY
from tests.support.cluster.caller import OWN
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.builders import incident

BINDINGS = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"


def report(team: Team, name: str, **spec: Any) -> str:
    """Create an incident. Returns ``NAMESPACE/NAME``, once the operator would follow that link."""
    body = {"apiVersion": OWN, "kind": "Incident", "metadata": {"name": name}}
    team.create({**body, "spec": incident(**spec).spec.to_json()})
    team.becomes("Incident", name, lambda each: each.get("status"), "to have a status")
    binding = team.by("admin").ask("GET", f"{BINDINGS}/{LINK_POLICY}").accepted()
    created = datetime.fromisoformat(binding["metadata"]["creationTimestamp"])
    active = created + ACTIVATION_TIME + timedelta(seconds=1)
    eventually(lambda: datetime.now(UTC) > active, what="the policy to count as active")
    return f"{team.namespace}/{name}"
