"""The targets of operations."""

from __future__ import annotations

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.target import Target


def test_a_name_from_an_alert_has_253_characters_at_most() -> None:
    target = Target(kind="Deployment", name="$(app)")
    longest = "a" * 253
    assert target.filled({"app": longest}).name == longest
    with pytest.raises(RejectedError, match="no label app with the name of a Deployment"):
        target.filled({"app": f"{longest}a"})
