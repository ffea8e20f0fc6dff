"""The channel for Apprise, which supports many services. The library is an optional dependency.

- Apprise blocks, so each attempt runs in a thread. A thread cannot be stopped: if one hangs, the
  next attempt waits for it, so that a channel never has more than one.
- Apprise and the libraries it uses log URLs, which are secrets, so their logs are turned off.
- Every service has its own markup, so characters of markup, mentions and links in untrusted text
  are replaced by similar ones.
"""

import asyncio
import logging
import os
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial
from http import HTTPStatus
from threading import Thread

lazy from apprise import Apprise, AppriseAsset, NotifyFormat, NotifyType, OverflowMode

from countersign.errors import ConfigError
from countersign.i18n.language import ENGLISH, Language
from countersign.loading import needing_extra
from countersign.notifications.channels.queue import DeliveryResult
from countersign.notifications.config import SecretReference
from countersign.notifications.protection import Message, ProtectionNotification
from countersign.notifications.text.layout import ChatFormat, lay_out
from countersign.notifications.text.payload import headline

_TIMEOUT = partial(asyncio.timeout, 30.0)
"""Some services require pauses between the parts of a message."""
_LOGGERS = ("apprise", "urllib3", "requests", "requests_oauthlib", "oauthlib")
_BODY_LIMIT = 8000
"""Apprise splits a message that is too long for a service, for example at 4096 for Telegram."""
_NAME = "countersign"
_LOOKALIKES = str.maketrans(
    {
        "@": "＠",
        "<": "‹",
        ">": "›",
        "&": "＆",
        "`": "ˋ",
        "*": "∗",
        "~": "∼",
        "|": "｜",
        "#": "＃",
        "[": "［",
        "]": "］",
        "\\": "＼",
    }
)


class AppriseChannel:
    """Sends messages to one URL, which is read for each attempt, so that it can be rotated."""

    def __init__(
        self,
        url: SecretReference,
        language: Language = ENGLISH,
        *,
        timeout: Callable[[], asyncio.Timeout] = _TIMEOUT,
    ) -> None:
        """Create the channel for the Apprise URL in a secret.

        Raises ``ConfigError`` if the library or the secret is missing, or if the URL is invalid.
        """
        _disable_logs()
        self._reference = url
        self._language = language
        self._timeout = timeout
        self._url = ""
        self._service: Apprise | None = None
        self._attempt: tuple[str, Future[bool]] | None = None
        """Id of the message that is being sent, and whether it was delivered."""
        self._current_service()

    async def send(self, message: Message) -> DeliveryResult:
        try:
            async with self._timeout():
                if self._attempt is not None:
                    message_id, earlier = self._attempt
                    delivered = await self._result(earlier)
                    if message_id == message.id:
                        return _response(delivered=delivered)
                attempt = _run_in_thread(
                    partial(_send, self._current_service(), message, self._language)
                )
                self._attempt = message.id, attempt
                return _response(delivered=await self._result(attempt))
        except TimeoutError:
            return DeliveryResult(None, "timed out")
        except ConfigError as error:  # The Secret may be changing.
            return DeliveryResult(None, str(error))

    async def _result(self, attempt: Future[bool]) -> bool:
        """Wait for an attempt. After a timeout it continues, and stays in ``_attempt``."""
        try:
            delivered = await asyncio.wrap_future(attempt)
        except Exception:  # noqa: BLE001 - a plugin's bug; its text may contain the URL
            delivered = False
        self._attempt = None
        return delivered

    def _current_service(self) -> Apprise:
        """Return the service for the current URL."""
        url = self._reference.read()
        if self._service is None or url != self._url:
            self._service, self._url = _service(url, self._reference), url
        return self._service


def plain_title(message: Message, language: Language = ENGLISH) -> str:
    parts = (headline(message, language), message.cluster or "")
    return " · ".join(filter(None, map(without_markup, parts)))


def plain_text(message: Message, language: Language = ENGLISH) -> str:
    """Return the body of a message. Its last line ends with the id of the message."""
    chat = lay_out(message, language, ChatFormat(without_markup, _BODY_LIMIT))
    first = " – ".join(filter(None, (chat.subject, chat.outcome)))
    parts = (
        *map(without_markup, (*chat.result, first, *chat.lines, *chat.diff)),
        f"{chat.link_text}: {chat.url}" if chat.url else "",
        chat.command,
        without_markup(chat.small_print),
    )
    return "\n".join(filter(None, parts))


def without_markup(text: str) -> str:
    """Replace characters that some service reads as markup, a mention or a link."""
    return text.translate(_LOOKALIKES).replace("://", ":／／")


def _response(*, delivered: bool) -> DeliveryResult:
    return (
        DeliveryResult(HTTPStatus.OK)
        if delivered
        else DeliveryResult(None, "Apprise could not deliver it")
    )


def _service(url: str, reference: SecretReference) -> Apprise:
    with needing_extra("apprise", "type: apprise"):
        asset = AppriseAsset(
            app_id=_NAME,
            app_desc=_NAME,
            app_url="",
            async_mode=False,
            http_redirects=False,
            interpret_escapes=False,
            interpret_emojis=False,
            storage_mode="memory",
        )
    plugin = None
    with suppress(Exception):  # Its text may contain the URL.
        plugin = Apprise.instantiate(url, asset=asset)
    if plugin is None:
        raise ConfigError(f"{reference}: Apprise cannot use this URL")
    plugin.redirects = False  # Another host must not learn the URL.
    if plugin.verify_certificate is True and "REQUESTS_CA_BUNDLE" not in os.environ:
        # requests does not read this variable, but takes the name of a file as well.
        plugin.verify_certificate = os.environ.get("SSL_CERT_FILE") or True  # type: ignore[assignment]
    if plugin.overflow_mode is OverflowMode.UPSTREAM:
        plugin.overflow_mode = OverflowMode.SPLIT  # Services would truncate long messages.
    service = Apprise(asset=asset)
    service.add(plugin)
    return service


def _send(service: Apprise, message: Message, language: Language) -> bool:
    if isinstance(message, ProtectionNotification):
        kind = NotifyType.WARNING
    elif not message.tone:
        kind = NotifyType.WARNING if message.break_glass else NotifyType.INFO
    else:
        kinds = {"good": NotifyType.SUCCESS, "bad": NotifyType.FAILURE}
        kind = kinds.get(message.tone, NotifyType.WARNING)
    return bool(
        service.notify(
            body=plain_text(message, language),
            title=plain_title(message, language),
            notify_type=kind,
            body_format=NotifyFormat.TEXT,
        )
    )


def _run_in_thread(function: Callable[[], bool]) -> Future[bool]:
    """Run a function in a daemon thread. Python would wait for a thread pool before it exits."""
    future: Future[bool] = Future()
    future.set_running_or_notify_cancel()

    def run() -> None:
        try:
            future.set_result(function())
        except Exception as error:  # noqa: BLE001 - raised by the future
            future.set_exception(error)

    Thread(target=run, name="notifications by apprise", daemon=True).start()
    return future


def _disable_logs() -> None:
    """Disable the logs of Apprise and its libraries, which contain URLs at every level."""
    for name in _LOGGERS:
        logger = logging.getLogger(name)
        logger.propagate = False
        logger.handlers[:] = [logging.NullHandler()]
