"""Changes that are carried over. `test_predicted_patches.py` compares patches with the API server."""

import pytest

from countersign.operations.objects import accumulation
from countersign.operations.objects.accumulation import (
    InvalidPatchError,
    carried_over,
    strategic_patched,
)
from tests.support.for_each import for_each


def pod(image="a", **env):
    container = {"name": "main", "image": image}
    if env:
        container["env"] = [{"name": key, "value": value} for key, value in env.items()]
    return {"containers": [container]}


def test_changes_are_carried_over_to_a_newer_version():
    base, source, target = ({"replicas": r, "version": v} for r, v in ((1, 1), (0, 1), (1, 2)))
    assert carried_over(base, source, target) == {"replicas": 0, "version": 2}


def test_elements_of_a_list_are_carried_over_by_name():
    assert carried_over(pod(), pod("b", A="1"), pod(B="2")) == pod("b", A="1", B="2")


def test_the_target_keeps_a_value_that_both_have_changed():
    assert carried_over(pod(), pod("b"), pod("c")) == pod("c")


@for_each(
    "patch",
    [
        {"containers": [{"image": "b"}]},
        {"containers": ["main"]},
        {"$patch": "other"},
        {"$retainKeys": "containers"},
    ],
)
def test_a_malformed_patch_is_rejected(patch):
    with pytest.raises(InvalidPatchError):
        strategic_patched(pod(), patch)


def test_the_cost_of_a_patch_grows_with_its_size(monkeypatch):
    """A requester chooses the size, and planning runs in the operator's event loop."""
    compared, compact = [], accumulation.compact
    monkeypatch.setattr(accumulation, "compact", lambda v: compared.append(v) or compact(v))
    many = pod(**{f"V{number}": "1" for number in range(500)})
    assert strategic_patched(many, many) == many
    assert len(compared) < 10 * 500
