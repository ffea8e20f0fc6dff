"""The custom resource ChatLink. Its CRD is part of the relay: ``manifests/relay/links.yaml``."""

import hashlib
from datetime import datetime, timedelta

from countersign.schema.models import Model, Time

LINK_PLURAL = "chatlinks"
LINK_LIFETIME, CODE_LIFETIME = timedelta(days=30), timedelta(minutes=10)


class ChatLinkMetadata(Model):
    """The used part of ObjectMeta."""

    name: str
    creation_timestamp: Time
    deletion_timestamp: Time | None = None


class ChatLinkSpec(Model):
    """The user who created the link, as admission has verified."""

    user: str
    groups: tuple[str, ...] = ()
    service: str
    code_hash: str


class ChatLinkStatus(Model):
    """The chat account that has sent the code to the bot."""

    account: str | None = None
    account_name: str | None = None

    @property
    def described(self) -> str:
        """The chat account's ID and name. The ID comes first, as anyone can choose a name."""
        return f"{self.account}" + (f", named {self.account_name}" if self.account_name else "")


class ChatLink(Model):
    """Allows the relay to record a user's decisions."""

    metadata: ChatLinkMetadata
    spec: ChatLinkSpec
    status: ChatLinkStatus = ChatLinkStatus()

    @property
    def expires_at(self) -> datetime:
        """When the link expires, or when its code does if no chat account has sent it yet."""
        lifetime = LINK_LIFETIME if self.status.account else CODE_LIFETIME
        return self.metadata.creation_timestamp + lifetime

    def has_ended(self, now: datetime) -> bool:
        """Whether the link has expired or is being deleted."""
        return self.metadata.deletion_timestamp is not None or now >= self.expires_at

    def is_active(self, now: datetime) -> bool:
        """Whether a chat account has confirmed the link, and the link has not ended."""
        return self.status.account is not None and not self.has_ended(now)


def hash_of(code: str, user: str) -> str:
    """Return the SHA-256 hash of a link's code and its user's name.

    The name is included so that the hash is useless in the link of another user.
    """
    return hashlib.sha256(f"{code}:{user}".encode()).hexdigest()
