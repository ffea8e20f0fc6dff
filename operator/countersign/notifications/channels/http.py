"""Channels that send HTTP requests. Their URLs are secrets, and are never logged."""

from abc import ABC, abstractmethod
from collections.abc import Callable
from datetime import datetime
from email.utils import parsedate_to_datetime

from countersign.errors import ConfigError
from countersign.i18n.language import ENGLISH, Language
from countersign.network.http import HttpClient, NoAnswerError, origin
from countersign.notifications.channels.queue import DeliveryResult
from countersign.notifications.config import ChannelConfig, SecretReference
from countersign.notifications.protection import Message
from countersign.notifications.text.payload import Payload


class HttpChannel(ABC):
    """Sends messages to one URL. Secrets are read for each attempt, so that they can be rotated."""

    _unavailable: tuple[int, ...] = ()
    """HTTP status codes that do not come from the service itself."""

    def __init__(
        self,
        config: ChannelConfig,
        client: HttpClient,
        now: Callable[[], datetime],
        language: Language = ENGLISH,
    ) -> None:
        """Create the channel. Raises ``ConfigError`` if its secret URL is missing or invalid."""
        self._config = config
        self._client = client
        self._now = now
        self._language = language
        self._url()

    @abstractmethod
    def _payload(self, message: Message) -> Payload:
        """The content of the request. Raises ``ConfigError``."""

    def _url(self) -> str:
        return read_url(self._config.url)

    async def send(self, message: Message) -> DeliveryResult:
        try:
            url, payload = self._url(), self._payload(message)
            # The body is not read, because it may repeat what we sent.
            answer = await self._client.send(
                "POST", url, headers=payload.headers, body=payload.body
            )
        except (ConfigError, NoAnswerError) as error:  # The Secret may be changing.
            return DeliveryResult(None, str(error))
        return DeliveryResult(
            answer.code,
            retry_after=retry_after(answer.headers.get("retry-after"), self._now()),
            unavailable=answer.code in self._unavailable,
        )


def read_url(reference: SecretReference) -> str:
    """Read and check a secret URL. Raises ``ConfigError``, which does not contain it."""
    url = reference.read()
    try:
        origin(url)
    except ValueError as error:
        raise ConfigError(f"{reference}: {error}") from None
    return url


def retry_after(header: str | None, now: datetime) -> float:
    """Return the seconds in a Retry-After header (a number or a date), or 0 if it is invalid."""
    try:
        seconds = float(header or 0)
    except ValueError:
        try:
            seconds = (parsedate_to_datetime(header or "") - now).total_seconds()
        except ValueError, TypeError, OverflowError:
            return 0.0
    return max(0.0, seconds)  # In this order, it is also 0 for NaN.
