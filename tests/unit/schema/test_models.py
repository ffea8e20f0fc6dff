"""What all models of custom resources share."""

import pytest
from pydantic import ValidationError

from countersign.schema.models import Model, first_problem, is_our_key
from tests.support.for_each import for_each


@for_each(
    ("key", "ours"),
    [
        ("countersign.dev/protection", True),
        ("policy.countersign.dev/a", True),
        ("countersign.dev", False),
        ("notcountersign.dev/a", False),
        ("example.com/countersign.dev", False),
    ],
)
def test_a_label_is_ours_if_its_prefix_is_our_group_or_a_part_of_it(key: str, ours: bool) -> None:
    assert is_our_key(key) is ours


class Retry(Model):
    """A part of a custom resource."""

    limit: int


@for_each(
    ("value", "within", "problem"),
    [
        ({"limit": None}, ("spec",), "spec.limit: Input should be a valid integer"),
        ({}, (), "limit: Field required"),
        (7, (), "Input should be a valid dictionary or instance of Retry"),
    ],
)
def test_a_problem_is_named_with_its_field(
    value: object, within: tuple[str, ...], problem: str
) -> None:
    with pytest.raises(ValidationError) as caught:
        Retry.model_validate(value)
    assert first_problem(caught.value, *within) == problem
