"""The JSON patch that makes the edits of a rollback."""

import pytest

from countersign.errors import RejectedError
from countersign.operations.model.target import Target
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.reverse.edits import edits_between
from countersign.operations.reverse.json_patch import json_patch_of
from tests.support.for_each import for_each

SECRET = Target(kind="Secret", name="login")


def test_it_has_only_the_fields_that_differ_and_escapes_their_keys():
    before = {"metadata": {"labels": {"a/b~c": "old", "same": "1"}}}
    live = {"metadata": {"labels": {"a/b~c": "new", "same": "1", "added": "1"}}}
    assert json_patch_of(SECRET, live, list(edits_between(before, live))) == [
        {"op": "add", "path": "/metadata/labels/a~1b~0c", "value": "old"},
        {"op": "remove", "path": "/metadata/labels/added"},
    ]


@for_each(
    "path",
    [
        ["data", "password"],
        ["metadata"],
        ["metadata", "annotations"],
        ["metadata", "annotations", LAST_APPLIED],
    ],
)
def test_no_edit_can_confirm_a_guess_of_the_data_of_a_secret(path):
    with pytest.raises(RejectedError, match="cannot test the data"):
        json_patch_of(SECRET, {}, [{"op": "restore", "path": path, "was": "guess"}])
