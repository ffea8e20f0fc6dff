"""Decides whether a ValidatingAdmissionPolicy has checked a request.

The operator trusts ``spec.keep``, and a link to an incident in another namespace, only if it has.
"""

from datetime import datetime, timedelta

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part

ACTIVATION_TIME = timedelta(seconds=5)
"""The time allowed for API servers to load a new policy, which they do asynchronously."""


def was_checked(name: str, created: datetime, policy: JsonObject, binding: JsonObject) -> bool:
    """Whether the policy of this name, and its binding, were in effect at a request's creation."""
    spec = part(binding, "spec")
    denies = spec.get("policyName") == name and "Deny" in spec.get("validationActions", ())
    times = (part(each, "metadata").get("creationTimestamp") for each in (policy, binding))
    return denies and all(
        each and datetime.fromisoformat(each) + ACTIVATION_TIME <= created for each in times
    )
