"""What a requester must provide: a description, and links such as a ticket.

Neither can be added to an existing request, so a request that lacks one is denied.
"""

import re
from collections.abc import Iterator
from urllib.parse import unquote, urlsplit

from pydantic import Field

from countersign.api.approval_request_spec import LINK_NAME, ApprovalRequestSpec
from countersign.api.approval_request_status import PolicyDenial
from countersign.policy.requirement import Blocker, Denial, Requirement, Review
from countersign.schema.models import LeanModel, schema
from countersign.text.untrusted import one_line

_PREFIX = r"^https?://[-.A-Za-z0-9]+(:[0-9]{1,5})?(/[-/._~%+:@A-Za-z0-9]*)?$"
_DEFAULT_PORTS = {"http": ":80", "https": ":443"}
_PARENT_SEGMENT = re.compile(r"[/\\]\.\.")
"""Some servers also read ``..;`` as the parent, and a backslash as a slash."""


class RequiredLink(LeanModel):
    """A link that requests must have."""

    name: str = Field(
        description="Name of the link in the request's spec.links, for example ticket.",
        max_length=63,
        pattern=LINK_NAME,
    )
    url_prefix: str = Field(
        description="The URL that the link must start with, without a query or a fragment, for "
        "example https://tickets.example.com/browse/. The scheme, host and port must be the same. "
        "The path is compared by whole segments, unless it ends with a hyphen, as in /browse/OPS-.",
        max_length=256,
        pattern=_PREFIX,
    )

    def is_in(self, spec: ApprovalRequestSpec) -> bool:
        urls = (link.url for link in spec.links if link.name == self.name)
        return any(_is_under(url, self.url_prefix) for url in urls)


def _is_under(url: str, prefix: str) -> bool:
    """Whether a URL is below ``prefix``, or equals one that does not end with ``/`` or ``-``."""
    try:
        (origin, path), (required_origin, start) = _origin_and_path(url), _origin_and_path(prefix)
    except ValueError:  # The host has brackets, but is not an IPv6 address.
        return False
    if origin != required_origin or _PARENT_SEGMENT.search(_decoded(path)):
        return False
    if not prefix.endswith(("/", "-")):
        return path == start or path.startswith(f"{start.removesuffix('/')}/")
    ticket, parts = path.removeprefix(start), urlsplit(url)
    if prefix.endswith("/"):
        ticket += parts.query + parts.fragment
    return path.startswith(start) and any(map(str.isalnum, one_line(_decoded(ticket))))


def _origin_and_path(url: str) -> tuple[str, str]:
    """Split a URL into its origin, in lowercase and without a default port, and its path.

    The origin has the whole authority, so that nothing can be hidden around the host.
    """
    parts = urlsplit(url)
    authority = parts.netloc.lower().removesuffix(_DEFAULT_PORTS[parts.scheme])
    return f"{parts.scheme}://{authority}", parts.path or "/"


def _decoded(path: str) -> str:
    """The path without percent-encoding, of which each proxy may remove one layer."""
    while (decoded := unquote(path)) != path:
        path = decoded
    return path


def visible_description(spec: ApprovalRequestSpec) -> str:
    """The description from its first visible character; empty if there is none."""
    return one_line(spec.description).lstrip(" \ufe0e\ufe0f")  # These only style an emoji.


class Justification(Requirement):
    """Denies requests that lack a description or a link."""

    description: bool | None = Field(
        default=None,
        description="If true, a request whose spec.description is missing or blank is denied.",
    )
    links: tuple[RequiredLink, ...] = Field(
        default=(),
        description="Links that a request must have in spec.links, such as a ticket. A request "
        "that lacks one is denied. Countersign does not open the links.",
        max_length=4,
        json_schema_extra=schema(list_type="map", list_map_keys=["name"]),
    )

    def blockers(self, review: Review) -> Iterator[Blocker]:
        for missing, advice in self._lacking(review.policy, review.request.spec):
            comment = f"{missing.message} {advice}"
            message = f"Denied by policy {review.policy}: {comment}"
            yield Denial(policy=review.policy, comment=comment, message=message, missing=missing)

    def provided(self, spec: ApprovalRequestSpec) -> Iterator[str]:
        """What is required and the request has, for example "link ticket"."""
        if self.description and visible_description(spec):
            yield "description"
        yield from (f"link {each.name}" for each in self.links if each.is_in(spec))

    def _lacking(
        self, policy: str, spec: ApprovalRequestSpec
    ) -> Iterator[tuple[PolicyDenial, str]]:
        """What is missing, with advice for users of the plugin or of kubectl."""
        if self.description and not visible_description(spec):
            message = "A description is required."
            yield (
                PolicyDenial(policy=policy, message=message, missing_description=True),
                "Create a new request with --description TEXT (spec.description).",
            )
        for link in self.links:
            if not link.is_in(spec):
                message = f"A link named {link.name} to a page under {link.url_prefix} is required."
                yield (
                    PolicyDenial(policy=policy, message=message, missing_link=link.name),
                    f"Create a new request with --link {link.name}=URL (spec.links).",
                )
