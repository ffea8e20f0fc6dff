"""Follows the guides for the installation, for chat and for agents, on an empty cluster.

Pods are simulated, so the operator and the relay run as processes with the chart's accounts and
configuration. Telegram is a local server, and an MCP client plays the agent.
"""

import asyncio
import base64
import os
import re
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
import yaml
from mcp import Client, StdioServerParameters

from devcluster import Cluster, Options, start
from devcluster.programs.builder import build
from devcluster.programs.pins import HELM_BUNDLE
from devcluster.system.ports import free_port
from tests.support.cluster.caller import Caller
from tests.support.cluster.recommended_team import GUIDES, INSTALL, PRODUCTION, values_in
from tests.support.cluster.team import Team
from tests.support.eventually import answers, eventually
from tests.support.objects.workloads import workload
from tests.support.services.chat_services import GROUP, TELEGRAM_TOKEN, FakeTelegram, buttons
from tests.support.services.helm import CHART, NAMESPACE, wait_for_release
from tests.support.services.shop_page import shop_page

pytestmark = pytest.mark.extended

ROOT = CHART.parents[1]
CHAT, AGENTS = GUIDES / "chat.md", GUIDES / "agents.md"
PHONE = 7
"""The approver's Telegram account."""


def blocks(page: Path, language: str = "(?:sh|shell)") -> list[str]:
    text = page.read_text().replace("REGISTRY", "example")
    return re.findall(rf"(?ms)^```{language}\n(.*?)^```", text)


def installation() -> tuple[str, str, str, str]:
    """The commands that install it, store the webhook, apply the values and check the result."""
    _, install, apply_and_check, *_ = blocks(INSTALL)
    apply_values, _, status = apply_and_check.replace("\\\n", "").splitlines(keepends=True)
    store_webhook, find_writers = blocks(PRODUCTION)
    return install, store_webhook, apply_values, status + find_writers


@contextmanager
def running_pods(
    cluster: Cluster, folder: Path, telegram: FakeTelegram
) -> Iterator[dict[str, str]]:
    """Run what the chart's pods would run. Yields the settings that both have."""
    get = ("get", "configmap", "countersign-notifications", *NAMESPACE, "-o=yaml")
    config = yaml.safe_load(
        yaml.safe_load(cluster.kubectl(*get).stdout)["data"]["notifications.yaml"]
    )
    for secret, key in (("notifications", "sre"), ("notifications", "token"), ("relay", "token")):
        stored = Team(cluster, NAMESPACE[1]).get("Secret", f"countersign-{secret}")["data"][key]
        (folder / f"mounted-{key}").write_bytes(base64.b64decode(stored))
    config["channels"]["sre"]["url"] = {"file": str(folder / "mounted-sre")}
    token = {"file": str(folder / "mounted-token")}
    config["bots"]["approvers"] |= {"apiUrl": telegram.url, "token": token}
    (file := folder / "notifications.yaml").write_text(yaml.safe_dump(config))
    settings, port = {"COUNTERSIGN_NOTIFICATIONS": str(file)}, free_port()
    account = cluster.service_account_kubeconfig("countersign-system", "countersign-relay")
    own = {"KUBECONFIG": str(account), "COUNTERSIGN_PROBE_PORT": str(port)}
    relay = cluster.process(
        "relay", ["countersign", "relay"], env={**cluster.env, **settings, **own}
    )
    relay.start()
    operator = cluster.start_operator(env=settings)
    try:
        eventually(
            lambda: relay.check() or answers(f"http://127.0.0.1:{port}/readyz"), what="the relay"
        )
        yield settings
    finally:
        relay.terminate(grace=5.0)
        operator.terminate()


async def propose(server: str, env: dict[str, str], action: str) -> str:
    """Propose through the MCP server that a command starts. Returns NAMESPACE/NAME of the request."""
    command = StdioServerParameters(command="bash", args=["-c", server], env=env)
    async with Client(command) as agent:
        arguments = {"action": action, "reason": "The tag no-such-tag does not exist."}
        answer = await agent.call_tool("propose_action", arguments)
    assert answer.structured_content, answer.content
    return str(answer.structured_content["name"])


