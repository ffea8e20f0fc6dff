"""``list`` and ``history``: tables of requests."""

import json
import re
from collections.abc import Callable
from dataclasses import replace
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
import yaml

from countersign.api.phase import Phase
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import history
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.output.history import history_table
from countersign.cli.plugin.output.lines import PHASES, RISKS
from countersign.cli.plugin.output.tables import COLUMNS, WIDE_COLUMNS, Table
from countersign.client.records.history import Selection
from countersign.client.times import age
from countersign.operations.model.risk import Risk
from countersign.schema.models import format_time
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import plain
from tests.support.objects.builders import NOW, item, signed_by
from tests.support.objects.store_records import happening


def table(*items: dict[str, Any], width: int | None = None) -> list[str]:
    """The lines that are printed of these requests."""
    return plain(Table(width=width).add(items, NOW)).splitlines()


def past(*items: dict[str, Any], width: int | None = None) -> list[str]:
    """The lines that ``history`` prints of these requests."""
    return plain(history_table(items, NOW, namespaces=False, width=width)).splitlines()


TITLE = "  Scale web from 3 to 5 replicas"
CHANGE = "  Scale Deployment shop/web from 3 to 5 replicas"


def test_the_table_shows_changes_and_approvers() -> None:
    many = {"groups": ["sre", "leads", "owners"], "users": ["dave", "zoe"]}
    lines = table(
        item(status={"approvers": {"groups": ["sre"], "users": ["eve"]}}),
        item(name="b", status={"approvers": many}),
        item(name="c", status={"approvers": None}),
    )
    assert [re.split("  +", line) for line in lines if line != CHANGE] == [
        ["NAME", "PHASE", "RISK", "SIGNED", "APPROVERS", "REQUESTED-BY", "AGE"],
        ["scale-web", "Pending", "medium", "0/1", "sre, eve", "agent", "3m10s"],
        ["b", "Pending", "medium", "0/1", "sre, leads +3", "agent", "3m10s"],
        ["c", "Pending", "medium", "0/1", "agent", "3m10s"],
    ]
    assert lines[2::2] == [CHANGE] * 3


def test_the_table_shows_what_a_request_waits_for_besides_signatures() -> None:
    suspended = item()["status"]["conditions"][1] | {"reason": "Suspended"}
    status = {"conditions": [suspended], "message": "Suspended by policy stop.", "signed": "1/1"}
    assert table(item(status=status))[2:] == [CHANGE, "  Suspended by policy stop."]
    new = item(status={"conditions": [], "plan": None, "message": None})
    assert table(new)[2] == "  kubectl scale deployment/web --replicas=5"
    assert table(new)[3].startswith("  The operator has not processed it yet.")


def test_a_narrow_terminal_shows_the_most_important_columns() -> None:
    whole = table(item(), width=200)
    assert table(item(), width=max(map(len, whole))) == whole
    assert table(item(), width=60) == [
        "NAME        PHASE     RISK     SIGNED   APPROVERS   AGE",
        "scale-web   Pending   medium   0/1      sre         3m10s",
        CHANGE,
        "Columns omitted: REQUESTED-BY. Use -o wide to see them.",
    ]
    assert table(item(), width=48)[0].split() == ["NAME", "RISK", "SIGNED", "APPROVERS", "AGE"]
    assert table(item(), width=20)[0].split() == ["NAME", "RISK", "APPROVERS"]
    denied = item(phase="Denied", status={"message": "Denied by alice: Not now."})
    assert [re.split("  +", line) for line in past(denied, width=60)] == [
        ["WHEN", "NAME", "PHASE", "HEALTH", "CHANGE"],
        ["3m10s ago", "scale-web", "Denied", "-", "None"],
        ["", TITLE.strip()],
        ["", "requested by agent"],
        ["", "Denied by alice: Not now."],
        ["Columns omitted: TOOK. Use -o wide to see them."],
    ]
    assert past(denied, width=40) == [
        "WHEN        NAME        PHASE",
        "3m10s ago   scale-web   Denied",
        TITLE,
        "  requested by agent",
        "  Denied by alice: Not now.",
        "Columns omitted: TOOK. Use -o wide to see them.",
    ]
    signed = item(phase="Succeeded", spec={"signatures": [signed_by("alice")]})
    assert "  requested by agent, approved by alice" in past(signed, width=40)


@for_each(
    ("command", "phase", "fitting", "others"),
    [
        (
            "list",
            "Pending",
            "NAME RISK APPROVERS",
            " ".join((*COLUMNS, *WIDE_COLUMNS, "HEALTH CHANGE")),
        ),
        (
            "history",
            "Denied",
            "WHEN NAME PHASE",
            "WHEN NAME PHASE REQUESTED-BY SIGNED-BY TOOK HEALTH CHANGE",
        ),
    ],
)
def test_on_a_terminal_columns_that_do_not_fit_are_left_out_unless_all_are_wanted(
    command: str,
    phase: str,
    fitting: str,
    others: str,
    api: StoringApi,
    at_terminal: Callable[..., tuple[int, str]],
) -> None:
    api.put("approvalrequests", item(name="a" * 80, phase=phase))
    for options, shown in {(): fitting, ("-o", "wide"): others}.items():
        assert at_terminal(command, *options)[1].splitlines()[0].split() == shown.split()


