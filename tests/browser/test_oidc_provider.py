"""The identity provider of the web UI tests: users log in, and the API server accepts them."""

import secrets
import ssl
from urllib.parse import urlencode

import httpx
import pytest
from authlib.oauth2.rfc7636 import create_s256_code_challenge
from playwright.sync_api import Browser

from devcluster import Cluster
from tests.support.cluster.caller import client
from tests.support.services.oidc_provider import CLIENT, OidcProvider, log_in

CALLBACK = "http://127.0.0.1:8080/callback"


def test_the_api_server_identifies_a_user_by_their_id_token(
    cluster: Cluster, provider: OidcProvider, browser: Browser
) -> None:
    answer = who(cluster, id_token(provider, browser, "alice"))
    user = answer.json()["status"]["userInfo"]
    assert (user["username"], user["groups"]) == ("alice", ["sre", "system:authenticated"])


def test_the_api_server_rejects_an_expired_id_token(
    cluster: Cluster, provider: OidcProvider, browser: Browser, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(provider, "token_seconds", -1)
    assert who(cluster, id_token(provider, browser, "alice")).status_code == 401


def id_token(provider: OidcProvider, browser: Browser, user: str) -> str:
    """Log in as any client does: authorization code flow with PKCE."""
    provider.register(CALLBACK)
    verifier = secrets.token_urlsafe(32)
    query = {
        "response_type": "code",
        "client_id": CLIENT,
        "redirect_uri": CALLBACK,
        "scope": "openid email groups",
        "nonce": secrets.token_urlsafe(),
        "code_challenge": create_s256_code_challenge(verifier),
        "code_challenge_method": "S256",
    }
    with browser.new_context(ignore_https_errors=True) as context:
        page = context.new_page()
        page.goto(f"{provider.issuer}/oauth/authorize?{urlencode(query)}")
        with page.expect_request(f"{CALLBACK}?*") as callback:
            log_in(page, user)
    form = {
        "grant_type": "authorization_code",
        "code": httpx.URL(callback.value.url).params["code"],
        "redirect_uri": CALLBACK,
        "client_id": CLIENT,
        "code_verifier": verifier,
    }
    tls = ssl.create_default_context(cafile=provider.ca_file)
    answer = httpx.post(f"{provider.issuer}/oauth/token", data=form, verify=tls)
    return str(answer.raise_for_status().json()["id_token"])


def who(cluster: Cluster, token: str) -> httpx.Response:
    """Ask the API server whose token that is."""
    review = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
    http = client(cluster.server, str(cluster.ca_file), token)
    return http.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", json=review)
