"""Follows docs/getting-started/first-repair.md in an empty directory, on an empty cluster.

Pods are simulated, so the operator and the relay run as processes with the chart's accounts and
configuration. Telegram is a local server, and an MCP client plays the agent.
"""

from __future__ import annotations

import asyncio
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
from tests.support.cluster.team import Team
from tests.support.eventually import answers, eventually
from tests.support.services.chat_services import GROUP, TELEGRAM_TOKEN, FakeTelegram, buttons
from tests.support.services.helm import CHART, NAMESPACE
from tests.support.services.shop_page import shop_page

pytestmark = pytest.mark.extended

ROOT = CHART.parents[1]
PAGE = (ROOT / "docs/getting-started/first-repair.md").read_text("utf-8")
PHONE = 7
"""The approver's Telegram account."""


def blocks(language: str) -> list[str]:
    return re.findall(rf"```{language}\n(.*?)```", PAGE, re.DOTALL)


@contextmanager
def running_pods(
    cluster: Cluster, folder: Path, telegram: FakeTelegram
) -> Iterator[dict[str, str]]:
    """Run what the chart's pods would run. Yields the settings that both have."""
    get = ("get", "configmap", "countersign-notifications", *NAMESPACE, "-o=yaml")
    config = yaml.safe_load(
        yaml.safe_load(cluster.kubectl(*get).stdout)["data"]["notifications.yaml"]
    )
    config["bots"]["sre"] |= {"apiUrl": telegram.url, "token": {"file": str(folder / "token")}}
    (file := folder / "notifications.yaml").write_text(yaml.safe_dump(config), "utf-8")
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
    _, _, install, verify, policy, link, identity, connect, incident, history = blocks("shell")
    (tmp_path / "countersign").symlink_to(ROOT)
    (tmp_path / "token").write_text(f"{TELEGRAM_TOKEN}\n", "utf-8")
    values = blocks("yaml")[0].replace("-1001234567890", str(GROUP))
    (tmp_path / "values.yaml").write_text(values.replace("REGISTRY", "example"), "utf-8")
    with (
        start(Options(install=False)) as cluster,
        FakeTelegram().running() as telegram,
        shop_page() as page,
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

        run(install)
        with running_pods(cluster, tmp_path, telegram) as settings:
            status, test_chat = verify.splitlines()
            run(status)
            run(test_chat.partition(" -- ")[2], **settings)
            run(policy.replace("http://web.shop.svc/", page.url))  # Pods are simulated.
            code = run(link).strip()
            assert "linked to admin" in telegram.write(PHONE, code)
            copy_skill, add_server = connect.splitlines()
            run(identity + copy_skill)
            run("\n".join(incident.splitlines()[:2]))
            shop.settled()

            [action] = re.findall(r"`(kubectl set image [^`]+)`", PAGE)
            name = asyncio.run(propose(add_server.partition(" -- ")[2], env, action))
            [message] = eventually(lambda: telegram.about(name), what="the message")
            assert message["text"].startswith(blocks("text")[0].partition("…")[0])
            assert blocks("text")[0].split("…")[1] in message["text"]
            approve(telegram, message)
            shop.when(
                name.removeprefix("shop/"),
                lambda status: status.get("progress", {}).get("observedSince"),
            )
            run(history)
            assert page.requests
            [container] = shop.get("Deployment", "web")["spec"]["template"]["spec"]["containers"]
            assert container["image"] == "nginx:stable"
