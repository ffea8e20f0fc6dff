"""Finds executions that only the knowledge base still has, because their requests are gone."""

from contextlib import nullcontext
from typing import Any

from countersign.api.phase import Phase
from countersign.client.api import Client
from countersign.client.errors import UnreachableError
from countersign.client.knowledge import knowledge_store
from countersign.client.records.history import Latest, Selection
from countersign.errors import ApiError, ForbiddenError
from countersign.stores.records import Execution, ExecutionFilter

_ALL = 2**31 - 1
"""A limit that every database accepts."""
_FORBIDDEN = "reading the knowledge base requires the role countersign-knowledge-reader."


async def compare_with_knowledge_base(client: Client, latest: Latest[Any]) -> None:
    """Set ``latest.unlisted``, or ``latest.not_compared`` if the knowledge base cannot be read."""
    try:
        found = await _unlisted(client, latest)
    except (ApiError, UnreachableError) as error:
        is_forbidden = isinstance(error, ForbiddenError)
        latest.not_compared = _FORBIDDEN if is_forbidden else str(error)
    else:
        latest.unlisted = [f"{each.namespace}/{each.request}" for each in found]


async def _unlisted(client: Client, latest: Latest[Any]) -> list[Execution]:
    """The executions that would be among ``latest`` if their requests existed, newest first.

    Executions do not record their requester, so a selection by requester has none. Raises
    ``ApiError`` and ``UnreachableError``.
    """
    selection = latest.selection
    if selection.requester is not None:
        return []
    wanted = ExecutionFilter(
        namespace=selection.namespace, since=latest.start, until=selection.end, limit=_ALL
    )
    async with knowledge_store(lambda: nullcontext(client)) as store:
        executions = await store.executions(wanted)
    found = {
        each.id: each
        for each in executions
        if each.id not in latest.seen and _is_selected(each, selection)
        if None in latest.covered or each.namespace in latest.covered
    }
    for namespace in latest.covered if found else ():
        # An execution is recorded just before its request gets a final phase.
        async for page in client.pages(namespace):
            for item in page:
                found.pop(item["metadata"]["uid"], None)
    return list(found.values())


def _is_selected(execution: Execution, selection: Selection) -> bool:
    phases = {Phase.SUCCEEDED if execution.success else Phase.FAILED}
    if execution.inconclusive and not execution.success:  # It may have ended as Failing.
        phases.add(Phase.SUCCEEDED)
    targets = (each.split("/", 2) for each in execution.targets)
    return not phases.isdisjoint(selection.phases) and selection.is_about(
        (kind, name) for _, kind, name in targets
    )
