"""Decodes objects of the API server as models.

The models are imported when they are needed, because that takes longer than most requests.
"""

from collections.abc import Iterable

lazy from pydantic import ValidationError

from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.telemetry.unreadable import warn_unreadable_item
lazy from countersign.api.approval_request import ApprovalRequest
lazy from countersign.schema.models import Model, first_problem


def read(item: JsonObject) -> ApprovalRequest:
    """The model of a request. Raises ``ClientError`` if this version cannot read it."""
    return read_as(ApprovalRequest, item)


def read_or_none(item: JsonObject) -> ApprovalRequest | None:
    """The model of a request; None, with a warning, if this version cannot read it."""
    return next(iter(readable(ApprovalRequest, [item])), None)


def is_listed_command(item: JsonObject) -> bool:
    """``ApprovalRequest.is_listed_command`` without the model, for lists that leave these out."""
    return bool(part(item, "status", "approval").get("listedCommand"))


def readable[Found: Model](model: type[Found], items: Iterable[JsonObject]) -> list[Found]:
    """The models of the objects that this version can read. A warning names the others."""
    found = []
    for item in items:
        try:
            found.append(model.model_validate(item))
        except ValidationError as error:
            if item:  # An empty one stands for an object that does not exist.
                warn_unreadable_item(model.__name__, item, error)
    return found


def read_as[Found: "Model"](model: type[Found], item: JsonObject) -> Found:
    """The model of an object. Raises ``ClientError`` if this version cannot read it."""
    try:
        return model.model_validate(item)
    except ValidationError as error:
        raise ClientError(
            f"This version of the plugin cannot read that {model.__name__} "
            f"({first_problem(error)}). Upgrade the plugin to the operator's version, or use "
            "kubectl get -o yaml."
        ) from error
