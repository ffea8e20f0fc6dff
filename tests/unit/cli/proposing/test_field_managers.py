"""What audit logs and ``managedFields`` call the plugin: real commands, over HTTP."""

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import completion
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item, signed_by

NAME = "kubectl-countersign"


@pytest.fixture
def api(api: StoringApi) -> StoringApi:
    api.put("approvalrequests", item(spec={"signatures": [signed_by("alice", groups=["sre"])]}))
    api.put("approvalrequests", item(name="unsigned"))
    return api


COMMANDS = {
    "list": ["list"],
    "list --to-sign": ["list", "--to-sign"],
    "show": ["show", "scale-web"],
    "explain": ["explain", "scale-web"],
    "history": ["history"],
    "propose": ["propose", "kubectl scale deployment/web --replicas=5"],
    "withdraw": ["withdraw", "scale-web"],
    "cancel": ["cancel", "scale-web"],
    "approve": ["approve", "unsigned", "-y"],
    "deny": ["deny", "unsigned", "-y", "-m", "No."],
}


@pytest.mark.slow
@for_each("command", COMMANDS)
def test_every_request_has_the_plugin_as_user_agent(command: str, api: StoringApi) -> None:
    api.agents.clear()
    invoke(COMMANDS[command])
    assert api.agents
    assert set(api.agents) == {NAME}


def test_requests_for_completion_have_the_plugin_as_user_agent(api: StoringApi) -> None:
    assert "scale-web" in "".join(completion.suggestions(["show", ""]))
    assert set(api.agents) == {NAME}


@pytest.mark.slow
@for_each("command", ["propose", "withdraw", "cancel"])
def test_the_plugin_is_the_field_manager_of_all_but_signatures(
    command: str, api: StoringApi
) -> None:
    api.managers.clear()
    assert invoke(COMMANDS[command]) == Exit.DONE
    assert api.managers == [NAME]


@for_each("command", ["approve", "deny"])
def test_the_signer_is_the_field_manager_of_a_signature(command: str, api: StoringApi) -> None:
    api.managers.clear()
    invoke(COMMANDS[command])
    assert api.managers == ["alice"]
