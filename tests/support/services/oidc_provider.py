"""A real OpenID Connect provider: Canaille, which keeps its users in memory here."""

import secrets
from pathlib import Path
from threading import Thread
from typing import Self

from canaille import create_app
from canaille.app import models
from canaille.backends import Backend
from canaille.oidc.provider import OpenIDCode
from playwright.sync_api import Page
from werkzeug.serving import make_server, make_ssl_devcert

from devcluster.credentials.users import PEOPLE
from devcluster.system.ports import free_port

CLIENT = "countersign"
"""The client whose ID tokens the API server accepts."""


class OidcProvider:
    """The provider as a context manager; only one can run at a time in a process.

    Its users are those of the test cluster, with the same names and groups. Each user's password is
    their name.
    """

    def __init__(self, folder: Path) -> None:
        port = free_port()
        # Not 127.0.0.1, where the tests serve the page. In production the provider is another site
        # as well, and browsers send fewer cookies with redirects from there.
        self.issuer = f"https://localhost:{port}"
        certificate, key = make_ssl_devcert(str(folder / "oidc"), host="localhost")
        self.ca_file = Path(certificate)
        self._app = create_app(
            {
                "SECRET_KEY": secrets.token_hex(),
                "SERVER_NAME": f"localhost:{port}",
                # With JavaScript the login form could change while a test fills it in.
                "CANAILLE": {"DATABASE": "memory", "SMTP": None, "JAVASCRIPT": False},
                "CANAILLE_OIDC": {},
            }
        )
        self._add_people()
        self._server = make_server(
            "127.0.0.1", port, self._app, threaded=True, ssl_context=(certificate, key)
        )
        self._thread = Thread(target=self._server.serve_forever, kwargs={"poll_interval": 0.05})

    def __enter__(self) -> Self:
        self._thread.start()
        return self

    def __exit__(self, *_: object) -> None:
        self._server.shutdown()
        self._thread.join()
        self._server.server_close()

    @property
    def apiserver_flags(self) -> tuple[str, ...]:
        """With these the API server accepts the ID tokens, and knows users by their usual names."""
        return (
            f"--oidc-issuer-url={self.issuer}",
            f"--oidc-ca-file={self.ca_file}",
            f"--oidc-client-id={CLIENT}",
            "--oidc-username-claim=sub",
            "--oidc-username-prefix=-",  # none
            "--oidc-groups-claim=groups",
        )

    @property
    def token_seconds(self) -> int:
        """How long new ID tokens are valid."""
        return OpenIDCode.DEFAULT_EXPIRES_IN

    @token_seconds.setter
    def token_seconds(self, seconds: int) -> None:
        OpenIDCode.DEFAULT_EXPIRES_IN = seconds

    def register(self, redirect_uri: str, client: str = CLIENT) -> None:
        """Let a client, which has no secret, log users in. Replaces its earlier registration."""
        with self._app.app_context():
            registration = models.Client(
                id=client,
                client_id=client,
                client_name=client,
                client_uri="http://127.0.0.1",  # trusted: users are not asked for their consent
                redirect_uris=[redirect_uri],
                grant_types=["authorization_code"],
                response_types=["code"],
                scope=["openid", "email", "groups"],
                token_endpoint_auth_method="none",
                id_token_signed_response_alg="RS256",
            )
            registration.audience = [registration]
            Backend.instance.save(registration)

    def _add_people(self) -> None:
        with self._app.app_context():
            groups: dict[str, list[object]] = {}
            for person in PEOPLE:
                user = models.User(
                    user_name=person.name,
                    formatted_name=person.name,
                    family_name=person.name,
                    emails=[f"{person.name}@example.com"],
                    password=person.name,
                )
                Backend.instance.save(user)
                for group in person.groups:
                    groups.setdefault(group, []).append(user)
            for group, members in groups.items():
                Backend.instance.save(models.Group(display_name=group, members=members))


def log_in(page: Page, user: str) -> None:
    """Fill in the provider's login form."""
    page.get_by_label("Login").fill(user)
    page.get_by_role("button", name="Continue").click()
    page.get_by_label("Password", exact=True).fill(user)
    page.get_by_role("button", name="Sign in").click()
