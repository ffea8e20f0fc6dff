"""What the tools return about incidents, playbooks and past changes."""

from pydantic import Field

from countersign.api.incident import Incident
from countersign.api.playbook import Playbook, PlaybookState
from countersign.mcp.answer import Answer, Quote, quote
from countersign.parsing.render import render
from countersign.schema.models import Time
from countersign.stores.records import KnowledgeEntry


class IncidentAnswer(Answer):
    """An incident that is open."""

    name: str
    created_at: Time
    report: Quote = Field(description="What went wrong, and the alerts with their labels.")


class PlaybookAnswer(Answer):
    """A repair that has worked before."""

    name: str
    state: PlaybookState = Field(description="Whether it is approved or only a draft.")
    executions: int
    successes: int
    content: Quote = Field(description="What it is for, and its steps.")


class Experience(Answer):
    """A knowledge base entry: a past change and its outcome."""

    request: str
    created_at: Time
    content: Quote


def incident(found: Incident) -> IncidentAnswer:
    alerts = (
        f"Alert: {' '.join(f'{key}={value}' for key, value in each.labels.items())} {each.summary}"
        for each in found.spec.signals
    )
    return IncidentAnswer(
        name=found.metadata.name,
        created_at=found.metadata.creation_timestamp,
        report=quote("the incident's reporter", "\n".join((found.spec.summary, *alerts))),
    )


def playbook(found: Playbook) -> PlaybookAnswer:
    steps = (
        f"Step {number}: {render(each.operation) if each.operation else f'by hand: {each.ssh}'}"
        for number, each in enumerate(found.spec.steps, 1)
    )
    text = "\n".join((found.spec.title, found.spec.description, *steps))
    return PlaybookAnswer(
        name=found.metadata.name,
        state=found.spec.state,
        executions=found.status.executions,
        successes=found.status.successes,
        content=quote("the playbook's author", text),
    )


def experience(found: KnowledgeEntry) -> Experience:
    return Experience(
        request=f"{found.namespace}/{found.request}",
        created_at=found.created_at,
        content=quote("the users and programs involved", f"{found.title}\n{found.content}"),
    )
