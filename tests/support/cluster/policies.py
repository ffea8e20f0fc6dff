"""ApprovalPolicies that match only one namespace, because policies are cluster-scoped."""

from datetime import UTC, datetime, timedelta
from typing import Any

from countersign.cluster.admission import ACTIVATION_TIME
from tests.support.cluster.team import JsonObject, Team
from tests.support.eventually import eventually


def policy_object(name: str, namespace: str, **spec: Any) -> JsonObject:
    """As it is sent; ``match`` adds to the namespace's own label."""
    selector = {"matchLabels": {"kubernetes.io/metadata.name": namespace}}
    match = {"namespaceSelector": selector, **spec.pop("match", {})}
    return {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalPolicy",
        "metadata": {"name": name},
        "spec": {"match": match, "require": spec},
    }


def name_of(team: Team, name: str) -> str:
    """What a test's policy is called in the cluster."""
    return f"{team.namespace}-{name}"


def apply_policy(team: Team, policy: str = "policy", **require: Any) -> str:
    """Apply a policy for the namespace, wait until the operator has read it, and return its name.

    ``from_`` stands for ``from``.
    """
    spec = {key.rstrip("_"): value for key, value in require.items()}
    name = name_of(team, policy)
    body = policy_object(name, team.namespace, **spec)
    team.by("admin").apply(body, team.namespace, manager="admin").accepted()
    verdict(team, name)
    return name


def verdict(team: Team, name: str) -> JsonObject:
    """The condition Accepted of a policy's present generation."""

    def look() -> JsonObject | None:
        live = team.get("ApprovalPolicy", name)
        generation = live["metadata"]["generation"]
        for condition in (live.get("status") or {}).get("conditions") or []:
            if condition["observedGeneration"] == generation:
                found: JsonObject = condition
                return found
        return None

    return eventually(look, what=f"{name} to be read")


def delete_policies(team: Team) -> None:
    """Remove the team's policies."""
    for policy in team.every("ApprovalPolicy"):
        if team.namespace in policy["metadata"]["name"]:
            team.delete("ApprovalPolicy", policy["metadata"]["name"])


def wait_for_admission_policy(team: Team, name: str) -> None:
    """Wait until the operator trusts an admission policy for new requests."""
    path = f"/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicybindings/{name}"
    created = team.by("admin").ask("GET", path).accepted()["metadata"]["creationTimestamp"]
    active = datetime.fromisoformat(created) + ACTIVATION_TIME + timedelta(seconds=1)
    eventually(lambda: datetime.now(UTC) > active, what="the policy to count as active")


def let_break_glass(team: Team, user: str) -> None:
    role = ("--clusterrole=countersign-break-glass", f"--user={user}")
    team.kubectl("create", "rolebinding", f"break-glass-{user}", *role)
    what = {"sub": "medium", "namespace": team.namespace}
    eventually(
        lambda: team.by(user).may("break-glass", "approvalrequests", **what),
        what="the binding to be in force",
    )
