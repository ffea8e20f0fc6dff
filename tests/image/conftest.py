"""The image, which is built before the first test that needs it."""

import pytest

from tests.support.services.images import build


@pytest.fixture(scope="session")
def image() -> str:
    """The image of this checkout."""
    return build()
