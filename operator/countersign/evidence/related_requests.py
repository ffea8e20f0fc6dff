"""Selects the stored requests that can affect what ``setbacks.compare`` finds for a plan.

This needs no models, which take far longer to validate than most plans take to make.
"""

from collections.abc import Iterable, Mapping, Sequence

from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import listed, part
from countersign.operations.model.plan_step import PlanStep
from countersign.schema.resources import KIND

type Subjects = set[tuple[str, str]]
"""The kind and name of a request's targets, of itself, and of the request that it undoes."""


def related(items: Sequence[JsonObject], steps: Iterable[PlanStep]) -> list[JsonObject]:
    subjects = dict(enumerate(map(subjects_of, items)))
    return [items[index] for index in related_keys(subjects, steps)]


def related_keys[Key](subjects: Mapping[Key, Subjects], steps: Iterable[PlanStep]) -> list[Key]:
    """Return the requests on the objects of the steps, and those that share a subject with them.

    A success on another object of a release shortens the list of what was reversed.
    """
    planned = {(step.target.kind, step.target.name) for step in steps}
    shared = planned.union(*(own for own in subjects.values() if not own.isdisjoint(planned)))
    return [key for key, own in subjects.items() if not own.isdisjoint(shared)]


def subjects_of(item: JsonObject) -> Subjects:
    targets = (part(step, "target") for step in listed(part(item, "status", "plan"), "steps"))
    names = (part(item, "metadata").get("name"), part(item, "spec").get("undoes"))
    objects = {(target.get("kind", ""), target.get("name", "")) for target in targets}
    return objects | {(KIND, name) for name in names if name}
