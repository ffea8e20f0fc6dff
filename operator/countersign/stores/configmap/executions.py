"""Executions in little memory, because the operator keeps all of them to compute trust."""

import sys
from dataclasses import dataclass
from datetime import datetime
from typing import Self

from countersign.stores.records import Execution


@dataclass(frozen=True, slots=True)
class StoredExecution:
    """The fields that a filter reads, and the JSON of the rest. The model takes twice as much."""

    id: str
    namespace: str
    operation: str
    targets: tuple[str, ...]
    playbook: str | None
    anomaly: str | None
    finished_at: datetime
    text: str

    @classmethod
    def of(cls, execution: Execution, text: str) -> Self:
        return cls(
            execution.id,
            sys.intern(execution.namespace),
            sys.intern(execution.operation),
            tuple(map(sys.intern, execution.targets)),
            execution.playbook,
            execution.anomaly,
            execution.finished_at,
            text,
        )

    @property
    def whole(self) -> Execution:
        return Execution.model_validate_json(self.text)
