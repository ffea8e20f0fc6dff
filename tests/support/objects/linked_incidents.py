"""Incidents that requests in other namespaces can link to."""

from typing import Any

from countersign.incidents.links import LINK_POLICY
from tests.support.cluster.caller import OWN
from tests.support.cluster.policies import wait_for_admission_policy
from tests.support.cluster.team import Team
from tests.support.objects.builders import incident

BINDINGS = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings"


def report(team: Team, name: str, **spec: Any) -> str:
    """Create an incident. Returns ``NAMESPACE/NAME``, once the operator would follow that link."""
    body = {"apiVersion": OWN, "kind": "Incident", "metadata": {"name": name}}
    team.create({**body, "spec": incident(**spec).spec.to_json()})
    team.becomes("Incident", name, lambda each: each.get("status"), "to have a status")
    wait_for_admission_policy(team, LINK_POLICY)
    return f"{team.namespace}/{name}"
