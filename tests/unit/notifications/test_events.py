"""Events: what users read in ``kubectl get events``."""

import re

from countersign.api.events import EventDraft, event_name, event_object
from tests.support.for_each import for_each
from tests.support.objects.builders import UID, request
from tests.support.virtual_time import START

SUBDOMAIN = re.compile(r"[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*")
NOTICE = EventDraft(step="end", type="Normal", reason="Succeeded", note="Done.")
NAMES = {
    "a short name": "web",
    "a name with dots": "web.v1.shop",
    "the longest name there is": "a" * 253,
    "a long name that is cut behind a dash": "a" * 239 + "-" + "b" * 13,
    "a long name that is cut behind a dot": "a" * 239 + "." + "b" * 13,
    "a long name that is cut behind many dashes": "a" * 200 + "-" * 50 + "bbb",
}


@for_each("what", NAMES)
def test_the_name_of_an_event_is_valid(what: str) -> None:
    name = event_name(request(name=NAMES[what]), NOTICE)
    assert len(name) <= 253
    assert SUBDOMAIN.fullmatch(name)
    assert name.endswith(f"-{UID[:8]}-end")


def test_the_same_event_has_the_same_name_in_every_process() -> None:
    assert event_name(request(), NOTICE) == event_name(request(version="999"), NOTICE)
    assert event_name(request(), NOTICE) == f"restart-web-{UID[:8]}-end"


def test_different_events_have_different_names() -> None:
    stale = EventDraft(step="stale-1", type="Warning", reason="Stale", note="")
    names = {
        event_name(request(), NOTICE),
        event_name(request(), stale),
        event_name(request(name="other"), NOTICE),
        event_name(request(uid="00000000-0a4c-4a44-9c46-0f5d9c3c3f10"), NOTICE),
    }
    assert len(names) == 4


def test_an_event_regards_the_request() -> None:
    event = event_object(request(), NOTICE, now=START, instance="operator-0")
    assert event["apiVersion"] == "events.k8s.io/v1"
    assert event["metadata"] == {"name": f"restart-web-{UID[:8]}-end", "namespace": "shop"}
    assert event["regarding"] == {
        "apiVersion": "countersign.dev/v1alpha1",
        "kind": "ApprovalRequest",
        "namespace": "shop",
        "name": "restart-web",
        "uid": UID,
    }
    assert (event["type"], event["reason"], event["note"]) == ("Normal", "Succeeded", "Done.")
    assert event["eventTime"] == "2026-03-01T12:00:00.000000Z"
    assert event["action"]


def test_texts_of_events_are_cut_to_the_limits_of_the_api_server() -> None:
    event_draft = EventDraft(step="end", type="Warning", reason="Failed", note="é" * 5000)
    event = event_object(request(), event_draft, now=START, instance="i" * 300)
    assert len(event["note"].encode()) == 1023
    assert len(event["reportingInstance"]) == 128
    assert len(event["reportingController"]) <= 128
    assert len(event["action"]) <= 128
