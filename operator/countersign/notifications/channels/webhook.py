"""Messages for webhooks: CloudEvents 1.0 in structured mode.

They are signed as in Standard Webhooks: HMAC-SHA256 of ``<id>.<timestamp>.<body>``, in the headers
``webhook-id``, ``webhook-timestamp`` (seconds since 1970) and ``webhook-signature``
(``v1,<base64>``). docs/reference/webhooks.md shows how to verify it.
"""

import base64
import hashlib
import hmac
import json
from collections.abc import Iterable
from datetime import datetime
from http import HTTPStatus
from typing import Any

from countersign.errors import ConfigError
from countersign.notifications.channels.http import HttpChannel
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.text.payload import Payload
from countersign.schema.models import format_time
from countersign.schema.resources import GROUP, PLURAL, VERSION

_PREFIX = "whsec_"
_MIN_KEY_LENGTH = 24
"""Bytes, as Standard Webhooks requires."""


class WebhookChannel(HttpChannel):
    """An HTTP server of the user."""

    _unavailable = (HTTPStatus.NOT_FOUND,)  # For chat services, it means a deleted URL.

    def __init__(self, *args: Any, **options: Any) -> None:
        super().__init__(*args, **options)
        self._keys()

    def _payload(self, message: Message) -> Payload:
        return webhook_payload(message, self._keys(), self._now())

    def _keys(self) -> tuple[bytes, ...]:
        reference = self._config.signing_key
        if reference is None:
            return ()
        secret = reference.read()
        try:
            return signing_keys(secret)
        except ConfigError as error:
            raise ConfigError(f"{reference}: {error}") from None


def webhook_payload(message: Message, keys: Iterable[bytes], now: datetime) -> Payload:
    """Sign an event with each key, again for each attempt: receivers reject old timestamps."""
    body = json.dumps(cloud_event(message), ensure_ascii=False, separators=(",", ":")).encode()
    timestamp = str(int(now.timestamp()))
    return Payload(
        body,
        {
            "Content-Type": "application/cloudevents+json; charset=utf-8",
            "webhook-id": message.id,
            "webhook-timestamp": timestamp,
            "webhook-signature": " ".join(
                signature(key, message.id, timestamp, body) for key in keys
            ),
        },
    )


def cloud_event(message: Message) -> dict[str, Any]:
    if isinstance(message, ProtectionNotification):
        kind, source = "namespace", f"/api/v1/namespaces/{message.namespace}"
    else:
        place = f"namespaces/{message.request_namespace}/{PLURAL}/{message.request}"
        kind, source = "approvalrequest", f"/apis/{GROUP}/{VERSION}/{place}"
    return {
        "specversion": "1.0",
        "id": message.id,
        "source": source,
        "type": f"dev.countersign.{kind}.{message.step}.v1alpha1",
        "subject": message.key,
        "time": format_time(message.time),
        "datacontenttype": "application/json",
        "data": message.model_dump(mode="json", by_alias=True),
    }


def signature(key: bytes, message_id: str, timestamp: str, body: bytes) -> str:
    """Return ``v1,<base64 of the HMAC>``."""
    signed = b".".join((message_id.encode(), timestamp.encode(), body))
    return "v1," + base64.b64encode(hmac.digest(key, signed, hashlib.sha256)).decode()


def signing_keys(secret: str) -> tuple[bytes, ...]:
    """The keys of a secret in base64, with or without ``whsec_``. Raises ``ConfigError``.

    Without it, the secret can also be the key itself, as in version 0.1.0. Both sign: receivers
    look for a signature that they know.
    """
    encoded = secret.removeprefix(_PREFIX)
    keys = [secret.encode()] if encoded == secret else []
    try:
        keys.append(base64.b64decode(encoded + "=" * (-len(encoded) % 4), validate=True))
    except ValueError:  # Includes characters that are not ASCII.
        if not keys:
            raise ConfigError(f"what follows {_PREFIX} is not base64") from None
    if len(keys[0]) < _MIN_KEY_LENGTH:
        command = f"echo {_PREFIX}$(openssl rand -base64 {_MIN_KEY_LENGTH})"
        raise ConfigError(f"it is too short; generate one with: {command}")
    return tuple(keys)
