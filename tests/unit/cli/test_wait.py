"""``wait``: how it ends, and what it prints while it waits."""

import asyncio
import json
from collections.abc import Callable
from typing import Any

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands.wait import wait_for
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import OutputOptions
from countersign.cli.plugin.output.progress import ProgressLog
from countersign.cli.plugin.output.screen import Screen
from countersign.client import Goal, waiting
from countersign.client.errors import WaitTimeoutError
from tests.support.fakes.api_over_http import AT_ONCE, StoringApi
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import item
from tests.support.virtual_time import in_virtual_time

UPDATE = ProgressLog.update


@for_each(
    ("phase", "status", "expected"),
    [
        ("Succeeded", Exit.DONE, ("shop/scale-web is Succeeded. It is over.\n", "")),
        ("Denied", Exit.UNSUCCESSFUL, ("", "error: shop/scale-web is Denied: It is over.\n")),
    ],
)
def test_wait_follows_a_request_to_its_end(
    phase: str,
    status: Exit,
    expected: tuple[str, str],
    api: StoringApi,
    capsys: pytest.CaptureFixture[str],
    progress: list[Callable[[], str]],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    beside_spinner = []

    def update_and_draw(log: ProgressLog, request: ApprovalRequest, *old: Any) -> None:
        UPDATE(log, request, *old)
        if not request.phase.terminal:
            beside_spinner.append(progress[-1]())

    monkeypatch.setattr(ProgressLog, "update", update_and_draw)
    runs = {"phase": "Executing", "status": {"message": "1 of 5 replicas."}}
    ends = {"phase": phase, "status": {"message": "It is over."}}
    changes = [{"type": "MODIFIED", "object": item(**each)} for each in (runs, ends)]
    for output in ([], ["-o", "json"]):
        api.put("approvalrequests", item())
        api.watches = [changes]
        assert invoke(["wait", "scale-web", *output]) == status
        said = capsys.readouterr()
        if output:
            assert said.err == expected[1]
            assert json.loads(said.out)["status"]["phase"] == phase
        else:
            assert said == expected
            stop = "To stop it: kubectl countersign cancel scale-web -n shop."
            assert beside_spinner == [
                "shop/scale-web Pending (until end): Waiting for approval (0 of 1).",
                f"shop/scale-web Executing (until end): 1 of 5 replicas. {stop}",
            ]


def test_a_wait_that_times_out_shows_the_current_state(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item())
    assert invoke(["wait", "scale-web", "--for", "planned", "--timeout", AT_ONCE]) == Exit.DONE
    capsys.readouterr()
    assert invoke(["wait", "scale-web", "--timeout", AT_ONCE]) == Exit.TIMEOUT
    state = "shop/scale-web is still Pending: Waiting for approval (0 of 1)."
    again = "To keep waiting: kubectl countersign wait scale-web -n shop --for end."
    assert capsys.readouterr() == ("", f"error: {state} The request continues. {again}\n")


@for_each("code", [401, 403])
def test_an_error_that_ends_a_wait_says_that_the_request_continues(code, api, capsys, monkeypatch):
    monkeypatch.setattr(waiting, "_OUTAGE_SECONDS", 0.0)
    monkeypatch.setattr(api, "watch", lambda _: (code, [{"message": "No."}]))
    api.put("approvalrequests", item())
    assert invoke(["wait", "scale-web"]) == (Exit.UNREACHABLE if code == 401 else Exit.REFUSED)
    assert capsys.readouterr().err.endswith(
        "Stopped waiting for shop/scale-web. The request continues. To keep waiting: kubectl "
        "countersign wait scale-web -n shop --for end.\n"
    )


@for_each("is_answered", [False, True])
@in_virtual_time
async def test_a_wait_says_within_15_seconds_that_no_operator_answers(is_answered, capsys):
    new = item() | {"status": {}}
    events = [{"type": "MODIFIED", "object": item()}] if is_answered else []
    server = Server([*events, asyncio.get_running_loop().create_future()])
    with pytest.raises(WaitTimeoutError):
        await wait_for(server.client, new, Goal.END, 15, Screen(), OutputOptions())
    warning = "warning: shop/scale-web: The operator has not processed it yet."
    assert capsys.readouterr().err.startswith(warning) is not is_answered