def test_later_rows_have_the_columns_of_the_first() -> None:
    made = Table(width=80)
    heading, *_ = plain(made.add([item(name="a-long-name")], NOW)).splitlines()
    row, change = plain(made.add([item(name="b", phase="Succeeded")], NOW)).splitlines()
    assert row.index("Succeeded") == heading.index("PHASE")
    assert change == CHANGE


def test_a_wide_table_shows_when_requests_expire() -> None:
    items = [
        item(status={"expiresAt": "2026-11-27T13:30:00Z"}),
        item(status={"expiresAt": "2026-11-27T11:00:00Z"}),
        item(status={"expiresAt": format_time(NOW)}),
    ]
    wide = plain(Table(["NAMESPACE", "EXPIRES"]).add(items, NOW)).splitlines()
    assert wide[1::2] == ["shop        1h30m", "shop        1h ago", "shop        0s ago"]


def test_a_request_of_another_version_does_not_break_the_table() -> None:
    planned = item(name="planned", status={"riskLevel": "galactic"})
    new = item(name="new", status={"riskLevel": "galactic", "conditions": []})
    shown = "\n".join(table(planned, new, item()))
    assert re.search(r"planned +Pending +galactic .*\n  Scale Deployment", shown)
    assert re.search(r"new +Pending +galactic .*\n  \(written by another version", shown)
    assert re.search(r"scale-web +Pending +medium", shown)


def test_history_shows_approvals_and_denials() -> None:
    entries = [signed_by("alice"), signed_by("bob", decision="Deny")]
    for milliseconds, took in {999: "999ms", 1000: "1.0s", 600_000: "600.0s"}.items():
        result = {"durationMilliseconds": milliseconds, "message": "done", "changed": True}
        done = item(phase="Succeeded", spec={"signatures": entries}, status={"result": result})
        assert past(done)[1].startswith("3m10s ago   scale-web   Succeeded   agent")
        assert f"alice, bob (denied)   {took} " in past(done)[1]


def test_history_shows_what_was_approved_automatically() -> None:
    approval = {"mode": "Automatic", "reason": "Policy trusted"}
    assert "   (automatic)   " in past(item(phase="Succeeded", status={"approval": approval}))[1]


def test_history_shows_dates_after_a_day() -> None:
    ended = {"type": "Finished", "status": "True", "reason": "x"}
    for time, shown in {"26T12:00:01Z": "23h ago ", "26T12:00:00Z": "2026-11-26 "}.items():
        conditions = [{**ended, "lastTransitionTime": f"2026-11-{time}"}]
        assert past(item(phase="Denied", status={"conditions": conditions}))[1].startswith(shown)


@pytest.fixture
def past_requests(api: StoringApi) -> None:
    """Two that were denied: a three hours ago, and b an hour ago."""
    for name, hours in {"a": 3, "b": 1}.items():
        time = format_time(datetime.now(UTC) - timedelta(hours=hours))
        created = {"creationTimestamp": time, "uid": name}
        status = {"timeline": [happening(hours, actor=name).to_json()]}
        denied = item(name=name, phase="Denied", metadata=created, status=status)
        api.put("approvalrequests", denied)


@pytest.mark.usefixtures("past_requests")
def test_history_begins_with_the_latest_and_mentions_older_ones(
    capsys: pytest.CaptureFixture[str],
) -> None:
    for limit in (1, 2):
        assert invoke(["history", "--limit", str(limit)]) == Exit.DONE
        shown = capsys.readouterr()
        names = [row.split()[2] for row in shown.out.splitlines() if "Denied" in row]
        assert names == ["b", "a"][:limit]
        assert ("Showing the latest" in shown.err) == (limit == 1)
        assert invoke(["history", "--limit", str(limit), "-o", "json"]) == Exit.DONE
        assert capsys.readouterr().err == shown.err
    assert invoke(["history", "--timeline"]) == Exit.DONE
    assert capsys.readouterr().out == (
        "shop/b  Denied\n  2026-03-01 12:00:01Z  ✓ b: event 1\n\n"
        "shop/a  Denied\n  2026-03-01 12:00:03Z  ✓ a: event 3\n"
    )


