"""``history -o csv``, the table for auditors, and the days that it covers."""

import asyncio
import csv
import io
import json
import re
import sys
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import period
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.client.records import audit
from countersign.stores.opening import open_archive
from countersign.stores.records import Execution
from tests.support.fakes.api_over_http import StoringApi
from tests.support.for_each import for_each
from tests.support.objects.archives import REPORT, reported
from tests.support.objects.builders import NOW, item, pending, signed_by
from tests.support.objects.namespace_index import INDEX
from tests.support.objects.store_records import entry, execution
from tests.support.services.databases import opened


def cells(**parts: Any) -> dict[str, str]:
    """The row of a request, by column."""
    return dict(zip(audit.COLUMNS, audit.row(pending(**parts)), strict=True))


def event(minute: int, type_: str, actor: str = "countersign") -> dict[str, str]:
    role = "signer" if type_ in ("sign", "decide") else "planner"
    time = f"2026-11-27T12:{minute:02}:00Z"
    happened = {"type": type_, "status": "success", "title": "x", "actorRole": role}
    return {**happened, "actor": actor, "time": time}


PLANNED = event(0, "plan")


@for_each(
    ("timeline", "signed_at"),
    [
        # Approvals arrive in turn; each event names all approvers so far.
        ([PLANNED, event(1, "sign", "alice"), event(5, "sign", "alice, bob")], "12:01 12:05"),
        # The plan became stale, and alice approved the new one.
        (
            [PLANNED, event(1, "sign", "alice"), event(2, "plan"), event(6, "sign", "alice, bob")],
            "12:06 12:06",
        ),
        # She withdrew her approval, and approved again.
        (
            [PLANNED, event(1, "sign", "alice"), event(2, "sign"), event(7, "sign", "alice, bob")],
            "12:07 12:07",
        ),
        # Whatever was before has left the timeline.
        ([event(1, "sign", "alice"), event(5, "sign", "alice, bob")], "unknown 12:05"),
        ([PLANNED, event(1, "sign", "alice2, bob")], "unknown 12:01"),
        ([], "unknown unknown"),
    ],
)
def test_signatures_have_the_time_at_which_they_were_counted(
    timeline: list[dict[str, str]], signed_at: str
) -> None:
    spec = {"signatures": [signed_by("alice"), signed_by("bob")]}
    status = {"timeline": timeline, "requiredSignatures": 2}
    row = cells(phase="Succeeded", spec=spec, status=status)
    shown = [each if each == "unknown" else each[11:16] for each in row["Signed at"].split(", ")]
    assert " ".join(shown) == signed_at


def test_a_denial_and_signatures_that_did_not_count_are_marked() -> None:
    entries = [signed_by("alice"), signed_by("bob", decision="Deny")]
    timeline = [PLANNED, event(1, "sign", "alice"), event(3, "decide", "bob")]
    denied = cells(phase="Denied", spec={"signatures": entries}, status={"timeline": timeline})
    assert denied["Signed by"] == "alice, bob (denied)"
    assert denied["Signed at"] == "2026-11-27T12:01:00Z, 2026-11-27T12:03:00Z"
    entries = [signed_by("alice", recordedBy="argocd"), signed_by("eve")]
    approval = {"mode": "Signatures", "signers": ["alice"]}
    done = cells(phase="Succeeded", spec={"signatures": entries}, status={"approval": approval})
    assert done["Signed by"] == "alice (recorded by argocd), eve (not counted)"


def test_the_cause_of_a_revert_is_named() -> None:
    happened = {"status": "True", "reason": "x", "lastTransitionTime": "2026-11-27T12:00:00Z"}
    reverted = {"conditions": [{"type": "Reverted", "message": "3 replicas again", **happened}]}
    for status, said in (({"undoneBy": "undo-web"}, "undo-web"), (reverted, "3 replicas again")):
        assert cells(phase="Succeeded", status=status)["Taken back by"] == said


@for_each(
    ("text", "cell"),
    [
        ("=1+1", "'=1+1"),
        ("  @SUM(A1)", "'  @SUM(A1)"),
        ("＋1", "'＋1"),
        ("\t=1\r\n-2", "'    =1\\x0d\\x0a-2"),
        # In Germany, Excel ends cells at semicolons, also within quotes that it does not expect.
        ("Late;=cmd|'/C calc'!A0;", "Late;'=cmd|'/C calc'!A0;"),
        ('a;"=1+1;', "a;'\"=1+1;"),
        ('a; "" @x', 'a;\' "" @x'),
        ("--replicas=5", "'--replicas=5"),
        ("重新啟動 web，a=b", "重新啟動 web，a=b"),
    ],
)
def test_no_text_becomes_a_formula(text: str, cell: str) -> None:
    assert cells(phase="Failed", status={"message": text})["Why not"] == cell


