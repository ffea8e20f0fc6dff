"""What a plan says about the workloads and Services in which its steps take effect."""

from collections.abc import Iterator

from countersign.i18n.language import Language
from countersign.i18n.phrase import Phrase
from countersign.operations.impact.affected_workloads import all_affected
from countersign.operations.model.change import touches
from countersign.operations.model.plan import Plan
from countersign.operations.model.plan_format import MAX_NAMES
from countersign.operations.model.workloads import Endpoints
from countersign.schema.object_key import ObjectKey
from countersign.view.title import some

_NAMED_SERVICES = 3


def emptied_services(plan: Plan) -> dict[ObjectKey, bool]:
    """Return the Services that lose all their ready pods, even if only between two steps.

    The value is True if pods that become ready during an earlier check would prevent that.
    """
    emptied: dict[ObjectKey, bool] = {}
    for index, entry in all_affected(plan):
        if entry.endpoints and entry.endpoints.before and entry.endpoints.after == 0:
            emptied[entry.name] = emptied.get(entry.name, True) and _is_checked_switch(plan, index)
    return emptied


def _is_checked_switch(plan: Plan, index: int) -> bool:
    """Whether a step changes the selector of a Service after a check.

    Any check counts, because a plan must not reveal which pods a checked object has.
    """
    step = plan.steps[index]
    rows = (plan.steps[0].waits_before, *(earlier.waits for earlier in plan.steps[:index]))
    is_switch = step.target.kind == "Service" and touches(step.in_full, "spec.selector")
    return is_switch and any(wait.targets for row in rows for wait in row or ())


def _ends_with_checked_switch(plan: Plan, service: ObjectKey) -> bool:
    return _is_checked_switch(plan, max(i for i, e in all_affected(plan) if e.name == service))


def indirect_effects(plan: Plan, language: Language) -> Iterator[Phrase]:
    """Yield the sentences about stuck pods, and about the pods of Services."""
    if stuck := dict.fromkeys(pod for step in plan.steps for pod in step.replaces_stuck_pods or ()):
        yield Phrase(
            "Deletes pod {names} if it is not ready and blocks the rollout.",
            "Deletes pods {names} if they are not ready and block the rollout.",
        ).of(count=len(stuck), names=language.listed(stuck))
    for name, steps in list(_services(plan).items())[:_NAMED_SERVICES]:
        before, after, depends_on = steps[0].before, steps[-1].after, steps[-1].depends_on
        if before is not None:
            yield _counts(steps[-1], is_checked=_ends_with_checked_switch(plan, name)).of(
                name=name, count=before, after=after or 0, step=(depends_on or 0) + 1
            )
        elif after and depends_on is None:
            selects = Phrase(
                "{name} selects {count} ready pod.", "{name} selects {count} ready pods."
            )
            yield selects.of(name=name, count=after)


def _counts(last: Endpoints, *, is_checked: bool) -> Phrase:
    if last.depends_on is not None:
        return Phrase(
            "{name} selects {count} ready pod before the change; afterward, that depends on "
            "step {step}.",
            "{name} selects {count} ready pods before the change; afterward, that depends on "
            "step {step}.",
        )
    if last.after is None:
        return Phrase(
            "{name} selects {count} ready pod before the change, and has no selector afterward.",
            "{name} selects {count} ready pods before the change, and has no selector afterward.",
        )
    if is_checked:
        return Phrase(
            "{name} selects {count} ready pod before the change; its new selector matched "
            "{after} when the plan was made.",
            "{name} selects {count} ready pods before the change; its new selector matched "
            "{after} when the plan was made.",
        )
    return Phrase(
        "{name} selects {count} ready pod before the change, and {after} afterward.",
        "{name} selects {count} ready pods before the change, and {after} afterward.",
    )


def affected_warnings(plan: Plan, language: Language) -> Iterator[Phrase]:
    for name, steps in _services(plan).items():
        last = steps[-1]
        if ports := last.undeclared_ports:
            text = Phrase(
                "No pod of {name} declares port {ports}. Check that the pods listen there."
            )
            yield text.of(name=name, ports=language.listed(ports))
        elif last.after == 0 and not steps[0].before and last.depends_on is None:
            text = Phrase("{name} has no ready pod after this change.")
            if _ends_with_checked_switch(plan, name):
                text = Phrase(
                    "{name} has no ready pod after this change unless the newly selected pods "
                    "are ready in time."
                )
            yield text.of(name=name)
        if ports := last.removed_ports:
            text = Phrase("Clients can no longer reach {name} on port {ports}.")
            yield text.of(name=name, ports=language.listed(ports))
    entries = list(all_affected(plan))
    stuck = {
        entry.name: entry.unready_pods
        for index, entry in entries
        if entry.how == "Spec" and entry.unready_pods and not plan.steps[index].replaces_stuck_pods
    }
    for name, pods in stuck.items():
        yield Phrase(
            "The rollout of {name} waits for pods that are not ready: {pods}. They have to be "
            "deleted after the change. A request does that itself only if verification is on, and "
            "its service account may delete pods."
        ).of(name=name, pods=language.listed(pods))
    if unread := [entry.name for _, entry in entries if entry.unobserved == "Unreadable"]:
        yield Phrase(
            "{names} is not observed, because the request cannot read it. The result "
            "will not be verified.",
            "{names} are not observed, because the request cannot read them. The result "
            "will not be verified.",
        ).of(count=len({*unread}), names=some(unread, language))
    if any(entry.unobserved == "TooMany" for _, entry in entries):
        text = Phrase(
            "Only {limit} of the affected workloads are observed, so the result will not "
            "be verified."
        )
        yield text.of(limit=MAX_NAMES)


def _services(plan: Plan) -> dict[ObjectKey, list[Endpoints]]:
    services: dict[ObjectKey, list[Endpoints]] = {}
    for _, entry in all_affected(plan):
        if entry.endpoints is not None:
            services.setdefault(entry.name, []).append(entry.endpoints)
    return services
