"""Playbooks and executions to test trust with."""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Any

from countersign.api.playbook import Playbook, PlaybookStep
from countersign.operations.model.operation import Operation
from countersign.stores.records import Execution
from tests.support.objects.builders import operation
from tests.support.virtual_time import START

PLAYBOOK = "restart-web"
_UID = "playbook-uid"


def playbook(
    successes: int = 0,
    failures: int = 0,
    *,
    state: str = "Approved",
    steps: Sequence[PlaybookStep | Operation] = (),
    at: datetime = START - timedelta(days=1),
    status_uid: str | None = _UID,
    **spec: Any,
) -> Playbook:
    """A playbook in ``shop`` with this many executions. By default, it restarts ``web``."""
    chosen = steps or (operation(namespace=None),)
    written = [
        each if isinstance(each, PlaybookStep) else PlaybookStep(operation=each) for each in chosen
    ]
    went = [True] * successes + [False] * failures
    outcomes = [
        {"uid": f"run-{number}", "at": at, "success": success}
        for number, success in enumerate(went)
    ]
    return Playbook.model_validate(
        {
            "metadata": {
                "name": PLAYBOOK,
                "namespace": "shop",
                "uid": _UID,
                "resource_version": "1",
                "generation": 1,
                "creation_timestamp": START,
            },
            "spec": {"state": state, "steps": written, **spec},
            "status": {"uid": status_uid, "outcomes": outcomes},
        }
    )


def execution(uid: str, *, success: bool = True, **fields: Any) -> Execution:
    """A restart of ``web`` of yesterday."""
    return Execution.model_validate(
        {
            "id": uid,
            "request": uid,
            "namespace": "shop",
            "operation": "RestartRollout",
            "targets": ["shop/Deployment/web"],
            "success": success,
            "disposition": "human_approved",
            "duration_seconds": 1.0,
            "finished_at": START - timedelta(days=1),
            **fields,
        }
    )
