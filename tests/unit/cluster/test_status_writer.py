"""Statuses and Events, as requests to the API server."""

import pytest
from kmock import RawHandler

from countersign.api.events import EventDraft
from countersign.cluster.interface import JsonObject
from countersign.errors import ApiError
from countersign.lifecycle.approval import transitions
from countersign.lifecycle.status_writer import KubernetesStatusWriter
from countersign.policy.decision import Cancel
from tests.support.objects.builders import (
    UID,
    after,
    approved,
    being_verified,
    request,
    with_status,
)

REQUESTS = "/apis/countersign.dev/v1alpha1/namespaces/shop/approvalrequests"
EVENTS = "/apis/events.k8s.io/v1/namespaces/shop/events"
NOTICE = EventDraft(step="end", type="Normal", reason="Succeeded", note="Done.")


def impersonated(kmock: RawHandler) -> list[str | None]:
    return [sent.headers.get("Impersonate-User") for sent in kmock]


async def test_an_event_is_posted_under_its_name_by_the_operator_itself(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    kmock[f"post {EVENTS}"] << 201 << {}
    await status_writer.post(request(), NOTICE)
    [sent] = list(kmock)
    assert sent.data["metadata"]["name"] == f"restart-web-{UID[:8]}-end"
    assert sent.data["reportingInstance"] == "operator-0"
    assert impersonated(kmock) == [None]


async def test_an_event_that_is_there_already_is_fine(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    kmock[f"post {EVENTS}"] << 409 << {"reason": "AlreadyExists", "message": "already exists"}
    await status_writer.post(request(), NOTICE)


async def test_an_event_that_cannot_be_posted_is_an_error(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    kmock[f"post {EVENTS}"] << 403 << {"message": "namespace is being terminated"}
    with pytest.raises(ApiError, match="being terminated"):
        await status_writer.post(request(), NOTICE)


async def test_a_status_is_merged_into_the_subresource_and_only_what_has_changed(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    of = approved()
    new = being_verified(of, after(2))
    kmock[f"patch {REQUESTS}/restart-web/status"] << with_status(of, new).to_json()
    saved = await status_writer.save_status(of, new)
    assert saved.status == new
    [sent] = list(kmock)
    assert sent.headers["Content-Type"] == "application/merge-patch+json"
    assert sent.data["status"]["phase"] == "Executing"
    always = {"uid", "outcome", "overwrittenSteps"}
    assert set(sent.data["status"]) == {"phase", "message", "conditions", *always}


async def test_a_conditional_write_has_uid_and_resource_version_as_preconditions(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    of = approved()
    kmock[f"patch {REQUESTS}/restart-web/status"] << of.to_json()
    assert await status_writer.save_if_unchanged(of, being_verified(of, after(2))) == of
    [sent] = list(kmock)
    assert sent.data["metadata"] == {"uid": UID, "resourceVersion": "100"}


async def test_a_request_that_the_operator_completed_is_not_read_again(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    of = approved()
    done = with_status(of, transitions.ended_unapproved(of, Cancel(), after(2)))
    answer = done.to_json()
    kmock[f"patch {REQUESTS}/restart-web/status"] << answer
    await status_writer.save_if_unchanged(of, done.status)
    assert await status_writer.completed(of.to_json()) == answer
    assert len(kmock) == 1


@pytest.mark.parametrize("items", [[approved().to_json()], []])
async def test_a_request_that_others_completed_or_deleted_is_read_at_that_exact_version(
    kmock: RawHandler, status_writer: KubernetesStatusWriter, items: list[JsonObject]
) -> None:
    kmock[f"get {REQUESTS}"] << {"items": items}
    assert await status_writer.completed(approved().to_json()) == (items[0] if items else None)
    [sent] = list(kmock)
    assert dict(sent.params) == {
        "fieldSelector": "metadata.name=restart-web",
        "resourceVersion": "100",
        "resourceVersionMatch": "Exact",
    }


async def test_a_response_that_is_not_an_approval_request_is_an_error(
    kmock: RawHandler, status_writer: KubernetesStatusWriter
) -> None:
    kmock[f"patch {REQUESTS}/restart-web/status"] << {"kind": "Status"}
    with pytest.raises(ApiError, match="is not a valid request"):
        await status_writer.save_status(approved(), being_verified(approved(), after(2)))
