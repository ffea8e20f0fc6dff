"""Which requests a search finds."""

from typing import Any

from countersign.client.records.text_search import mentions
from tests.support.for_each import for_each
from tests.support.objects.builders import pending


@for_each(
    ("status", "text", "found"),
    [
        ({}, "SALE replicas", True),
        ({}, "from 3", True),
        ({}, "sale tomorrow", False),
        ({"plan": None}, "from 3", False),
    ],
)
def test_a_request_is_found_by_words_of_its_reason_action_and_plan(
    status: dict[str, Any], text: str, found: bool
) -> None:
    assert mentions(pending(status=status), text) is found
