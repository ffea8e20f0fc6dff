"""RestartRollout: replace all pods of a workload, like ``kubectl rollout restart``."""

from datetime import datetime

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part, strings
from countersign.errors import RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.change import APPROVAL_TIME, Change
from countersign.operations.model.command import Command
from countersign.operations.model.operation import register
from countersign.operations.model.roles import RESTART_AND_SCALE
from countersign.operations.model.workloads import ROLLED_OUT
from countersign.schema.models import format_time

RESTARTED_AT = "kubectl.kubernetes.io/restartedAt"


@register
class RestartRollout(PatchOperation):
    """Sets an annotation of the pod template to the time of the approval."""

    headline = Phrase("Restart {name}")
    is_restart = True
    is_supporting = True
    leaves_a_change = False
    kinds = ROLLED_OUT
    command = Command(
        "rollout restart",
        all="by default",
        instead={"Pod": "delete"},
        sentences={
            "{object}": (
                "_do{_RESTART}",
                '_PERFORM _RESTART "of" target',
                "_PERFORM target _DE? _RESTART",
            )
        },
    )
    role = RESTART_AND_SCALE
    earns_trust = True
    needs_live = False

    def check(self, live: JsonObject) -> None:
        spec, where = part(live, "spec"), self.one.described
        if self.one.kind == "Deployment" and spec.get("paused"):
            raise RejectedError("Invalid", f"{where} is paused; resume its rollout first.")
        if part(spec, "updateStrategy").get("type") == "OnDelete":
            raise RejectedError(
                "Invalid",
                f"{where} has the update strategy OnDelete: a restart would replace no pod. "
                "Delete its pods instead.",
            )

    def changes(self, live: JsonObject) -> tuple[Change, ...]:
        before = strings(live, "spec", "template", "metadata", "annotations").get(RESTARTED_AT)
        field = f"spec.template.metadata.annotations[{RESTARTED_AT}]"
        return (
            Change(field=field, before=before, after=APPROVAL_TIME, signed=(RESTARTED_AT, before)),
        )

    def patch(self, live: JsonObject, approved_at: datetime) -> JsonObject:
        """Set the annotation to the microsecond, unlike kubectl, which writes seconds.

        Otherwise, two restarts within a second would be a single rollout.
        """
        annotations = {RESTARTED_AT: format_time(approved_at)}
        return {"spec": {"template": {"metadata": {"annotations": annotations}}}}

    def summary(self, live: JsonObject) -> str:
        return f"Restart {self.one.described}"

    def in_words(self, change: Change) -> bool:
        return True
