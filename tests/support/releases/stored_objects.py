"""The stored objects of all releases that our models have to read, by name."""

import functools
from collections.abc import Callable

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.api.chat_link import ChatLink
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.policy.approval_policy import ApprovalPolicy
from countersign.schema.models import Model
from tests.support.for_each import Test, for_each
from tests.support.releases.released import FIRST
from tests.support.releases.stored import RECORDED, JsonObject, key_of, stored

MODELS: dict[str, type[Model]] = {
    model.__name__: model
    for model in (ApprovalRequest, ApprovalPolicy, ChatLink, Incident, Playbook)
}
INVALID = "countersign-no-such-zone"
FILES = [
    *((name, FIRST) for name in ("requests", "interrupted", "others")),
    *(("objects", release) for release in RECORDED),
]


@functools.cache
def stored_objects() -> dict[str, JsonObject]:
    """Reading them takes seconds, so only slow tests call this, and not while they are collected."""
    return {
        f"{key_of(item)} of {release}": item
        for file, release in FILES
        for item in stored(file, release)
        if item["kind"] in MODELS and item["metadata"]["name"] != INVALID
    }


def for_each_stored(kind: str = "") -> Callable[[Test], Test]:
    """Run a slow test with the ``name`` of each stored object, or of each one of a kind."""
    table = for_each("name", lambda: (name for name in stored_objects() if name.startswith(kind)))
    return lambda test: pytest.mark.slow(table(test))
