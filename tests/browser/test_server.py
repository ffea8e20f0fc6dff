"""The web UI in the cluster: users log in, and the API server knows them by their names."""

import subprocess
from collections.abc import Callable, Iterator
from pathlib import Path

import httpx
import pytest
import yaml
from playwright.sync_api import Browser, Page, expect

from devcluster import Cluster, OperatorProcess
from devcluster.system.ports import free_port
from tests.support.cluster.kubernetes import HAS_CONSTRAINED_IMPERSONATION
from tests.support.cluster.server_process import IMPERSONATION, start_server
from tests.support.cluster.team import Team, temporary_team
from tests.support.eventually import eventually
from tests.support.harnesses.browser import RESTART, approve
from tests.support.objects.alert_incidents import incident
from tests.support.services.oidc_provider import CLIENT, OidcProvider, log_in
from tests.support.services.strict_provider import CLIENT as STRICT_CLIENT
from tests.support.services.strict_provider import SECRET, strict_provider

ACCOUNT = "system:serviceaccount:countersign-system:countersign-server"
Start = Callable[..., str]


@pytest.fixture
def start(cluster: Cluster, provider: OidcProvider) -> Iterator[Start]:
    """Start the server with its own service account. Returns its address."""
    running = []

    def start_(**settings: str) -> str:
        port = free_port()
        address = f"http://127.0.0.1:{port}"
        provider.register(f"{address}/callback")
        known = {
            "SSL_CERT_FILE": str(provider.ca_file),
            "COUNTERSIGN_SERVER_ISSUER": provider.issuer,
            "COUNTERSIGN_SERVER_CLIENT_ID": CLIENT,
        }
        running.append(start_server(cluster, port, **known, **settings))
        return address

    yield start_
    for each in running:
        each.terminate(grace=5.0)


@pytest.fixture
def visitor(browser: Browser) -> Iterator[Callable[[], Page]]:
    """A browser with no cookies."""
    contexts = []

    def open_() -> Page:
        contexts.append(browser.new_context(ignore_https_errors=True))
        return contexts[-1].new_page()

    yield open_
    for each in contexts:
        each.close()


@pytest.mark.parametrize(
    "settings",
    [
        pytest.param({}, id="token", marks=pytest.mark.oldest),
        pytest.param({"COUNTERSIGN_SERVER_TOKEN": "access"}, id="access-token"),
        pytest.param(IMPERSONATION, id="impersonation"),
    ],
)
def test_a_logged_in_user_approves_under_the_same_name_as_in_kubectl(
    web: Team,
    start: Start,
    visitor: Callable[[], Page],
    settings: dict[str, str],
) -> None:
    if settings is IMPERSONATION:
        web.cluster.kubectl("apply", "-k", "manifests/server/impersonation")
    web.propose("restart-web", action=RESTART, user="alice")
    web.planned("restart-web")
    address = start(**settings)
    link = f"{address}/requests/{web.namespace}/restart-web"
    for user in ("alice", "bob"):
        page = visitor()
        page.goto(link)
        log_in(page, user)
        expect(page).to_have_url(link)
        if user == "alice":  # She has proposed it, with kubectl.
            expect(page.locator("#ask-approve")).to_have_count(0)
    approve(page)
    expect(page.get_by_role("status")).to_contain_text("Succeeded")
    [signature] = web.request("restart-web")["spec"]["signatures"]
    assert (signature["signer"], signature["groups"]) == ("bob", ["sre"])
    page.get_by_role("button", name="Log out").click()
    expect(page.get_by_role("heading")).to_have_text("You are logged out")


@pytest.mark.extended
def test_a_strict_provider_lets_users_in_as_well(cluster: Cluster) -> None:
    cluster.kubectl("apply", "-k", "manifests/server/impersonation")
    port = free_port()
    address = f"http://127.0.0.1:{port}"
    with strict_provider(f"{address}/callback", user="bob") as issuer:
        known = {
            "COUNTERSIGN_SERVER_ISSUER": issuer,
            "COUNTERSIGN_SERVER_CLIENT_ID": STRICT_CLIENT,
            "COUNTERSIGN_SERVER_CLIENT_SECRET": SECRET,
        }
        server = start_server(cluster, port, **known, **IMPERSONATION)
        with httpx.Client(headers={"Accept": "text/html"}, follow_redirects=True) as visitor:
            page = visitor.get(f"{address}/?show=all")
        server.terminate(grace=5.0)
    assert str(page.url) == f"{address}/?show=all"
    assert "<b>bob</b>" in page.text


def test_a_login_is_rejected_if_the_user_name_differs_from_that_in_kubectl(
    start: Start, visitor: Callable[[], Page]
) -> None:
    address = start(**IMPERSONATION | {"COUNTERSIGN_SERVER_USERNAME_PREFIX": "oidc:"})
    page = visitor()
    page.goto(address)
    log_in(page, "alice")
    expect(page.get_by_role("alert")).to_contain_text(
        "Your user name would be oidc:alice here, but is alice in kubectl."
    )


