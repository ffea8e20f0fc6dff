"""The stored objects of all releases that our models have to read, by name."""

from countersign.api.approval_request import ApprovalRequest
from countersign.api.chat_link import ChatLink
from countersign.api.incident import Incident
from countersign.api.playbook import Playbook
from countersign.policy.approval_policy import ApprovalPolicy
from countersign.schema.models import Model
from tests.support.releases.released import FIRST
from tests.support.releases.stored import RECORDED, key_of, stored

MODELS: dict[str, type[Model]] = {
    model.__name__: model
    for model in (ApprovalRequest, ApprovalPolicy, ChatLink, Incident, Playbook)
}
INVALID = "countersign-no-such-zone"
FILES = [
    *((name, FIRST) for name in ("requests", "interrupted", "others")),
    *(("objects", release) for release in RECORDED),
]
STORED = {
    f"{key_of(each)} of {release}": each
    for name, release in FILES
    for each in stored(name, release)
    if each["kind"] in MODELS and each["metadata"]["name"] != INVALID
}


def names(kind: str) -> list[str]:
    return [name for name in STORED if name.startswith(f"{kind} ")]
