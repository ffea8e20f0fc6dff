"""Sessions in encrypted cookies, so that any replica can answer any request."""

import base64
import hashlib
import json
import lzma
from collections.abc import Mapping
from typing import Any

from aiohttp import web
from cryptography.fernet import Fernet, InvalidToken

_PART = 3800
"""Bytes. Browsers ignore cookies that are longer than 4096 with their names."""
_PARTS = 2
"""Cookies for one session. With three, nginx would reject the requests."""
_FILTERS = [{"id": lzma.FILTER_LZMA2, "dict_size": 1 << 16}]
"""Half as long as zlib's, because a session names all groups twice."""


class CookieTooLargeError(ValueError):
    """The data does not fit into the cookies."""


class Cookies:
    """Reads and writes encrypted cookies."""

    def __init__(self, key: str, *, secure: bool) -> None:
        digest = hashlib.sha256(key.encode()).digest()
        self._fernet = Fernet(base64.urlsafe_b64encode(digest))
        self._secure = secure

    def seal(self, purpose: str, content: Mapping[str, Any]) -> str:
        """Encrypt a content, which can be opened for the same purpose only."""
        text = json.dumps({**content, "cookie": purpose}, separators=(",", ":")).encode()
        packed = lzma.compress(text, format=lzma.FORMAT_RAW, filters=_FILTERS)
        return self._fernet.encrypt(packed).decode()

    def unseal(self, purpose: str, value: str, max_age: int) -> Mapping[str, Any] | None:
        """The content; None if it is too old or not ours."""
        try:
            packed = self._fernet.decrypt(value, ttl=max_age)
            text = lzma.decompress(packed, format=lzma.FORMAT_RAW, filters=_FILTERS)
        except InvalidToken, lzma.LZMAError:  # Version 0.1.0 packed it in another way.
            return None
        content = json.loads(text)
        return content if content.get("cookie") == purpose else None

    def read(self, request: web.Request, name: str, max_age: int) -> Mapping[str, Any] | None:
        """The content of a cookie; None if it is missing, too old or not ours."""
        first, *others = (request.cookies.get(each, "") for each in self._names(name))
        # A second part can also be left over from an earlier session.
        for value in (first, "".join((first, *others))):
            if (content := self.unseal(name, value, max_age)) is not None:
                return content
        return None

    def write(
        self, response: web.StreamResponse, name: str, content: Mapping[str, Any], max_age: int
    ) -> None:
        """Set a cookie, in parts if it is long. Raises ``CookieTooLargeError``."""
        value = self.seal(name, content)
        if len(value) > _PART * _PARTS:
            raise CookieTooLargeError
        # Lax: users follow links from chat. Requests that change state check the Origin as well.
        for number, each in enumerate(self._names(name)):
            if part := value[number * _PART : (number + 1) * _PART]:
                response.set_cookie(
                    each,
                    part,
                    max_age=max_age,
                    httponly=True,
                    secure=self._secure,
                    samesite="Lax",
                    path="/",
                )

    def delete(self, response: web.StreamResponse, name: str) -> None:
        for each in self._names(name):
            response.del_cookie(each, path="/", secure=self._secure, httponly=True)

    def _names(self, name: str) -> list[str]:
        """Return the names of the cookies that can hold the parts of one value.

        With the prefix ``__Host-``, no other host and no connection without TLS can set them.
        """
        first = f"__Host-countersign-{name}" if self._secure else f"countersign-{name}"
        return [first, *(f"{first}-{number}" for number in range(1, _PARTS))]
