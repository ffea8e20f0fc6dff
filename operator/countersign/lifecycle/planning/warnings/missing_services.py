"""Warns if a step sends traffic to a Service that does not exist. The dry run accepts that."""

from collections.abc import Sequence

from countersign.cluster.interface import Api
from countersign.evidence.checks.built_in_reports import missing_backends
from countersign.lifecycle.planning.dry_runs.dependencies import Drafted
from countersign.operations.objects.backends import ROUTES
from countersign.schema.notices import MISSING_SERVICE, Notice


async def missing_services(api: Api, drafts: Sequence[Drafted]) -> list[Notice]:
    """Return a warning for each Service that a route newly names, and that no step creates.

    Raises ``ApiError`` if a retry may help.
    """
    created = {
        f"{draft.target.namespace}/{draft.target.name}"
        for operation, draft in drafts
        if operation.one.group_kind == "Service" and not operation.is_deletion
    }
    warnings = []
    for operation, draft in drafts:
        if operation.one.group_kind not in ROUTES or draft.after is None:
            continue
        route = draft.target.key
        for service in await missing_backends(api, draft.changes, draft.after):
            if service not in created:
                text = f"{route} will send traffic to Service {service}"
                warnings.append(Notice.of(MISSING_SERVICE, f"{text}, which does not exist.", route))
    return warnings
