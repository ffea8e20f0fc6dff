"""The result of a patch on an object that earlier patches have not changed yet."""

from __future__ import annotations

import pytest

from countersign.cluster.interface import PatchType
from countersign.operations.objects.accumulation import UnpredictableError, carried_over, stacked

STRATEGIC = PatchType.STRATEGIC


def pod(image="a", **env):
    container = {"name": "main", "image": image}
    if env:
        container["env"] = [{"name": key, "value": value} for key, value in env.items()]
    return {"containers": [container]}


def test_a_field_can_be_set_back_to_its_present_value():
    present, earlier = {"replicas": 2, "x": 1}, {"replicas": 0, "x": 5}
    assert stacked(present, earlier, present, {"replicas": 2}, STRATEGIC) == {"replicas": 2, "x": 5}


def test_elements_of_a_list_are_merged_by_name():
    patch = {"containers": [{"name": "main", "env": [{"name": "B", "value": "2"}]}]}
    assert stacked(pod(), pod("b", A="1"), pod(B="2"), patch, STRATEGIC) == pod("b", A="1", B="2")


def test_what_an_earlier_patch_added_can_be_removed():
    patch = {"containers": [{"name": "main", "env": [{"name": "A", "$patch": "delete"}]}]}
    assert stacked(pod(), pod(A="1"), pod(), patch, STRATEGIC) == pod()


def test_what_an_earlier_patch_removed_does_not_return():
    present, patch = {"labels": {"a": "1"}}, {"labels": {"b": "2"}}
    assert stacked(present, {}, {"labels": {"a": "1", "b": "2"}}, patch, STRATEGIC) == patch


def test_a_merge_patch_replaces_a_list():
    assert stacked(pod(), pod(A="1"), pod("b"), pod("b"), PatchType.MERGE) == pod("b")


def test_the_index_in_a_json_patch_names_an_element():
    patch = [{"op": "replace", "path": "/containers/0/image", "value": "b"}]
    assert stacked(pod(), pod(A="1"), pod("b"), patch, PatchType.JSON) == pod("b", A="1")


def test_an_index_into_a_list_that_was_changed_is_unpredictable():
    patch = [{"op": "remove", "path": "/containers/0/env/0"}]
    with pytest.raises(UnpredictableError):
        stacked(pod(A="1"), pod(B="2", A="1"), pod(), patch, PatchType.JSON)


def test_a_list_that_is_merged_by_an_unknown_key_is_unpredictable():
    http, https, admin = ({"port": each} for each in (80, 443, 9000))
    present, earlier, result = ({"ports": [http, *more]} for more in ((), (https,), (admin,)))
    with pytest.raises(UnpredictableError):
        stacked(present, earlier, result, {"ports": [admin]}, STRATEGIC)


def test_changes_are_carried_over_to_a_newer_version():
    base, changed, present = ({"replicas": r, "version": v} for r, v in ((1, 1), (0, 1), (1, 2)))
    assert carried_over(base, changed, present) == {"replicas": 0, "version": 2}
