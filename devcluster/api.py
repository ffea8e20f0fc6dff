"""A small client of the API server."""

import ssl
from pathlib import Path
from typing import Any, cast

import httpx


class Api:
    """A client with a bearer token."""

    def __init__(self, server: str, ca_file: Path, token: str) -> None:
        self._client = httpx.Client(
            base_url=server,
            headers={"Authorization": f"Bearer {token}"},
            verify=ssl.create_default_context(cafile=ca_file),
            timeout=30.0,
            trust_env=False,  # no proxy for 127.0.0.1
            # Connections would not survive a restart of the server.
            limits=httpx.Limits(max_keepalive_connections=0),
        )

    def answers(self, path: str) -> bool:
        """Whether a path can be read."""
        try:
            return self._client.get(path).status_code == httpx.codes.OK
        except httpx.TransportError:
            return False

    def get(self, path: str) -> dict[str, Any] | None:
        """Return the object at a path; None if it does not exist."""
        answer = self._client.get(path)
        if answer.status_code == httpx.codes.NOT_FOUND:
            return None
        return cast("dict[str, Any]", answer.raise_for_status().json())

    def create(self, path: str, body: dict[str, Any]) -> httpx.Response:
        """Create an object and return the response, which may be an error."""
        return self._client.post(path, json=body)
