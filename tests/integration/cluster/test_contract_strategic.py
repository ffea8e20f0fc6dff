"""One contract for strategic merges: which lists are merged by which key, and in which order."""

from dataclasses import replace
from typing import Any

import pytest

from countersign.cluster.interface import JsonObject, ObjectPath, PatchType
from tests.support.harnesses.contract import (
    ApiServer,
    config_map,
    gizmo,
    in_pod,
    pod_of,
    said,
    template,
)
from tests.support.objects.strategic_patches import MAIN, POD, SIDE, STRATEGIC


async def patched(
    api_server: ApiServer, path: ObjectPath, body: Any, form: PatchType = PatchType.STRATEGIC
) -> JsonObject:
    return await api_server.api.patch(path, body, form=form)


@pytest.mark.parametrize("what", STRATEGIC)
async def test_a_strategic_merge_knows_the_keys_of_lists(api_server: ApiServer, what: str) -> None:
    path = api_server.put(template(MAIN, SIDE, **POD))
    body, look, wanted = STRATEGIC[what]
    after = pod_of(await patched(api_server, path, in_pod(body)))
    assert look(after) == wanted


async def test_finalizers_and_labels_merge_strategically(api_server: ApiServer) -> None:
    body = config_map(labels={"a": "1"})
    body["metadata"]["finalizers"] = ["example.com/a"]
    path = api_server.put(body)
    change = {"metadata": {"finalizers": ["example.com/b"], "labels": {"b": "2"}}}
    metadata = (await patched(api_server, path, change))["metadata"]
    assert metadata["finalizers"] == ["example.com/b", "example.com/a"]
    assert metadata["labels"] == {"a": "1", "b": "2"}
    gone = {"metadata": {"$deleteFromPrimitiveList/finalizers": ["example.com/a", "example.com/b"]}}
    assert not (await patched(api_server, path, gone))["metadata"].get("finalizers")


async def test_an_element_without_its_key_is_rejected(api_server: ApiServer) -> None:
    path = api_server.put(template(MAIN, **POD))
    body = in_pod({"containers": [{"image": "example/other:1"}]})
    code, reason, words = await said(patched(api_server, path, body))
    assert (code, reason) == (500, None)
    assert "does not contain declared merge key: name" in words


async def test_a_strategic_merge_is_for_kubernetes_own_kinds(api_server: ApiServer) -> None:
    path = api_server.put(gizmo())
    for there in (path, replace(path, name="none")):
        code, reason, words = await said(patched(api_server, there, {"spec": {"size": 2}}))
        assert (code, reason) == (415, "UnsupportedMediaType")
        assert words == (
            "the body of the request was in an unknown format - accepted media types include: "
            "application/json-patch+json, application/merge-patch+json, "
            "application/apply-patch+yaml"
        )
