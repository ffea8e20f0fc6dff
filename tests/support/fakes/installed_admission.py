"""What an API server answers about the admission policies of a complete installation."""

from typing import Any

from countersign.manifests.bundle import packaged


def admission_lists(*without: str) -> dict[str, dict[str, Any]]:
    """The lists of validating policies and of their bindings by plural, without some names."""
    kinds = {
        "validatingadmissionpolicies": "ValidatingAdmissionPolicy",
        "validatingadmissionpolicybindings": "ValidatingAdmissionPolicyBinding",
    }
    kept = [each for each in packaged() if each["metadata"]["name"] not in without]
    return {
        plural: {"items": [each for each in kept if each["kind"] == kind]}
        for plural, kind in kinds.items()
    }
