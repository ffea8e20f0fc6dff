"""Evicts pods, as far as their disruption budgets allow it."""

import asyncio
from collections.abc import Iterable
from dataclasses import replace
from http import HTTPStatus

from countersign.cluster.interface import Api, JsonObject, ObjectPath
from countersign.cluster.metadata import name_of
from countersign.cluster.objects import matches, number, part
from countersign.cluster.pods import Pod
from countersign.errors import AbsentError, ApiError, ConflictError, ForbiddenError, RejectedError
from countersign.operations.model.outcome import Progress
from countersign.text.untrusted import clip

_BUDGETS_NAMED = 3
_CONCURRENT_EVICTIONS = 8
_DRY_RUN_EVICTIONS = 16
_REASONS_SHOWN = 3
_MESSAGE_LIMIT = 300
_SEVERAL = "more than one PodDisruptionBudget"


async def evict(api: Api, path: ObjectPath, options: JsonObject, *, dry_run: bool = False) -> None:
    """Evict a pod with these ``DeleteOptions``.

    Raises ``ApiError`` with code 429 if a disruption budget prevents it now, and ``RejectedError``
    if the pod can never be evicted.
    """
    body = {
        "apiVersion": "policy/v1",
        "kind": "Eviction",
        "metadata": {"name": path.name, "namespace": path.namespace},
        "deleteOptions": options,
    }
    where = replace(path, subresource="eviction")
    try:
        await api.create(where, body, dry_run=dry_run)
    except ApiError as error:
        if _SEVERAL in str(error):
            raise RejectedError(
                "Invalid",
                f"Pod {path.namespace}/{path.name} is selected by several PodDisruptionBudgets, "
                "so Kubernetes cannot evict it. Change the budgets so that only one selects it.",
            ) from error
        raise


def is_terminating(error: ApiError | RejectedError) -> bool:
    """Whether the pod's namespace is being deleted, and the pod with it.

    The API server then rejects evictions, which are objects to create, with 403.
    """
    return isinstance(error, ApiError) and "because it is being terminated" in str(error)


async def with_budgets(api: Api, error: ApiError, pod: Pod) -> ApiError:
    """Add the names of the budgets that prevent an eviction to a 429; return other errors as is."""
    if error.code != HTTPStatus.TOO_MANY_REQUESTS:
        return error
    names = exhausted(await budgets(api, pod.namespace), pod)
    if not names:
        return error
    return ApiError(
        f"Pod {pod.key} is blocked by {names}: {clip(str(error), 300)}",
        code=error.code,
        reason=error.reason,
        retry_after=error.retry_after,
    )


async def budgets(api: Api, namespace: str) -> list[JsonObject]:
    """List the budgets of a namespace; empty if they cannot be read, as they only add details."""
    path = ObjectPath("policy/v1", "poddisruptionbudgets", namespace)
    try:
        return [budget async for budget in api.select(path)]
    except ApiError:
        return []


def exhausted(found: Iterable[JsonObject], pod: Pod) -> str:
    """The names of the budgets that select this pod and allow no disruption; may be empty."""
    labels, namespace = pod.labels, pod.namespace
    names = [
        f"PodDisruptionBudget {namespace}/{clip(name_of(each)[1], 253)} (0 disruptions allowed)"
        for each in found
        if matches(part(each, "spec").get("selector"), labels)
        and number(part(each, "status"), "disruptionsAllowed") <= 0
    ]
    more = f" and {len(names) - _BUDGETS_NAMED} more" if len(names) > _BUDGETS_NAMED else ""
    return ", ".join(names[:_BUDGETS_NAMED]) + more


async def dry_run_evictions(api: Api, pods: Iterable[Pod]) -> set[str]:
    """Check that the account may evict pods, with a dry run for one pod of each namespace.

    A disruption budget that prevents an eviction now may allow it later. Returns the namespaces
    that are being deleted.
    """
    first: dict[str, Pod] = {}
    terminating = set()
    for pod in pods:
        first.setdefault(pod.namespace, pod)
    for namespace, pod in sorted(first.items())[:_DRY_RUN_EVICTIONS]:
        try:
            await _evict(api, pod, None, dry_run=True)
        except ApiError as error:
            if is_terminating(error):
                terminating.add(namespace)
            elif error.code != HTTPStatus.TOO_MANY_REQUESTS and not _is_gone(error):
                raise
    return terminating


async def evict_all(api: Api, pods: list[Pod], grace: int | None) -> Progress:
    """Evict all pods that are not being deleted. Raises ``ApiError`` if that is forbidden."""
    slots = asyncio.Semaphore(_CONCURRENT_EVICTIONS)

    async def try_to_evict(pod: Pod) -> ApiError | RejectedError | None:
        async with slots:
            try:
                await _evict(api, pod, grace)
            except (ApiError, RejectedError) as error:
                return error
            return None

    if not pods:
        return Progress("done", "no pods remain to be evicted")
    staying = [pod for pod in pods if not pod.is_leaving]
    if not staying:
        # Like kubectl, do not wait for pods that keep a namespace from being deleted.
        terminating = await dry_run_evictions(api, pods)
        if terminating.issuperset(pod.namespace for pod in pods):
            return Progress("done", "the pods that are left belong to namespaces being deleted")
    errors = await asyncio.gather(*map(try_to_evict, staying))
    held = [
        (pod, error)
        for pod, error in zip(staying, errors, strict=True)
        if error is not None and not _is_gone(error) and not is_terminating(error)
    ]
    for _, error in held:
        if isinstance(error, ForbiddenError):
            raise error
    reasons = await _reasons(api, held)
    left = "1 pod is left" if len(pods) == 1 else f"{len(pods)} pods are left"
    return Progress("underway", left + reasons, held=bool(held))


async def _evict(api: Api, pod: Pod, grace: int | None, *, dry_run: bool = False) -> None:
    options: JsonObject = {"preconditions": {"uid": pod.uid}}
    if grace is not None:
        options["gracePeriodSeconds"] = grace
    path = ObjectPath("v1", "pods", pod.namespace, pod.name)
    await evict(api, path, options, dry_run=dry_run)


def _is_gone(error: ApiError | RejectedError) -> bool:
    """Whether the pod does not exist any more; 409 means that another one has its name."""
    return isinstance(error, AbsentError | ConflictError)


async def _reasons(api: Api, held: list[tuple[Pod, ApiError | RejectedError]]) -> str:
    """Explain why the first of these pods could not be evicted."""
    reasons, known = [], {}
    for pod, error in held[:_REASONS_SHOWN]:
        if pod.namespace not in known:
            known[pod.namespace] = await budgets(api, pod.namespace)
        reason = exhausted(known[pod.namespace], pod) or clip(str(error), _MESSAGE_LIMIT)
        reasons.append(f"{pod.key} is blocked by {reason}")
    if len(held) > _REASONS_SHOWN:
        reasons.append(f"{len(held) - _REASONS_SHOWN} more are blocked")
    return "".join(f"; {each}" for each in reasons)