def test_history_mentions_requests_that_another_version_has_written(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    api.put("approvalrequests", item(phase="Denied", status={"riskLevel": "galactic"}))
    assert invoke(["history"]) == Exit.DONE
    left_out = "Requests omitted because this version cannot read them: 1. Use the plugin version"
    assert left_out in capsys.readouterr().err


@pytest.mark.usefixtures("past_requests")
def test_options_filter_the_history(capsys: pytest.CaptureFixture[str]) -> None:
    for options, names in {
        ("--limit", "1"): "shop/b\n",
        ("--since", "2h"): "shop/b\n",
        ("deploy/web",): "shop/b\nshop/a\n",
    }.items():
        assert invoke(["history", *options, "-o", "name"]) == Exit.DONE
        assert capsys.readouterr().out == names
    for other, *output in (["pod/web"], ["deploy/shop", "-o", "csv"]):
        assert invoke(["history", other, *output]) == Exit.DONE
        assert capsys.readouterr().err.startswith(f"No request about {other} has ended yet")
    assert invoke(["history", "--since", "1m"]) == Exit.DONE
    assert capsys.readouterr().err.startswith(
        "No request has ended in this period in namespace shop"
    )


HAPPENED = {"status": "True", "reason": "x", "lastTransitionTime": "2026-11-27T11:59:00Z"}
EXECUTED = {"type": "Executed", **HAPPENED}


def test_the_table_marks_a_rollout_whose_pods_fail() -> None:
    web = {"name": "Deployment shop/web", "ready": 2, "desired": 3, "trouble": "A pod is failing."}
    running = item(phase="Executing", status={"workloads": [web], "conditions": [EXECUTED]})
    assert "Executing, failing" in table(running)[1]


def test_history_shows_when_requests_ended_and_reverts() -> None:
    conditions = [{"type": each, **HAPPENED} for each in ("Executed", "Finished", "Reverted")]
    done = item(phase="Succeeded", status={"conditions": conditions})
    assert past(done)[1].startswith("1m ago   scale-web   Overwritten   agent")
    result = {"durationMilliseconds": 1, "message": "Done.", "changed": True}
    undone = {"undoneBy": "undo-web", "result": result}
    undone = past(item(phase="Succeeded", status=undone))
    assert "Undone" in undone[1]
    assert undone[2:] == [TITLE, "  undone by undo-web"]


@for_each(
    ("target", "said"),
    [
        (None, "No request has ended yet in namespace shop. Use -A for all namespaces."),
        ("deploy/web", "No request about deploy/web has ended yet in namespace shop. Use -A"),
        ("deploymnt/web", "deploymnt is not a built-in Kubernetes kind; check its spelling."),
    ],
)
def test_an_empty_history_names_the_namespace_and_target(target: str | None, said: str) -> None:
    selection = Selection((), NOW, NOW, namespace="shop", target=target)
    assert said in history.nothing_ended(selection)
    dated = history.nothing_ended(replace(selection, target=None), dated=True)
    assert "To include archived requests" in dated


@for_each(
    ("seconds", "said"),
    [
        (0, "0s"),
        (59, "59s"),
        (60, "1m"),
        (190, "3m10s"),
        (600, "10m"),
        (5400, "1h30m"),
        (36_180, "10h"),
        (90_000, "1d1h"),
        (-60, "1m"),
    ],
)
def test_ages_are_short(seconds: int, said: str) -> None:
    assert age(NOW - timedelta(seconds=seconds), NOW) == said


def test_every_phase_and_risk_has_a_colour() -> None:
    assert list(PHASES) == list(Phase)
    assert set(RISKS) == set(Risk)


def test_options_filter_the_list(api: StoringApi, capsys: pytest.CaptureFixture[str]) -> None:
    api.put("approvalrequests", item(name="a"))
    api.put("approvalrequests", item(name="b", spec={"requestedBy": "alice"}))
    for options, names in {
        (): ["b", "a"],
        ("--mine",): ["b"],
        ("--phase", "approved"): [],
    }.items():
        assert invoke(["list", "-o", "json", *options]) == Exit.DONE
        said = capsys.readouterr()
        assert [each["metadata"]["name"] for each in json.loads(said.out)["items"]] == names
        assert said.err == ""
    assert invoke(["list", "--phase", "approved"]) == Exit.DONE
    nothing = "No matching requests found in namespace shop. Use -A for all namespaces.\n"
    assert capsys.readouterr() == ("", nothing)


@pytest.mark.slow
def test_a_watch_shows_each_change_and_the_end_of_a_request(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    of_a = {"name": "a", "metadata": {"uid": "uid-of-a"}}
    ended, later = (item(**of_a, phase=phase) for phase in ("Denied", "Expired"))
    other = item(name="b")
    changes = [{"type": "MODIFIED", "object": each} for each in (other, ended, later, other)]
    too_old = {"type": "ERROR", "object": {"code": 410}}  # Then the list is read again.
    shown = [["a", "Pending"], ["b", "Pending"], ["a", "Denied"], *[["b", "Pending"]] * 2]

    def watch(*output: str) -> str:
        api.objects.clear()
        api.put("approvalrequests", item(**of_a))
        api.watches = [[*changes, too_old]]
        assert invoke(["list", "--watch", *output]) == Exit.REFUSED
        said = capsys.readouterr()
        assert "error: alice may not watch approvalrequests in namespace shop." in said.err
        assert ("Use -A for all namespaces" in said.err) == (not output)
        return said.out

    rows = [row.split()[:2] for row in watch().splitlines() if row[0] != " "]
    assert rows == [["NAME", "PHASE"], *shown]
    documents = yaml.safe_load_all(watch("-o", "yaml"))
    assert [[each["metadata"]["name"], each["status"]["phase"]] for each in documents] == shown
