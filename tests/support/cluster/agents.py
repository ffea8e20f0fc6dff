"""An agent: the MCP SDK's own client, which checks answers against the schemas of the tools."""

from typing import Any

from mcp import Client

from tests.support.cluster.caller import OWN
from tests.support.cluster.team import Team
from tests.support.objects.builders import incident, playbook


def report(team: Team, text: str = "") -> None:
    """Incident inc-1, and Playbook restart-web that is for it; both contain the text."""
    problem = incident(summary=text).spec
    operation = {"type": "RestartRollout", "target": {"kind": "Deployment", "name": "web"}}
    symptoms = problem.signals[0].labels
    repair = playbook(description=text, symptoms=symptoms, steps=[{"operation": operation}]).spec
    for kind, name, spec in (("Incident", "inc-1", problem), ("Playbook", "restart-web", repair)):
        body = {"apiVersion": OWN, "kind": kind, "metadata": {"name": name}}
        team.create({**body, "spec": spec.to_json()}, user="agent")


def other_calls(request: str) -> dict[str, dict[str, str]]:
    """A call of each tool but ``propose_action``, after ``report``; one cancels the request."""
    return {
        "propose_playbook": {"playbook": "restart-web", "incident": "inc-1", "reason": "OOM."},
        "list_requests": {},
        "explain_request": {"name": request},
        "cancel_request": {"name": request},
        "wait_for_request": {"name": request},
        "show_request": {"name": request},
        "list_operations": {},
        "list_incidents": {},
        "list_playbooks": {"incident": "inc-1"},
        "search_knowledge": {"text": "OOM"},
    }


class Agent:
    """Calls tools, and remembers which."""

    def __init__(self, client: Client) -> None:
        self.client = client
        self.called: set[str] = set()
        self.progress: list[str | None] = []

    async def call(self, tool: str, **arguments: Any) -> Any:
        """The structured answer."""
        self.called.add(tool)
        result = await self.client.call_tool(tool, arguments, progress_callback=self._report)
        assert not result.is_error, result.content
        answer = result.structured_content
        assert answer is not None
        return answer["result"] if answer.keys() == {"result"} else answer

    async def refused(self, tool: str, **arguments: Any) -> str:
        """The error that the agent gets instead of a result."""
        result = await self.client.call_tool(tool, arguments)
        assert result.is_error, result.structured_content
        [content] = result.content
        return str(getattr(content, "text", ""))

    async def _report(self, _progress: float, _total: float | None, message: str | None) -> None:
        self.progress.append(message)
