"""Which of a user's many groups a chat link stores."""

from countersign.client import groups
from countersign.client.api import Client
from countersign.client.person import Person
from tests.support.fakes.connection import Server
from tests.support.objects.builders import item


async def test_a_link_has_the_group_for_a_namespace_without_recent_requests(monkeypatch):
    def answer(call):
        namespace = "quiet" if "/namespaces/quiet/" in call.path else "busy"
        is_of_requests = call.path.endswith("/approvalrequests")
        return {"items": [item(metadata={"namespace": namespace})] * is_of_requests}

    async def index(_):
        return {"busy", "quiet"}

    async def granting(_, permission, __):
        return [f"sre-of-{permission['namespace']}"]

    monkeypatch.setattr(groups, "indexed_namespaces", index)
    monkeypatch.setattr(groups, "granting_groups", granting)
    own = (*(f"other-{number}" for number in range(300)), "sre-of-busy", "sre-of-quiet")
    client = Client(Server(*[answer] * 20), "busy")
    linked = await groups.for_chat_link(client, Person("zoe", own))
    assert set(linked.groups) == {"sre-of-busy", "sre-of-quiet"}
