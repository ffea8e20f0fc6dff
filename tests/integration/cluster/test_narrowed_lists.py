"""The API server leaves closed incidents and listed commands out of a list."""

import pytest

from countersign.api.approval_request_status import LISTED_COMMAND, WITHOUT_COMMANDS
from countersign.api.incident import OPEN_INCIDENTS
from countersign.cluster.connection import pages, selecting
from countersign.cluster.interface import ObjectPath
from countersign.schema.resources import API_VERSION, INCIDENT_PLURAL, PLURAL
from tests.support.cluster.caller import request_object
from tests.support.harnesses.contract import OpenNamespace


@pytest.mark.oldest
async def test_objects_without_the_field_stay(
    open_namespace: OpenNamespace,
) -> None:
    async with open_namespace(operator=True) as opened:
        admin, namespace = opened.admin, opened.namespace

        async def names(plural: str, fields: str) -> set[str]:
            call = selecting(ObjectPath(API_VERSION, plural, namespace).url, fields)
            found = [page async for page in pages(opened.connection, call)]
            return {item["metadata"]["name"] for page in found for item in page["items"]}

        for name in ("change", "command"):
            admin.create(request_object(name, action="x"), namespace).accepted()
        listed = {"status": {"approval": {"mode": "Automatic", "listedCommand": True}}}
        admin.merge("ApprovalRequest", namespace, "command", listed, sub="status").accepted()
        for name in ("new", "open", "resolved", "closed"):
            about = {"apiVersion": API_VERSION, "kind": "Incident", "metadata": {"name": name}}
            admin.create(about | {"spec": {"summary": name}}, namespace).accepted()
        for name in ("open", "resolved", "closed"):
            status = {"status": {"phase": name.title()}}
            admin.merge("Incident", namespace, name, status, sub="status").accepted()

        assert await names(PLURAL, WITHOUT_COMMANDS) == {"change"}
        assert await names(PLURAL, f"{LISTED_COMMAND}=true") == {"command"}
        assert await names(INCIDENT_PLURAL, OPEN_INCIDENTS) == {"new", "open"}
