"""The corpus of the search benchmark: knowledge entries, and questions with the relevant ones."""

import random
import uuid
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import yaml

from countersign.api.approval_request import ApprovalRequest
from countersign.api.incident import Incident
from countersign.api.status import TimelineEvent
from countersign.i18n.language import Language, Locale
from countersign.incidents.knowledge import knowledge_entry
from countersign.stores.records import KnowledgeEntry

_CORPUS: dict[str, Any] = yaml.safe_load(Path(__file__).with_name("corpus.yaml").read_text())
LANGUAGES = tuple(_CORPUS)
EVENT = TimelineEvent(
    type="exec",
    status="success",
    title="Step 1 of the execution",
    actor="countersign",
    actor_role="executor",
    time=datetime.now(UTC),
)
_LANGUAGES = {"en": Language(), "zh": Language(Locale.ZH_TW)}
_START = datetime(2026, 5, 1, tzinfo=UTC)
_TEAMS = ("ares", "bora", "cleo", "dune", "echo", "faro", "gaia")
_APPS = ("atlas", "basil", "cedar", "daisy", "ember", "fjord", "grove", "heron", "iris", "jade")
_PARTS = ("front", "store", "sync", "mailer", "stats", "media", "maps", "forms", "chat", "feed")


@dataclass(frozen=True)
class Question:
    """A search text and the ids of the entries it should find."""

    text: str
    relevant: frozenset[str]
    language: str
    held_out: bool = False
    """Never used for tuning."""

    def recall(self, found: Sequence[str]) -> float:
        """Recall@5: the share of the relevant entries among the first five results."""
        return len(self.relevant & set(found[:5])) / len(self.relevant)

    def reciprocal_rank(self, found: Sequence[str]) -> float:
        """1 if the first result is relevant, 1/2 if only the second is, and so on; else 0."""
        ranks = (rank for rank, entry in enumerate(found, 1) if entry in self.relevant)
        return 1 / next(ranks, float("inf"))


def questions() -> list[Question]:
    """All questions. In each language every second one is held out."""
    return [
        Question(text, frozenset(map(_uid, relevant)), language, held_out=number % 2 == 1)
        for language in LANGUAGES
        for number, (text, relevant) in enumerate(_CORPUS[language]["questions"])
    ]


def relevant_entries() -> list[KnowledgeEntry]:
    """The entries that the questions are about."""
    rows = [
        (name, language, execution)
        for language in LANGUAGES
        for name, execution in _CORPUS[language]["entries"].items()
    ]
    return [_entry(*row, hours=number) for number, row in enumerate(rows)]


def unrelated_entries(count: int) -> Iterator[KnowledgeEntry]:
    """Entries that answer none of the questions, the same ones each time."""
    rng = random.Random(1)
    templates = [(each, row) for each in LANGUAGES for row in _CORPUS[each]["unrelated"]]
    for number in range(count):
        language, (alert, category, command, description) = rng.choice(templates)
        app = f"{rng.choice(_APPS)}-{rng.choice(_PARTS)}"
        execution = (
            f"team-{rng.choice(_TEAMS)}",
            command.format(app=app, n=rng.randint(2, 40)),
            description.format(app=app, n=rng.randint(2, 400)),
            alert,
            category,
            [app],
            "done" if rng.random() < 0.9 else "failed: deadline exceeded",
        )
        yield _entry(f"unrelated-{number}", language, execution, hours=-number)


def _entry(name: str, language: str, execution: Sequence[Any], *, hours: int) -> KnowledgeEntry:
    """The entry that the operator writes for an execution."""
    namespace, command, description, alert, category, services, result = execution
    metadata = {
        "name": name,
        "namespace": namespace,
        "uid": _uid(name),
        "creationTimestamp": _START.isoformat(),
        "generation": 1,
        "resourceVersion": "1",
    }
    request = ApprovalRequest.model_validate(
        {
            "metadata": metadata,
            "spec": {"action": command, "description": description, "requestedBy": "agent"},
            "status": {
                "phase": "Failed" if result.startswith("failed: ") else "Succeeded",
                "message": result.removeprefix("failed: "),
            },
        }
    )
    incident = Incident.model_validate(
        {
            "metadata": metadata,
            "spec": {
                "signals": [{"labels": {"alertname": alert}}],
                "alertCategory": category,
                "affectedServices": services,
            },
        }
    )
    finished = _START + timedelta(hours=hours)
    return knowledge_entry(request, command, finished, _LANGUAGES[language], incident=incident)


def _uid(name: str) -> str:
    return str(uuid.uuid5(uuid.NAMESPACE_OID, name))