def test_the_last_columns_join_a_row_to_its_cluster_incident_and_tickets() -> None:
    assert audit.COLUMNS[24:29] == ("Safeguards", "Cluster", "Incident", "Links", "Old values")
    assert audit.row(pending())[25:28] == ["", "", ""]
    links = [{"name": name, "url": f"https://example.com/{name}"} for name in ("ticket", "runbook")]
    request = pending(spec={"description": "For INC-2031.", "links": links})
    assert audit.row(request, "prod-eu")[25:28] == [
        "prod-eu",
        "inc-2031",
        "ticket=https://example.com/ticket runbook=https://example.com/runbook",
    ]


def test_the_last_columns_have_no_formulas_or_passwords() -> None:
    links = [{"name": "-A1", "url": "https://example.com/;=1+1?password=hunter2hunter2"}]
    request = pending(spec={"incident": "=1", "links": links})
    cluster, incident, link = audit.row(request, "@a")[25:28]
    assert (cluster, incident) == ("'@a", "'=1")
    assert link.startswith("'-A1=https://example.com/;'=1+1")
    assert "hunter2" not in link


def test_the_cluster_is_named_by_the_environment_or_the_operator_or_not_at_all(
    api: StoringApi, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:
    def cluster() -> str:
        assert invoke(["history", "-o", "csv"]) == Exit.DONE
        [row] = csv.DictReader(io.StringIO(capsys.readouterr().out))
        return row["Cluster"]

    api.put("approvalrequests", item(phase="Denied"))
    assert cluster() == ""
    path = "/apis/apps/v1/namespaces/countersign-system/deployments/countersign-operator"
    container = {"env": [{"name": "COUNTERSIGN_CLUSTER_NAME", "value": "prod-eu"}]}
    api.objects[path] = {"spec": {"template": {"spec": {"containers": [container]}}}}
    assert cluster() == "prod-eu"
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", "staging")
    assert cluster() == "staging"
    api.objects[REPORT.replace("-archive", "-namespaces")] = {"data": {"cluster": "prod-us"}}
    assert cluster() == "prod-us"


def test_a_table_is_in_utf_8_everywhere(monkeypatch: pytest.MonkeyPatch) -> None:
    """Excel knows it by its mark. Windows has another encoding for pipes, and adds carriage returns."""
    written = io.BytesIO()
    monkeypatch.setattr(sys, "stdout", io.TextIOWrapper(written, "cp950", newline="\r\n"))
    Screen().spreadsheet([["名稱", 'a "b", c'], ["重啟", "🙂"]])
    assert written.getvalue() == '\ufeff"名稱","a ""b"", c"\r\n"重啟","🙂"\r\n'.encode()


@pytest.mark.slow
def test_the_table_has_all_requests_of_the_days(
    api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    for number in range(30):
        finished = {
            "type": "Finished",
            "status": "True",
            "reason": "Denied",
            "lastTransitionTime": f"2026-11-{number + 1:02}T23:59:59.5Z",
        }
        name, status = f"r{number + 1}", {"conditions": [finished]}
        denied = item(name=name, phase="Denied", status=status, metadata={"uid": name})
        api.put("approvalrequests", denied)

    def names(*options: str) -> list[str]:
        assert invoke(["history", "-o", "csv", *options]) == Exit.DONE
        said = capsys.readouterr()
        hints = ["Showing namespace shop. Use -A for all namespaces."]
        if "--limit" in options:
            hints.append("Showing the latest 2. Use --limit to see more.")
        assert said.err.splitlines() == hints
        text = said.out.removeprefix("\ufeff")
        return [each["Name"] for each in csv.DictReader(io.StringIO(text))]

    assert names() == [f"r{number}" for number in range(30, 0, -1)]
    assert names("--limit", "2") == ["r30", "r29"]
    assert names("--since", "2026-11-03", "--until", "2026-11-04") == ["r4", "r3"]


def test_a_period_is_made_of_ages_and_whole_days() -> None:
    day = datetime(2026, 10, 1, tzinfo=UTC)
    start, end = period("2026-10-01", "2026-10-01", NOW)
    assert (start, end) == (day, day + timedelta(days=1, microseconds=-1))
    assert period("2w", "1h", NOW) == (NOW - timedelta(weeks=2), NOW - timedelta(hours=1))
    assert period("2026-10-01", "9999-12-31", NOW)[0] == day
    assert period("1h", "1h", NOW) == (NOW - timedelta(hours=1),) * 2


@for_each(
    ("since", "until", "said"),
    [
        ("2026-02-30", None, "--since: 2026-02-30."),
        (
            None,
            "1.10.2026",
            "--until: '1.10.2026' is not a duration; .*or a date such as 2026-10-01",
        ),
        ("2026-10-02", "2026-10-01", "--since 2026-10-02 is later than --until 2026-10-01."),
    ],
)
def test_an_impossible_period_is_rejected(since: str | None, until: str | None, said: str) -> None:
    with pytest.raises(ClientError, match=said):
        period(since, until, NOW)


# --- Archived requests ----------------------------------------------------------------------------


def archived(path: Path, *items: dict[str, Any]) -> None:
    """What ``countersign archive --to`` has written."""
    path.write_text("".join(f"{json.dumps(each)}\n" for each in items))


def test_history_finds_archived_requests_once(
    api: StoringApi, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def denied(name: str, day: int, **metadata: str) -> dict[str, Any]:
        metadata |= {"uid": name, "creationTimestamp": f"2026-11-{day:02}T12:00:00Z"}
        return item(name=name, phase="Denied", metadata=metadata)

    api.put("approvalrequests", denied("new", 27))
    api.put("approvalrequests", denied("both", 26))
    path = tmp_path / "old.jsonl"
    archived(path, denied("old", 1), denied("both", 26), denied("x", 2, namespace="elsewhere"))

    def names(*options: str) -> list[str]:
        assert invoke(["history", "--archive", str(path), "-o", "name", *options]) == Exit.DONE
        return capsys.readouterr().out.split()

    assert names() == ["shop/new", "shop/both", "shop/old"]
    assert names("--until", "2026-11-25") == ["shop/old"]
    # This API server has no list of all namespaces.
    assert names("-A") == ["shop/both", "elsewhere/x", "shop/old"]
    assert names("--limit", "1") == ["shop/new"]
    assert invoke(["history", "--archive", str(tmp_path / "none")]) == Exit.UNREACHABLE
    assert "No such file" in capsys.readouterr().err


def test_an_archived_row_has_its_own_cluster_or_none(
    api: StoringApi,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    live, named, older = (item(name=n, phase="Denied", metadata={"uid": n}) for n in "abc")
    api.put("approvalrequests", live)
    archived(tmp_path / "old.jsonl", named | {"archivedFrom": "prod-us"}, older)
    monkeypatch.setenv("COUNTERSIGN_CLUSTER_NAME", "prod-eu")
    api.objects[INDEX] = {"data": {"cluster": "prod-eu"}}
    assert invoke(["history", "-o", "csv", "--archive", f"{tmp_path}/old.jsonl"]) == Exit.DONE
    said = capsys.readouterr()
    assert "includes requests that were archived from prod-us." in said.err
    rows = csv.DictReader(io.StringIO(said.out))
    assert {row["Name"]: row["Cluster"] for row in rows} == {
        "a": "prod-eu",
        "b": "prod-us",
        "c": "",
    }


@pytest.mark.slow
def test_an_export_is_complete_or_reports_that_it_is_not(
    api: StoringApi, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    def said(*options: str) -> tuple[int, str]:
        status, output = invoke(["history", *options]), capsys.readouterr()
        assert "scale-web" in output.out
        return status, " ".join(each for each in output.err.splitlines() if "Showing" not in each)

    api.put("approvalrequests", item(phase="Denied"))
    own, other = tmp_path / "own.jsonl", tmp_path / "other.jsonl"
    archived(own, item(name="old", phase="Denied", metadata={"uid": "old"}))
    archived(other, item(name="x", phase="Denied", metadata={"uid": "x"}))
    until = "2026-08-31T12:00:00Z"
    api.objects[REPORT] = reported({"place": "a.jsonl", "witnesses": ["old"], "othersUntil": until})
    status, notice = said("-o", "csv")
    assert status == Exit.UNSUCCESSFUL
    assert "requests that ended until 2026-08-31 12:00:00Z were archived to a.jsonl." in notice
    assert said() == (Exit.DONE, notice)
    assert said("-o", "csv", "--archive", str(other)) == (Exit.UNSUCCESSFUL, notice)
    assert said("-o", "csv", "--archive", str(own)) == (Exit.DONE, "")
    assert said("-o", "csv", "--since", "2026-09-01") == (Exit.DONE, "")

    api.objects[REPORT] = reported({"commandsUntil": until})
    assert said() == (Exit.DONE, "")  # The table has no listed commands anyway.
    status, notice = said("-o", "csv", "--archive", str(own))
    assert (status, "were discarded" in notice) == (Exit.UNSUCCESSFUL, True)

    api.objects[REPORT] = {"data": {"report": "[]"}}
    status, notice = said("-o", "csv")
    assert notice.startswith("It is unknown whether archived requests are missing")
    assert status == Exit.UNSUCCESSFUL


def test_an_unreadable_database_is_a_warning_in_history_but_an_error_for_csv(
    api: StoringApi,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    api.put("approvalrequests", item(phase="Denied"))
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", f"sqlite:///{tmp_path}/empty.db")
    assert invoke(["history"]) == Exit.DONE
    shown = capsys.readouterr()
    assert "scale-web" in shown.out
    assert shown.err.startswith(
        "Archived requests are not included: The knowledge database has no schema"
    )
    assert invoke(["history", "-o", "csv"]) == Exit.UNREACHABLE
    assert capsys.readouterr().out == ""


# --- Deleted requests -----------------------------------------------------------------------------


@pytest.mark.slow
def test_history_names_executions_that_only_the_knowledge_base_has(
    api: StoringApi,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    url = f"sqlite:///{tmp_path}/knowledge.db"
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", url)
    kept, running, old, deleted = (execution(number) for number in range(4))
    failed = execution(4, success=False, targets=("shop/Deployment/db",))

    def request_of(one: Execution, phase: str) -> dict[str, Any]:
        return item(name=one.request, phase=phase, metadata={"uid": one.id})

    async def record() -> None:
        async with opened(url) as store:
            for each in (kept, running, old, deleted, failed, execution(5, namespace="other")):
                await store.save(entry(0), each)
        archive = open_archive(url)
        await archive.save([request_of(old, "Succeeded")])
        await archive.close()

    def named(*options: str) -> list[str]:
        assert invoke(["history", *options]) == Exit.DONE
        return re.findall(r"\w+/restart-\d", capsys.readouterr().err)

    asyncio.run(record())
    api.put("approvalrequests", request_of(kept, "Succeeded"))
    api.put("approvalrequests", request_of(running, "Executing"))
    assert named() == named("-o", "csv") == ["shop/restart-4", "shop/restart-3"]
    assert named("deploy/db") == named("--phase", "failed") == ["shop/restart-4"]
    assert named("--until", "2000-01-01") == named("--mine") == []


@pytest.mark.slow
def test_an_export_reads_the_database_if_a_file_has_only_a_part(
    api: StoringApi,
    tmp_path: Path,
    capsys: pytest.CaptureFixture[str],
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    first, later = (item(name=n, phase="Denied", metadata={"uid": n}) for n in ("first", "later"))
    archived(tmp_path / "old.jsonl", first)
    url = f"sqlite:///{tmp_path}/archive.db"

    async def fill_database() -> None:
        database = open_archive(url, None, migrate=True)
        await database.save([later])
        await database.close()

    asyncio.run(fill_database())
    monkeypatch.setenv("COUNTERSIGN_STORE_URL", url)
    until = {"othersUntil": "2026-08-31T12:00:00Z"}
    places = [{"place": uid, "witnesses": [uid], **until} for uid in ("first", "later")]
    api.objects[REPORT] = {"data": {"report": json.dumps({"removed": places})}}
    assert invoke(["history", "-o", "csv"]) == Exit.UNSUCCESSFUL
    capsys.readouterr()
    assert invoke(["history", "-o", "csv", "--archive", f"{tmp_path}/old.jsonl"]) == Exit.DONE
    rows = csv.DictReader(io.StringIO(capsys.readouterr().out))
    assert {row["Name"] for row in rows} == {"first", "later"}
