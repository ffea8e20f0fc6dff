"""Logs users in with OpenID Connect: authorization code flow with PKCE."""

import base64
import hashlib
import json
import re
import secrets
import time
from collections.abc import Mapping
from dataclasses import dataclass
from http import HTTPStatus
from math import inf
from typing import Any
from urllib.parse import quote_plus, urlencode

import jwt
import structlog

from countersign.cluster.objects import listed
from countersign.errors import CountersignError
from countersign.network.http import HttpClient, NoAnswerError
from countersign.server.settings import ServerSettings
from countersign.text.untrusted import clip

log = structlog.get_logger()
_ALGORITHMS = (
    *("RS256", "RS384", "RS512", "PS256", "PS384", "PS512"),
    *("ES256", "ES384", "ES512", "EdDSA"),
)
"""Only algorithms that sign with the provider's private key."""
_METHODS = ("client_secret_basic", "client_secret_post")
_METHODS_FIELD = "token_endpoint_auth_methods_supported"
_LEEWAY = 300
"""Seconds of clock skew allowed for a token that is not valid yet, as in Kubernetes."""
_MAX_ANSWER = 1 << 20
_REASON_LIMIT = 500


class LoginError(CountersignError):
    """The provider did not log the user in, or its answer is not valid."""


class ProviderError(LoginError):
    """The provider rejects a request. The message contains its reason."""

    def __init__(self, answer: Mapping[str, Any], code: int | None = None) -> None:
        """``answer`` has ``error`` and ``error_description``, as OAuth defines them."""
        self.error = str(answer.get("error") or "")
        self.unauthenticated = code == HTTPStatus.UNAUTHORIZED or self.error == "invalid_client"
        said = (self.error, str(answer.get("error_description") or ""))
        reason = ": ".join(filter(None, said)) or (f"HTTP {code}" if code else "no reason")
        super().__init__(
            f"The identity provider rejected the login ({clip(reason, _REASON_LIMIT)})."
        )


@dataclass(frozen=True)
class Challenge:
    """Secrets of one login, which only the user's browser and this server know."""

    nonce: str
    verifier: str

    @classmethod
    def new(cls) -> Challenge:
        return cls(*(secrets.token_urlsafe() for _ in range(2)))

    @property
    def code_challenge(self) -> str:
        """The hash of the verifier, as PKCE defines it."""
        digest = hashlib.sha256(self.verifier.encode()).digest()
        return base64.urlsafe_b64encode(digest).decode().rstrip("=")


@dataclass(frozen=True)
class Identity:
    """Who has logged in: the ID token and its claims."""

    token: str
    claims: Mapping[str, Any]
    access_token: str = ""
    """Empty unless the API server is to receive it. It need not be a JWT."""
    access_expires: float = inf
    """When it expires, in seconds since 1970, if the provider has reported that."""


