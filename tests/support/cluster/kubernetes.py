"""What depends on the version of Kubernetes that the tests run on."""

import os
from pathlib import Path
from typing import Any

import pytest

from devcluster.older_kubernetes import is_older
from tests.support.tiers import NEEDS_NEWER_KUBERNETES

_VERSION = os.environ.get("COUNTERSIGN_KUBERNETES") or "1.37"
HAS_DEFAULTS = int(_VERSION.partition(".")[2]) >= 36
"""Whether the API server completes requests and signatures: from Kubernetes 1.36 on."""
HAS_CONSTRAINED_IMPERSONATION = HAS_DEFAULTS
"""This came with the same version."""

needs_defaults = pytest.mark.skipif(
    not HAS_DEFAULTS,
    reason="before Kubernetes 1.36 people write themselves who proposes and which plan they sign",
)
IS_OLDER = is_older(Path(os.environ.get("KUBEBUILDER_ASSETS", "")))
"""Whether `make test` has taken conda-forge's Kubernetes, to avoid a build."""
needs_holds = pytest.mark.skipif(IS_OLDER or not HAS_DEFAULTS, reason=NEEDS_NEWER_KUBERNETES)
needs_commands = pytest.mark.skipif(IS_OLDER, reason=NEEDS_NEWER_KUBERNETES)


def complete(request: dict[str, Any], user: str) -> dict[str, Any]:
    """An ApprovalRequest as this user has to write it for this API server."""
    if HAS_DEFAULTS:
        return request
    spec = {"requestedBy": user, **request["spec"]}
    if spec["requestedBy"] != user:
        spec = {"submittedBy": user, **spec}
    return {**request, "spec": spec}