@pytest.mark.oldest
def test_a_user_who_cannot_be_impersonated_sees_what_an_administrator_has_to_do(
    cluster: Cluster, start: Start, visitor: Callable[[], Page]
) -> None:
    role = ("-k", "manifests/server/impersonation")
    if HAS_CONSTRAINED_IMPERSONATION:
        cluster.kubectl("delete", *role, "--ignore-not-found")
    else:  # It does not help.
        cluster.kubectl("apply", *role)
    page = visitor()
    page.goto(start(**IMPERSONATION))
    log_in(page, "carol")
    expect(page.get_by_role("alert")).to_contain_text(
        "This server may not act as carol. An administrator can allow it with "
        "manifests/server/impersonation, which needs Kubernetes 1.36"
    )


def test_a_session_ends_with_its_token(
    start: Start,
    visitor: Callable[[], Page],
    provider: OidcProvider,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """If the token expires before the page is shown, the browser gets a new one by itself."""
    monkeypatch.setattr(provider, "token_seconds", 4)
    address, page = start(), visitor()
    page.goto(address)
    log_in(page, "alice")
    expect(page.get_by_role("button", name="Log out")).to_be_visible()
    cookies = {each["name"]: each["value"] for each in page.context.cookies(address)}
    eventually(
        lambda: httpx.get(address, cookies=cookies).status_code == 401, what="the session to end"
    )


@pytest.mark.extended
def test_a_comment_outlasts_the_session(
    web: Team, start: Start, visitor: Callable[[], Page]
) -> None:
    web.propose("restart-web", action=RESTART)
    web.planned("restart-web")
    address, page = start(), visitor()
    page.goto(f"{address}/requests/{web.namespace}/restart-web")
    log_in(page, "alice")
    page.locator("#ask-approve").click()
    page.get_by_label("Comment").fill("Go ahead.")
    page.context.clear_cookies(domain="127.0.0.1")  # The identity provider is on localhost.
    page.get_by_role("button", name="Yes: ").click()
    # The identity provider still has her session and redirects back. The comment is kept.
    expect(page.locator("#note-unsent")).to_be_visible()
    assert "signatures" not in web.request("restart-web")["spec"]
    page.locator("#ask-approve").click()
    expect(page.get_by_label("Comment")).to_have_value("Go ahead.")
    assert "Go ahead" not in page.url


@pytest.mark.extended
def test_a_team_sees_nothing_of_another_and_nothing_after_its_logout(
    cluster: Cluster,
    operator: OperatorProcess,
    web: Team,
    start: Start,
    visitor: Callable[[], Page],
) -> None:
    logout = "https://login.example.com/logout?logout_uri=x"
    address, page = start(COUNTERSIGN_SERVER_LOGOUT_URL=logout), visitor()
    with temporary_team(cluster, operator) as other:
        other.deploy()
        for team in (web, other):
            team.propose("restart-web", action=RESTART, description=f"Only {team.namespace}.")
            team.planned("restart-web")
            team.create(incident("inc-1", f"Only {team.namespace}."))
        for binding in other.every("RoleBinding"):
            if binding["metadata"]["name"].startswith("test-users-"):
                other.delete("RoleBinding", binding["metadata"]["name"])
        eventually(
            lambda: not other.by("alice").may("get", "approvalrequests", namespace=other.namespace),
            what="the roles to end",
        )
        page.goto(f"{address}/requests/{web.namespace}/restart-web")
        log_in(page, "alice")
        expect(page.get_by_text(f"Only {web.namespace}.").first).to_be_visible()
        lists = ("", "requests?older=yes", "requests.csv", "incidents", "incidents?over", "rules")
        for path in (*lists, "requests?q=Only"):
            answer = page.request.get(f"{address}/{path}")
            assert (answer.status, other.namespace in answer.text()) == (200, False), path
        for path in ("requests/{}/restart-web", "incidents/{}/inc-1", "requests?namespace={}"):
            text = page.request.get(f"{address}/{path.format(other.namespace)}").text()
            assert f"Only {other.namespace}" not in text, path

    page.locator("#ask-approve").click()
    page.get_by_label("Comment").fill("Not for the next user.")
    page.get_by_role("button", name="Log out").click()
    link = page.get_by_role("link", name="Log out of the identity provider")
    expect(link).to_have_attribute("href", logout)
    assert page.evaluate("sessionStorage.length") == 0
    assert page.request.get(f"{address}/requests.csv", max_redirects=0).status == 401


def test_the_server_has_no_permissions_itself_and_cannot_access_pods_as_any_user(
    cluster: Cluster,
) -> None:
    cluster.kubectl("apply", "-f", "manifests/server/service-account.yaml")
    cluster.kubectl("apply", "-k", "manifests/server/impersonation")
    account = cluster.service_account_kubeconfig("countersign-system", "countersign-server")

    def refused(*command: str) -> str:
        program = ["kubectl", "--kubeconfig", str(account), *command]
        answer = subprocess.run(
            program, env=cluster.env, capture_output=True, text=True, check=False
        )
        assert answer.returncode != 0, answer.stdout
        return answer.stderr

    for kind in ("approvalrequests", "pods", "secrets"):
        assert ACCOUNT in refused("get", kind, "-A")
        if kind != "approvalrequests":
            assert "impersonate" in refused("get", kind, "-A", "--as", "alice")
    assert "impersonate" in refused(
        "get", "approvalrequests", "--as-group", "system:masters", "--as", "x"
    )


def test_the_manifests_name_what_the_server_reads() -> None:
    deployment = yaml.safe_load(Path("manifests/server/deployment.yaml").read_text())
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    assert container["args"] == ["server"]
    assert deployment["spec"]["template"]["spec"]["serviceAccountName"] == "countersign-server"
