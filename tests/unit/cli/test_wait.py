"""``wait``: how it ends, and what it prints while it waits."""

from __future__ import annotations

import json
from collections.abc import Callable

import pytest

from countersign.api.approval_request import ApprovalRequest
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.output.progress import ProgressLog
from tests.support.fakes.api_over_http import AT_ONCE, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.builders import item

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

    def update_and_draw(log: ProgressLog, request: ApprovalRequest) -> None:
        UPDATE(log, request)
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
    assert capsys.readouterr() == ("", f"error: {state} {again}\n")
