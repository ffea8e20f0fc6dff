"""The agent plugin has the shape of Agent Plugins 1.0.0, and its skill names real tools."""

import json
import re
from pathlib import Path
from types import SimpleNamespace

import pytest
import yaml
from mcp.server.mcpserver.exceptions import ToolError

from countersign.errors import ApiError
from countersign.mcp.server import Tools
from countersign.mcp.tools import create_server

PLUGIN = Path(__file__).parents[2] / "agent-plugin"
SKILL = PLUGIN / "skills/countersign/SKILL.md"
SCHEMAS = "https://agent-plugins.org/schemas/1.0.0"


def test_the_manifests_have_only_the_fields_that_were_validated_against_the_schemas():
    """The schemas reject unknown fields. CONTRIBUTING.md shows how to validate a new one."""
    plugin, mcp = (json.loads((PLUGIN / name).read_bytes()) for name in ("plugin.json", "mcp.json"))
    assert plugin.pop("$schema") == f"{SCHEMAS}/plugin.schema.json"
    assert plugin.keys() == {"name", "version", "description", "license", "keywords"}
    [server] = mcp.pop("mcpServers").values()
    assert mcp == {"$schema": f"{SCHEMAS}/mcp.schema.json"}
    assert server.keys() == {"type", "command", "args"}
    assert server["type"] == "stdio"


def test_the_skill_is_short_and_named_after_its_folder():
    before, header, body = SKILL.read_text().split("---\n", 2)
    fields = yaml.safe_load(header)
    assert (before, fields["name"]) == ("", SKILL.parent.name)
    assert 0 < len(fields["description"]) <= 1024
    assert len(body.split()) < 700


@pytest.mark.slow
async def test_the_skill_names_only_tools_and_arguments_that_exist():
    tools = await create_server(None).list_tools()
    known = {name for tool in tools for name in (tool.name, *tool.input_schema["properties"])}
    named = set(re.findall(r"`([a-z_]+)(?:=\w+)?`", SKILL.read_text()))
    assert "propose_action" in named
    assert named - known == {"shop", "web"}, "only the names in its examples"


async def test_an_agent_whose_token_expires_is_sent_to_its_user():
    async def client_of(_):
        return SimpleNamespace(connection=SimpleNamespace(server="https://cluster"))

    with pytest.raises(ToolError, match=r"may have expired\. Ask the user to renew"):
        async with Tools(client_of).client(None):
            raise ApiError("Unauthorized", code=401)