def approve(telegram: FakeTelegram, message: dict[str, Any]) -> None:
    """Tap the button in the group, and confirm in the private chat."""
    telegram.answer(telegram.click(PHONE, message, buttons(message)["Approve"]))
    confirmation = telegram.within(PHONE)[-1]
    query = telegram.click(PHONE, confirmation, buttons(confirmation)["Approve"])
    assert "is recorded" in telegram.answer(query)


def test_an_agent_repairs_a_deployment_after_an_approval_in_telegram(tmp_path: Path) -> None:
    install, store_webhook, apply_values, checks = installation()
    _, store_token, test_chat, link = blocks(CHAT)
    identity, connect, *_ = blocks(AGENTS)
    for folder in ("charts", "agent-plugin"):
        (tmp_path / folder).symlink_to(ROOT / folder)
    with (
        start(Options(install=False)) as cluster,
        FakeTelegram().running() as telegram,
        shop_page() as page,
        shop_page() as slack,
    ):
        path = f"{build(HELM_BUNDLE)}{os.pathsep}{cluster.env['PATH']}"
        env, shop = {**cluster.env, "PATH": path, "HOME": str(tmp_path)}, Team(cluster, "shop")

        def run(commands: str, **settings: str) -> str:
            shell = ["bash", "-ec", commands]
            done = subprocess.run(
                shell,
                cwd=tmp_path,
                env=env | settings,
                input="",
                capture_output=True,
                text=True,
                check=False,
            )
            assert done.returncode == 0, done.stdout + done.stderr
            return done.stdout

        values = values_in(PRODUCTION)
        values["teams"]["shop"]["policy"]["urlChecks"][0]["url"] = page.url  # Pods are simulated.
        (tmp_path / "values.yaml").write_text(yaml.safe_dump(values))
        (tmp_path / "slack-url").write_text(f"{slack.url}\n")
        run(install)
        wait_for_release(cluster)  # A user takes longer to write the values.
        run(store_webhook + apply_values)

        for_chat = yaml.safe_load(blocks(CHAT, "yaml")[0].replace("-1001234567890", str(GROUP)))
        values["operator"]["notifications"] |= for_chat["operator"]["notifications"]
        values["relay"] = for_chat["relay"]
        (tmp_path / "values.yaml").write_text(yaml.safe_dump(values))
        (tmp_path / "token").write_text(f"{TELEGRAM_TOKEN}\n")
        run(store_token + apply_values)

        with running_pods(cluster, tmp_path, telegram) as settings:
            assert "Namespace shop only warns" in run(checks)
            values["teams"]["shop"]["protection"]["mode"] = "refuse"
            (tmp_path / "values.yaml").write_text(yaml.safe_dump(values))
            run(apply_values)
            run(test_chat.splitlines()[0].partition(" -- ")[2], **settings)
            assert "linked to admin" in telegram.write(PHONE, run(link).strip())
            copy_skill, add_server, _ = connect.splitlines()
            run(identity + copy_skill)
            web = workload("Deployment")
            [container] = web["spec"]["template"]["spec"]["containers"]
            container |= {"name": "nginx", "image": "nginx:no-such-tag"}
            Caller(cluster).acting_as("system:setup", "system:masters").create(
                web, "shop"
            ).accepted()
            shop.settled()

            [action] = re.findall(r"`(kubectl set image [^`]+)`", AGENTS.read_text())
            name = asyncio.run(propose(add_server.partition(" -- ")[2], env, action))
            [message] = eventually(lambda: telegram.about(name), what="the message")
            beginning, middle, _ = blocks(CHAT, "text")[0].split("…")
            assert message["text"].startswith(beginning)
            assert middle in message["text"]
            eventually(lambda: slack.requests, what="the message to Slack")
            approve(telegram, message)
            shop.when(
                name.removeprefix("shop/"),
                lambda status: status.get("progress", {}).get("observedSince"),
            )
            assert page.requests
            [container] = shop.get("Deployment", "web")["spec"]["template"]["spec"]["containers"]
            assert container["image"] == "nginx:stable"
