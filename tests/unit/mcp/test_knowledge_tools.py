"""What agents find out about problems and repairs."""

from typing import Any

from countersign.client.api import Client
from countersign.mcp.knowledge_tools import KnowledgeTools
from tests.support.fakes.connection import Server
from tests.support.objects.builders import incident, playbook


async def names(server: Server, **arguments: str) -> list[str]:
    """The names of the playbooks that an agent receives."""

    async def client_of(_: Any) -> Client:
        return server.client

    found = await KnowledgeTools(client_of).list_playbooks(None, **arguments)
    return [each["name"] if isinstance(each, dict) else each.name for each in found]


async def test_playbooks_can_be_filtered_by_incident() -> None:
    fitting = playbook(name="restart-web", symptoms={"alertname": "KubePodCrashLooping"})
    other = playbook(name="clean-disk", symptoms={"alertname": "DiskFull"})
    listed = {"items": [fitting.to_json(), other.to_json()]}
    assert set(await names(Server(listed))) == {"restart-web", "clean-disk"}
    about = incident(labels={"alertname": "KubePodCrashLooping"}).to_json()
    server = Server(listed, about)
    assert await names(server, incident="INC-2031") == ["restart-web"]
    assert server.calls[-1].path.endswith("/namespaces/shop/incidents/inc-2031")
