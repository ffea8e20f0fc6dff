"""From the link in a chat message to an approval, as a user with only a team's roles."""

import json
import re
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass

import pytest
from playwright.sync_api import Browser, expect

from devcluster import Cluster
from devcluster.system.ports import free_port
from tests.support.cluster.caller import Caller
from tests.support.cluster.own_operators import without_operator
from tests.support.cluster.server_process import IMPERSONATION, start_server
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.services.chat_services import TOKENS, FakeSlack, FakeTelegram, bots
from tests.support.services.oidc_provider import CLIENT, OidcProvider, log_in

pytestmark = pytest.mark.extended


@dataclass(frozen=True)
class Chat:
    """A Slack channel whose messages link to the web UI at a port."""

    slack: FakeSlack
    port: int

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def link(self, key: str) -> str:
        """The link in the message about a request."""
        [message] = eventually(lambda: self.slack.about(key), what="the chat message")
        [link] = set(re.findall(rf'{re.escape(self.address)}[^"|>]*', json.dumps(message)))
        return str(link)


@pytest.fixture(scope="module")
def chat(cluster: Cluster, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Chat]:
    with (
        FakeSlack().running() as slack,
        FakeTelegram().running() as telegram,
        without_operator(cluster),
    ):
        chat, file = Chat(slack, free_port()), tmp_path_factory.mktemp("chat") / "config.yaml"
        config = {
            "webPage": chat.address,
            "bots": {"slack": bots(slack, telegram)["slack"]},
            "routes": [{"channels": ["slack"]}],
        }
        file.write_text(json.dumps(config))
        env = {"COUNTERSIGN_NOTIFICATIONS": str(file), **TOKENS}
        operator = cluster.start_operator(name="chat-link", env=env)
        yield chat
        operator.terminate()


@pytest.mark.parametrize("settings", [{}, IMPERSONATION], ids=["token", "impersonation"])
def test_an_approver_of_one_team_follows_a_chat_link_logs_in_and_approves(
    cluster: Cluster, chat: Chat, provider: OidcProvider, browser: Browser, settings: dict[str, str]
) -> None:
    team = Team.new(cluster)
    team.deploy(replicas=1)
    team.settled()
    dave = Caller(cluster, "dave")  # He has only the team's approver roles.
    assert not dave.may("list", "approvalrequests")
    assert not dave.may("list", "namespaces")
    assert not dave.may("get", "deployments", namespace=team.namespace)
    team.propose("restart-web", action="kubectl rollout restart deployment/web")
    link = chat.link(f"{team.namespace}/restart-web")

    if settings:
        cluster.kubectl("apply", "-k", "manifests/server/impersonation")
    provider.register(f"{chat.address}/callback")
    login = {
        "SSL_CERT_FILE": str(provider.ca_file),
        "COUNTERSIGN_SERVER_ISSUER": provider.issuer,
        "COUNTERSIGN_SERVER_CLIENT_ID": CLIENT,
    }
    with ExitStack() as stack:
        stack.callback(start_server(cluster, chat.port, **login, **settings).terminate, grace=5.0)
        page = stack.enter_context(browser.new_context(ignore_https_errors=True)).new_page()
        page.goto(link)
        log_in(page, "dave")
        expect(page).to_have_url(link)
        pages = page.get_by_role("navigation", name="Pages")
        expect(pages.get_by_role("link", name=re.compile(r"To approve \d"))).to_be_visible()
        page.locator("#ask-approve").click()
        page.get_by_role("button", name="Yes: ").click()
        assert team.ended("restart-web")["phase"] == "Succeeded"
        pages.get_by_role("link", name="Requests").click()
        expect(page.get_by_role("link", name=team.namespace).last).to_contain_text("Succeeded")
    [signature] = team.request("restart-web")["spec"]["signatures"]
    assert (signature["signer"], signature["groups"]) == ("dave", ["owners"])
