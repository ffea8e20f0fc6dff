"""An incident with one alert, for the pages that show incidents."""

from typing import Any


def incident(name: str, summary: str) -> dict[str, Any]:
    alert = {"labels": {"alertname": "HighErrorRate", "service": "checkout"}}
    spec = {"summary": summary, "affectedServices": ["checkout"], "signals": [alert]}
    version = "countersign.dev/v1alpha1"
    return {"apiVersion": version, "kind": "Incident", "metadata": {"name": name}, "spec": spec}
