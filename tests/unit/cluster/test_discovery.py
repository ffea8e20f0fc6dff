"""Kinds that are not Kubernetes' own, as requests to the API server."""

import pytest
from kmock import RawHandler

from countersign.cluster import discovery
from countersign.cluster.impersonation import KubernetesApi
from countersign.cluster.interface import JsonObject
from countersign.cluster.kinds import BUILT_IN, Resource
from countersign.errors import RejectedError
from tests.support.for_each import for_each


def group(name: str, *resources: JsonObject) -> JsonObject:
    versions = [{"version": each, "resources": list(resources)} for each in ("v2", "v1")]
    return {"metadata": {"name": name}, "versions": versions}


def resource(kind: str, plural: str, *short: str, scalable: bool = False) -> JsonObject:
    return {
        "resource": plural,
        "scope": "Namespaced",
        "responseKind": {"kind": kind},
        "singularResource": kind.lower(),
        "shortNames": list(short),
        "subresources": [{"subresource": "scale"}] if scalable else [],
    }


GROUPS = {
    "items": [
        group(
            "a.example.com",
            resource("Widget", "widgets", "wd", "gad", scalable=True),
            resource("Backup", "backups", "gadget"),
        ),
        group(
            "b.example.com",
            resource("Gadget", "gadgets", "gad") | {"singularResource": "device"},
            resource("Backup", "backups"),
        ),
    ]
}
WIDGET = Resource("Widget", "a.example.com/v2", "widgets", names=("wd", "gad"), scalable=True)


async def test_kubernetes_own_kinds_are_known_without_asking(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    for each in BUILT_IN:
        assert await api.resource(each.kind, None) == each
    assert list(kmock) == []


async def test_all_other_kinds_are_asked_for_once_and_found_in_their_preferred_version(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock["get /apis"] << GROUPS
    assert await api.resource("Widget", None) == WIDGET
    assert (await api.resource("Gadget", None)).plural == "gadgets"
    [sent] = list(kmock)
    assert "APIGroupDiscoveryList" in sent.headers["Accept"]


async def test_after_a_while_they_are_asked_for_again(
    kmock: RawHandler, api: KubernetesApi, monkeypatch: pytest.MonkeyPatch
) -> None:
    kmock["get /apis"] << GROUPS
    await api.resource("Widget", None)
    monkeypatch.setattr(discovery, "REMEMBERED", -1.0)
    await api.resource("Widget", None)
    assert len(list(kmock)) == 2


async def test_a_kind_that_was_installed_since_is_found(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    answers = iter([{"items": []}, GROUPS])
    kmock["get /apis"] << (lambda: next(answers))
    with pytest.raises(RejectedError):
        await api.resource("Widget", None)
    assert await api.resource("Widget", None) == WIDGET


@for_each(
    "name",
    [
        "Widget",
        "widget",
        "widgets",
        "WIDGETS",
        "wd",
        "widgets.a.example.com",
        "widgets.a",
        "WD.a.exam",
    ],
)
async def test_a_kind_is_found_by_every_name_that_kubectl_takes(
    kmock: RawHandler, api: KubernetesApi, name: str
) -> None:
    kmock["get /apis"] << GROUPS
    assert await api.resource(name, None) == WIDGET
    older = await api.resource(name, "a.example.com/v1")
    assert older.api_version == "a.example.com/v1"


async def test_the_beginning_of_a_group_is_enough_unless_it_is_a_group_itself_or_several(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    groups = ("ops", "ops.example.com", "opsgenie.example.com")
    kmock["get /apis"] << {"items": [group(each, resource("Team", "teams")) for each in groups]}
    assert (await api.resource("team.ops", None)).group == "ops"
    assert (await api.resource("team.ops.", None)).group == "ops.example.com"
    with pytest.raises(RejectedError, match=r"teams\.opsgenie\.example\.com") as caught:
        await api.resource("team.op", None)
    assert caught.value.reason == "Ambiguous"


async def test_a_short_name_applies_only_if_no_kind_has_that_name(
    kmock: RawHandler, api: KubernetesApi
) -> None:
    kmock["get /apis"] << GROUPS
    assert (await api.resource("gadget", None)).kind == "Gadget"
    assert (await api.resource("device", None)).kind == "Gadget"


@for_each(
    ("name", "version", "message"),
    [
        ("Thing", None, "The API server has no kind Thing. Check"),
        ("widgts", None, "no kind widgts. Did you mean widgets?"),
        ("deploymnt", None, "Did you mean deployments?"),
        ("Widget", "b.example.com/v1", "b.example.com/v1 has no kind Widget"),
        ("widgets.b.example.com", None, "no kind widgets.b.example.com"),
    ],
)
async def test_an_unknown_kind_is_rejected_with_a_similar_one_as_a_suggestion(
    kmock: RawHandler, api: KubernetesApi, name: str, version: str | None, message: str
) -> None:
    kmock["get /apis"] << GROUPS
    with pytest.raises(RejectedError) as caught:
        await api.resource(name, version)
    assert caught.value.reason == "TargetNotFound"
    assert message in str(caught.value)


@for_each("name", ["Backup", "backups", "gad"])
async def test_a_name_that_several_groups_have_is_rejected_with_what_to_write_instead(
    kmock: RawHandler, api: KubernetesApi, name: str
) -> None:
    kmock["get /apis"] << GROUPS
    with pytest.raises(RejectedError, match=r"a\.example\.com/v2, b\.example\.com/v2") as caught:
        await api.resource(name, None)
    assert caught.value.reason == "Ambiguous"
    assert all(f"s.{group}.example.com" in str(caught.value) for group in "ab")
