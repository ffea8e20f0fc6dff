"""Tells whether a value that a plan hides may have changed.

A digest of the value would let anyone who can read the request check guesses, and the object's
``resourceVersion`` changes with every status.
"""

from pydantic import Field

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import number, part, strings
from countersign.schema.models import LeanModel

DEPLOYMENT_REVISION = "deployment.kubernetes.io/revision"
TEMPLATE_GENERATION = "deprecated.daemonset.template.generation"
"""The API server counts the templates of a DaemonSet in this annotation."""
_LONGEST = 253


class TemplateVersion(LeanModel):
    """The version of a pod template."""

    generation: int = Field(default=0, description="The object's metadata.generation.", ge=0)
    revision: str | None = Field(
        default=None,
        description="The revision of the template, if its controller has reported one.",
        max_length=_LONGEST,
    )

    @classmethod
    def of(cls, live: JsonObject) -> TemplateVersion:
        generation = number(part(live, "metadata"), "generation")
        return cls(generation=generation, revision=_revision(live)[:_LONGEST] or None)

    def is_current(self, now: TemplateVersion) -> bool:
        """Whether the template is known to be the same. Scaling changes only the generation."""
        has_same_revision = self.revision is not None and self.revision == now.revision
        return has_same_revision or self.generation == now.generation


def is_unobserved(live: JsonObject) -> bool:
    """Whether the controller of a workload has not seen its latest spec yet."""
    seen = number(part(live, "status"), "observedGeneration")
    return seen < number(part(live, "metadata"), "generation")


def _revision(live: JsonObject) -> str:
    """Return what the object records as the revision of its present template; empty if nothing."""
    annotations, status = strings(live, "metadata", "annotations"), part(live, "status")
    kind = live.get("kind") if live.get("apiVersion") == "apps/v1" else None
    if kind == "DaemonSet":
        return annotations.get(TEMPLATE_GENERATION, "")
    # A paused Deployment gets no revision for a new template.
    if is_unobserved(live) or part(live, "spec").get("paused"):
        return ""
    if kind == "Deployment":
        return annotations.get(DEPLOYMENT_REVISION, "")
    return str(status.get("updateRevision", "")) if kind == "StatefulSet" else ""
