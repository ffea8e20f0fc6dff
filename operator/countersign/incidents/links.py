"""Links from requests to incidents in other namespaces, written as ``NAMESPACE/NAME``.

An admission policy checks the permissions of the user who creates such a request. The operator
follows only links that this policy has checked.
"""

from __future__ import annotations

import re
from datetime import datetime, timedelta

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part

LINK_POLICY = "countersign-incident-links"
"""The name of the ValidatingAdmissionPolicy and of its binding."""
QUALIFIED_NAME = re.compile(r"^[a-z0-9-]+/[A-Za-z0-9.-]+$")
"""The policy's pattern. Match ``spec.incident`` as it is stored: the policy normalizes nothing."""
ACTIVATION_TIME = timedelta(seconds=5)
"""The time allowed for API servers to load a new policy, which they do asynchronously."""


def locate_incident(reference: str, namespace: str) -> tuple[str, str]:
    """Return the namespace and name of ``NAMESPACE/NAME``, or of ``NAME`` in ``namespace``."""
    other, _, name = reference.rpartition("/")
    return other or namespace, name


def incident_reference(namespace: str, name: str, seen_from: str) -> str:
    """Return how an object in the namespace ``seen_from`` refers to an incident."""
    return name if namespace == seen_from else f"{namespace}/{name}"


def was_checked(name: str, created: datetime, policy: JsonObject, binding: JsonObject) -> bool:
    """Whether the policy of this name, and its binding, were in effect at a request's creation."""
    spec = part(binding, "spec")
    denies = spec.get("policyName") == name and "Deny" in spec.get("validationActions", ())
    times = (part(each, "metadata").get("creationTimestamp") for each in (policy, binding))
    return denies and all(
        each and datetime.fromisoformat(each) + ACTIVATION_TIME <= created for each in times
    )
