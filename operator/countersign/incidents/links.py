"""Links from requests to incidents in other namespaces, written as ``NAMESPACE/NAME``.

An admission policy checks the permissions of the user who creates such a request. The operator
follows only links that this policy has checked.
"""

import re

LINK_POLICY = "countersign-incident-links"
"""The name of the ValidatingAdmissionPolicy and of its binding."""
QUALIFIED_NAME = re.compile(r"^[a-z0-9-]+/[A-Za-z0-9.-]+$")
"""The policy's pattern. Match ``spec.incident`` as it is stored: the policy normalizes nothing."""


def locate_incident(reference: str, namespace: str) -> tuple[str, str]:
    """Return the namespace and name of ``NAMESPACE/NAME``, or of ``NAME`` in ``namespace``."""
    other, _, name = reference.rpartition("/")
    return other or namespace, name


def incident_reference(namespace: str, name: str, seen_from: str) -> str:
    """Return how an object in the namespace ``seen_from`` refers to an incident."""
    return name if namespace == seen_from else f"{namespace}/{name}"
