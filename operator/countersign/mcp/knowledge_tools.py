"""The tools with which agents learn what is wrong, and what has helped before."""

from collections.abc import Iterable
from contextlib import nullcontext
from itertools import islice
from typing import Annotated

from mcp.server.mcpserver import Context
from pydantic import Field

from countersign.client import playbooks
from countersign.client.knowledge import knowledge_store
from countersign.client.records.text_search import contains
from countersign.mcp import knowledge_answers
from countersign.mcp.knowledge_answers import Experience, IncidentAnswer, PlaybookAnswer
from countersign.mcp.server import LIMIT, Namespace, Text, Tools
from countersign.schema.models import Model
from countersign.stores.search import Query

_ENTRIES = 5


class KnowledgeTools(Tools):
    """The tools that read incidents, playbooks and past changes. Agents see their docstrings."""

    async def search_knowledge(
        self,
        context: Context,
        text: Annotated[str, Field(description="Search terms, such as OOM checkout.")],
    ) -> list[Experience]:
        """Search the knowledge base for past changes and their outcomes.

        Use it to learn how similar problems were handled. Search by the alert's name first, such
        as KubePodCrashLooping, and then in the English terms of Kubernetes, such as OOMKilled. The
        best match comes first.
        """
        async with (
            self.client(context) as client,
            knowledge_store(lambda: nullcontext(client)) as store,
        ):
            found = await store.search(Query(text, limit=_ENTRIES))
        return [knowledge_answers.experience(each) for each in found]

    async def list_incidents(
        self, context: Context, namespace: Namespace = "", text: Text = ""
    ) -> list[IncidentAnswer]:
        """List the open incidents, the newest first."""
        async with self.client(context) as client:
            found = await client.open_incidents(namespace or client.namespace)
        return [knowledge_answers.incident(each) for each in _containing(text, found)]

    async def list_playbooks(
        self,
        context: Context,
        incident: Annotated[
            str, Field(description="List only playbooks that match this incident.")
        ] = "",
        namespace: Namespace = "",
        text: Text = "",
    ) -> list[PlaybookAnswer]:
        """List playbooks, which are reusable repairs, with their success counts."""
        async with self.client(context) as client:
            where = namespace or client.namespace
            found = await client.playbooks(where)
            if incident:
                about = await client.incident(where, incident.lower())
                found = [each for each in found if playbooks.fits(each, about)]
        return [knowledge_answers.playbook(each) for each in _containing(text, found)]


def _containing[M: Model](text: str, found: Iterable[M]) -> Iterable[M]:
    return islice((each for each in found if contains(each.to_json(), text)), LIMIT)
