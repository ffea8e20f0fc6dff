"""A program that restarts a workload after every change of its ConfigMap."""

import hashlib
import json
from dataclasses import dataclass
from typing import Any, Literal

Method = Literal["env", "annotation", "delete"]


@dataclass(frozen=True)
class Reloader:
    """``env`` and ``annotation`` are the strategies of Stakater's Reloader."""

    method: Method = "env"
    delay: int = 3
    """Seconds from a change to the restart."""

    def patch(self, data: dict[str, str]) -> dict[str, Any] | None:
        """Return the strategic merge patch of the workload; None if it deletes all pods instead."""
        if self.method == "delete":
            return None
        digest = hashlib.sha256(json.dumps(data, sort_keys=True).encode()).hexdigest()[:40]
        if self.method == "annotation":
            annotations = {"reloader.stakater.com/last-reloaded-from": digest}
            return {"spec": {"template": {"metadata": {"annotations": annotations}}}}
        env = [{"name": "STAKATER_SETTINGS_CONFIGMAP", "value": digest}]
        return {"spec": {"template": {"spec": {"containers": [{"name": "main", "env": env}]}}}}
