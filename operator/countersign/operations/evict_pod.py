"""EvictPod: delete one pod if its PodDisruptionBudgets allow it."""

from http import HTTPStatus

from pydantic import Field

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.pods import Pod
from countersign.errors import ApiError, RejectedError
from countersign.i18n.phrase import Phrase
from countersign.operations.bases.delete_operation import PodOperation, not_replaced
from countersign.operations.bases.eviction import evict, with_budgets
from countersign.operations.model import risk
from countersign.operations.model.command import Command
from countersign.operations.model.operation import Draft, register
from countersign.operations.model.parameters import GracePeriod, Parameters


class EvictPodParameters(Parameters):
    """Parameters of EvictPod."""

    grace_period_seconds: GracePeriod = None


@register
class EvictPod(PodOperation):
    """Deletes a pod through the eviction API."""

    parameters: EvictPodParameters = Field(default_factory=EvictPodParameters, alias="evictPod")
    headline = Phrase("Evict pod {name}")
    command = Command(
        "evict",  # kubectl has no such command, but users and agents write it.
        selector=False,
        instead={"Node": "drain"},
        sentences={"{object}": ("_do{_EVICT}",)},
    )
    verbs = ()
    other_permissions = ("create pods/eviction",)

    def adds_risk(self, draft: Draft) -> str | None:
        return risk.FORCED if self.parameters.grace_period_seconds == 0 else None

    def check(self, live: JsonObject) -> None:
        if Pod.of(live).is_static:
            raise RejectedError(
                "Invalid",
                f"{self.one.described} is a static pod: the kubelet recreates it immediately. "
                "Remove its manifest from the node instead.",
            )

    def summary(self, live: JsonObject) -> str:
        return f"Evict {self.one.described}{not_replaced(live)}"

    def options(self) -> JsonObject:
        seconds = self.parameters.grace_period_seconds
        return {} if seconds is None else {"gracePeriodSeconds": seconds}

    async def send(
        self,
        api: Api,
        path: ObjectPath,
        live: JsonObject,
        options: JsonObject,
        *,
        dry_run: bool = False,
    ) -> JsonObject | None:
        """Evict the pod. The API server's answer does not contain it, so it is returned as read.

        A dry run succeeds even if a disruption budget prevents the eviction: the impact names
        the budget, and it may allow the eviction by the time the request is approved.
        """
        try:
            await evict(api, path, options, dry_run=dry_run)
        except ApiError as error:
            if dry_run and error.code == HTTPStatus.TOO_MANY_REQUESTS:
                return live
            raise await with_budgets(api, error, Pod.of(live)) from error
        return live
