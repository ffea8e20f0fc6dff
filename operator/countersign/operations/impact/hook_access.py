"""Finds the dangers of a hook's Job that existing pods have too, so that it gains nothing by them.

docs/contributing/rules/risk.md says who gains what.
"""

from collections.abc import Sequence
from typing import NamedTuple

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.impact.dangerous_changes import DangerousChange
from countersign.operations.impact.pods.comparison import stays_within
from countersign.operations.impact.pods.templates import PodTemplate
from countersign.operations.model.risk import Reason, Risk, of_rollout
from countersign.operations.objects.fields import value_at
from countersign.schema.object_key import ObjectKey

_OF_JOB = PodTemplate(("spec", "template"))


class Peer(NamedTuple):
    """A workload as it is before the request, or the last run of the same hook."""

    key: ObjectKey
    body: JsonObject
    template: JsonObject

    @property
    def risk(self) -> Reason:
        """The risk of running other code with its access."""
        return of_rollout(self.key.kind, self.body)[0], f"it has the access of {self.key}"


class SharedAccess(NamedTuple):
    """The ``dangers`` that do not count for a hook, and the ``risk`` that it has instead."""

    dangers: Sequence[DangerousChange]
    risk: Reason


def shared_access(
    job: JsonObject, dangers: Sequence[DangerousChange], peers: Sequence[Peer]
) -> SharedAccess | None:
    """Compare a Job with the most similar peer that has all its access; None if none has.

    The access of two peers is never added up, because no existing pod has both.
    """
    template = part(job, *_OF_JOB.path)
    comparisons = [
        SharedAccess(
            [danger for danger in dangers if _is_shared(danger, template, peer)], peer.risk
        )
        for peer in peers
        if stays_within(template, peer.template)
    ]
    useful = (shared for shared in comparisons if shared.dangers)
    return min(useful, key=lambda shared: (-len(shared.dangers), shared.risk[0].rank), default=None)


def _is_shared(danger: DangerousChange, template: JsonObject, peer: Peer) -> bool:
    """Control of the node always counts, as it does for a new command in a workload."""
    if danger.rule.at_least is Risk.CRITICAL or danger.path[:2] != _OF_JOB.path:
        return False
    if danger.rule.gives_access and _OF_JOB.gives_powers(danger.path):
        return True
    # No comparison of powers has covered it, so it has to be the same annotation or setting.
    inner = danger.path[2:]
    field = inner if inner[0] == "metadata" else inner[:2]
    return bool(value_at(template, field) == value_at(peer.template, field))