class Provider:
    """An OpenID Connect provider."""

    def __init__(self, settings: ServerSettings, client: HttpClient) -> None:
        self._settings = settings
        self._client = client
        self._metadata: Mapping[str, Any] = {}
        self._method = ""
        """The authentication method with which the provider accepted this client's secret."""

    async def login_url(self, challenge: Challenge, state: str, scopes: str) -> str:
        """Where the user's browser has to go. Raises ``LoginError``."""
        endpoint = (await self._discover())["authorization_endpoint"]
        query = {
            "response_type": "code",
            "client_id": self._settings.client_id,
            "redirect_uri": self._settings.redirect_uri,
            "scope": scopes,
            "state": state,
            "nonce": challenge.nonce,
            "code_challenge": challenge.code_challenge,
            "code_challenge_method": "S256",
        }
        return _with_query(endpoint, query)

    async def logout_url(self) -> str | None:
        """Where users can log out of the provider, which asks them; None if it has no such page.

        Without their ID token, which would be in the logs of every proxy. Providers that need it,
        or other parameters, take the setting.
        """
        if self._settings.logout_url:
            return self._settings.logout_url
        try:
            endpoint = (await self._discover()).get("end_session_endpoint")
        except LoginError:  # They are logged out here nevertheless.
            return None
        return _with_query(endpoint, {"client_id": self._settings.client_id}) if endpoint else None

    async def known_scopes(self) -> str:
        """Those of the default scopes that the provider lists, or else OpenID Connect itself.

        Raises ``LoginError``.
        """
        scopes = self._settings.scopes
        if "scopes" in self._settings.model_fields_set:
            return scopes
        listed = (await self._discover()).get("scopes_supported") or ("openid", "email")
        return " ".join(each for each in scopes.split() if each in listed)

    async def identity(self, code: str, challenge: Challenge) -> Identity:
        """Exchange the code for an ID token and check it. Raises ``LoginError``."""
        form = {
            "grant_type": "authorization_code",
            "code": code,
            "redirect_uri": self._settings.redirect_uri,
            "code_verifier": challenge.verifier,
        }
        answer = await self._exchange(form)
        token = answer.get("id_token")
        if not isinstance(token, str):
            raise LoginError(
                "The identity provider sent no ID token. Check that the client has the "
                "openid scope."
            )
        keys = await self._json("GET", (await self._discover())["jwks_uri"])
        claims = self._checked(token, keys, challenge.nonce)
        if (self._settings.identity, self._settings.token) == ("token", "access"):
            return Identity(token, claims, *_access_token(answer))
        return Identity(token, claims)

    async def _exchange(self, form: Mapping[str, str]) -> Mapping[str, Any]:
        """Send the form with the client's secret, as the provider wants it.

        Its metadata lists all methods that it knows, but many providers take only the one that the
        client is registered with.
        """
        metadata = await self._discover()
        url, listed = metadata["token_endpoint"], metadata.get(_METHODS_FIELD) or _METHODS
        if self._settings.client_secret is None:
            return await self._json("POST", url, {**form, "client_id": self._settings.client_id})
        refusals = []
        methods = [each for each in _METHODS if each in listed] or _METHODS
        for method in sorted(methods, key=lambda each: each != self._method):
            try:
                answer = await self._json("POST", url, *self._with_secret(form, method))
            except ProviderError as error:
                if not error.unauthenticated:
                    raise
                log.info(
                    "the identity provider rejected the client secret",
                    method=method,
                    reason=str(error),
                )
                refusals.append(error)
            else:
                self._method = method
                return answer
        raise refusals[0]

    def _with_secret(
        self, form: Mapping[str, str], method: str
    ) -> tuple[Mapping[str, str], Mapping[str, str]]:
        """Return the form and the headers of a token request, with the client's secret in one.

        The secret is in the form for the method ``client_secret_post``, and otherwise in a header.
        """
        secret = self._settings.client_secret
        client, value = self._settings.client_id, secret.get_secret_value() if secret else ""
        if method == "client_secret_post":
            return {**form, "client_id": client, "client_secret": value}, {}
        pair = f"{quote_plus(client)}:{quote_plus(value)}".encode()
        return form, {"Authorization": f"Basic {base64.b64encode(pair).decode()}"}

    def _checked(self, token: str, keys: Mapping[str, Any], nonce: str) -> Mapping[str, Any]:
        try:
            claims: Mapping[str, Any] = jwt.decode(
                token,
                _key_of(token, keys),
                algorithms=_ALGORITHMS,
                audience=self._settings.client_id,
                issuer=self._settings.issuer,
                leeway=_LEEWAY,
                # As in Kubernetes, it does not matter when the token was issued.
                options={"require": ["exp", "iat", "sub"], "verify_iat": False},
            )
        except (jwt.PyJWTError, KeyError) as error:
            raise LoginError(f"The provider's ID token is not valid: {error}.") from error
        if claims["exp"] <= time.time():
            raise LoginError(
                "The provider's ID token has already expired. Check this server's clock."
            )
        if not secrets.compare_digest(str(claims.get("nonce")).encode(), nonce.encode()):
            raise LoginError("The provider's ID token belongs to another login. Try again.")
        return claims

    async def _discover(self) -> Mapping[str, Any]:
        if not self._metadata:
            usual = f"{self._settings.issuer.rstrip('/')}/.well-known/openid-configuration"
            metadata = await self._json("GET", self._settings.discovery_url or usual)
            if metadata.get("issuer") != self._settings.issuer:
                raise LoginError(
                    f"The provider reports its issuer as {metadata.get('issuer')}. Set "
                    "COUNTERSIGN_SERVER_ISSUER to exactly that value."
                )
            self._metadata = metadata
        return self._metadata

    async def _json(
        self,
        method: str,
        url: str,
        form: Mapping[str, str] | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Mapping[str, Any]:
        sent = {"Accept": "application/json", **(headers or {})}
        if form is not None:
            sent["Content-Type"] = "application/x-www-form-urlencoded"
        body = urlencode(form or {}).encode()
        try:
            answer = await self._client.send(method, url, headers=sent, body=body, read=_MAX_ANSWER)
        except NoAnswerError as error:
            raise LoginError(
                f"The identity provider is not responding: {error}. Try again."
            ) from error
        try:
            content = json.loads(answer.body)
        except ValueError:
            content = None
        if answer.code != HTTPStatus.OK or not isinstance(content, dict):
            raise ProviderError(content if isinstance(content, dict) else {}, answer.code)
        return content


def _access_token(answer: Mapping[str, Any]) -> tuple[str, float]:
    """The access token in a provider's answer, and when it expires. Raises ``LoginError``."""
    token, seconds = answer.get("access_token"), str(answer.get("expires_in"))
    if not isinstance(token, str) or not re.fullmatch(r"[!-~]+", token):
        raise LoginError(
            "The identity provider sent no valid access token. Check COUNTERSIGN_SERVER_SCOPES."
        )
    return token, time.time() + int(seconds) if seconds.isdecimal() else inf


def _with_query(url: str, query: Mapping[str, str]) -> str:
    return f"{url}{'&' if '?' in url else '?'}{urlencode(query)}"


def _key_of(token: str, keys: Mapping[str, Any]) -> jwt.PyJWK:
    """The key that a token names. It may name none if the provider has only one."""
    header = jwt.get_unverified_header(token)
    # PyJWT binds an RSA key that names no algorithm to RS256. Decoding accepts only allowed ones.
    is_rsa = str(header.get("alg")).startswith(("RS", "PS"))
    usable = [
        {"alg": header["alg"], **key} if is_rsa and key.get("kty") == "RSA" else key
        for key in listed(dict(keys), "keys")
    ]
    known = jwt.PyJWKSet(usable)
    return known.keys[0] if "kid" not in header and len(known.keys) == 1 else known[header["kid"]]
