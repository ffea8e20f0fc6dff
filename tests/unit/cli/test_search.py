"""``search``: which entry is selected, how it is shown, and the output if there is none."""

import asyncio
import io
import itertools
import json
import re
from collections.abc import AsyncIterator, Iterable, Iterator
from contextlib import asynccontextmanager
from datetime import timedelta
from typing import Any, get_args

import pytest
import typer

from countersign.cli.app import app
from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.commands import completion, search
from countersign.cli.plugin.commands.search import (
    EntryFormat,
    SearchOptions,
    StoreLocation,
    answer,
    find_entry,
)
from countersign.cli.plugin.exits import Exit
from countersign.cli.plugin.options import age_limit
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError, NotFoundError
from countersign.stores.configmap.shards import ConfigMaps
from countersign.stores.configmap.store import ConfigMapStore
from countersign.stores.records import KnowledgeEntry
from countersign.stores.store import Store
from tests.support.fakes.api_over_http import StoringApi
from tests.support.fakes.api_server import FakeApiServer
from tests.support.fakes.memory_store import MemoryStore
from tests.support.for_each import for_each
from tests.support.harnesses.terminals import HOSTILE, Terminal, dangerous
from tests.support.objects.builders import after
from tests.support.objects.store_records import BASE, entry, happening

IDS = ("3f2a9c1e-0000-4000-8000-000000000001", "3f2a9c1e-0000-4000-8000-000000000002")
_COLOUR = re.compile(r"\x1b\[[0-9;]*m")


async def kept(*entries: KnowledgeEntry) -> MemoryStore:
    store = MemoryStore()
    for each in entries:
        await store.save(each)
    return store


async def said(store: Store, out: io.StringIO | None = None, **wanted: Any) -> tuple[str, str, int]:
    """Output, errors and status."""
    out, err = out or io.StringIO(), io.StringIO()
    try:
        await answer(Screen(out, err), store, SearchOptions(**wanted))
    except typer.Exit as end:
        return out.getvalue(), err.getvalue(), end.exit_code
    return out.getvalue(), err.getvalue(), 0


@pytest.fixture
def colourful(monkeypatch: pytest.MonkeyPatch) -> Iterator[None]:
    monkeypatch.setenv("TERM", "xterm-256color")
    monkeypatch.setenv("COLUMNS", "80")
    monkeypatch.delenv("NO_COLOR", raising=False)
    return


# --- Selecting an entry ---------------------------------------------------------------------------


@for_each("name", [IDS[0], "3f2a9c1e", "3F2A", "shop/web"])
async def test_an_entry_is_shown_by_its_id_the_beginning_of_it_or_its_request(name: str) -> None:
    store = await kept(entry(1, id=IDS[0]), *BASE)
    assert (await find_entry(store, name)).id == IDS[0]


async def test_an_old_entry_is_found_by_the_id_in_its_text() -> None:
    many = [entry(number + 10) for number in range(1100)]
    store = await kept(
        entry(1, id=IDS[0], content=f"- **Approval ID**: shop/web ({IDS[0]})"), *many
    )
    assert (await find_entry(store, "3f2a9c1e")).id == IDS[0]


async def test_the_newest_entry_of_a_request_is_shown() -> None:
    store = await kept(entry(2, id=IDS[1]), entry(1, id=IDS[0]))
    assert (await find_entry(store, "shop/web")).id == IDS[1]


async def test_the_entry_of_a_repair_precedes_that_of_its_incident() -> None:
    """It is written later, and names the same request."""
    repair = entry(1, id=IDS[0])
    incident = entry(2, id=IDS[1], tags=("human_approved", "success", "incident"))
    store = await kept(repair, incident)
    await store.add_events(IDS[0], [happening(1, "Executed")])
    assert "Executed" in (await said(store, show="shop/web"))[0]
    assert (await find_entry(await kept(incident), "shop/web")).id == IDS[1]


async def test_ambiguous_and_short_ids_are_rejected() -> None:
    store = await kept(entry(1, id=IDS[0]), entry(2, id=IDS[1]))
    with pytest.raises(ClientError, match="matches 2 IDs"):
        await find_entry(store, "3f2a9c1e")
    with pytest.raises(NotFoundError, match="There is no entry 3f"):
        await find_entry(store, "3f")


# --- How it is shown ------------------------------------------------------------------------------


async def test_ids_are_abbreviated_while_they_are_unique() -> None:
    apart = (entry(1, id="11111111-1"), entry(2, id="22222222-2"))
    assert search.short_ids(apart) == ["11111111", "22222222"]
    alike = (entry(1, id=IDS[0]), entry(2, id=IDS[1]))
    assert search.short_ids(alike) == list(IDS)


async def test_in_a_pipe_an_entry_is_one_line_however_long_its_title() -> None:
    store = await kept(entry(1, title="long " * 60))
    out, _, status = await said(store)
    assert (out.count("\n"), status) == (2, 0)
    assert _COLOUR.search(out) is None


@pytest.mark.usefixtures("colourful")
async def test_long_titles_are_wrapped_in_their_column() -> None:
    out, _, _ = await said(await kept(BASE[0].model_copy(update={"id": IDS[0]})), Terminal())
    lines = _COLOUR.sub("", out).splitlines()
    assert max(map(len, lines)) <= 80
    start = lines[0].index("TITLE")
    assert any(line[:start].strip() == "" and line[start] != " " for line in lines[1:])


async def test_filters_apply_to_the_search() -> None:
    store = await kept(*BASE)
    for wanted, request in (
        ({"outcome": "failure"}, "rollback-payment"),
        ({"category": "memory"}, "raise-memory"),
        ({"tag": ["auto_executed", "storage"]}, "drain-node"),
        ({"namespace": "billing"}, "raise-memory"),
        ({"text": ["磁碟"], "limit": 1}, "drain-node"),
    ):
        out, _, _ = await said(store, output="json", **wanted)
        assert [each["request"] for each in json.loads(out)] == [request]


async def test_more_entries_than_the_limit_are_mentioned() -> None:
    for limit, hint in {1: "Showing the first 1. Use --limit to see more.\n", 2: ""}.items():
        out, err, _ = await said(await kept(*BASE[:2]), output="json", limit=limit)
        assert (len(json.loads(out)), err) == (limit, hint)


async def test_the_wide_table_has_request_category_and_incident() -> None:
    out, _, _ = await said(await kept(BASE[3]), output="wide")
    assert out.splitlines()[1].split()[2:7] == [
        "failure",
        "shop",
        "rollback-payment",
        "errors",
        "INC-77",
    ]


async def test_in_a_pipe_an_entry_is_unchanged_markdown() -> None:
    out, _, _ = await said(await kept(*BASE), show="ops/drain-node")
    head, _, content = out.partition("\n\n")
    assert content == f"{BASE[2].content}\n"
    assert "tags      auto_executed, success, storage, execution" in head


@pytest.mark.slow
@pytest.mark.usefixtures("colourful")
async def test_on_a_terminal_markdown_is_rendered() -> None:
    out, _, _ = await said(await kept(*BASE), Terminal(), show="ops/drain-node")
    assert "# ✅" not in out
    assert "自動修復: NodeDiskFull" in out


async def test_an_entry_is_followed_by_the_timeline_of_its_request() -> None:
    store, happened = await kept(*BASE), [happening(1), happening(2, description="then")]
    await store.add_events(BASE[2].id, happened)
    out, _, _ = await said(store, show="ops/drain-node")
    assert out.partition("\n\nTimeline\n")[2].count("\n") == len(happened)
    assert out.endswith(": then\n")
    written, _, _ = await said(store, show="ops/drain-node", output="json")
    assert json.loads(written)["timeline"] == [each.to_json() for each in happened]


@for_each("command", ["countersign", "kubectl countersign"])
def test_the_operators_config_maps_are_searched(
    command: str, api: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    async def written() -> Iterable[dict[str, Any]]:
        config_maps = ConfigMaps(FakeApiServer())
        store = ConfigMapStore(config_maps, namespace="x", shards=5, entries=1000)
        for each in BASE:
            await store.save(each)
        return await config_maps.list("x", "")

    place = "/api/v1/namespaces/countersign-system/configmaps"
    api.objects[place] = {"items": [*asyncio.run(written())]}
    run = invoke if command.startswith("kubectl") else in_the_operator
    assert run(["search", "磁碟", "-o", "json"]) == Exit.DONE
    assert [each["request"] for each in json.loads(capsys.readouterr().out)] == ["drain-node"]
    assert run(["search", "zebra"]) == Exit.UNSUCCESSFUL


def in_the_operator(arguments: list[str]) -> int:
    """The exit status of ``countersign``."""
    with pytest.raises(SystemExit) as end:
        app(arguments)
    return int(end.value.code or 0)


# --- Hostile texts --------------------------------------------------------------------------------

HOSTILE_MARKDOWN = (
    f"# {HOSTILE}\n\n- {HOSTILE}\n\n`{HOSTILE}`\n\n```python\n{HOSTILE}\n```\n\n"
    "&#27;[31mred &#x9b;2J &#8238;back &#7; [a](https://bank.example\x1b) <b>x</b>\n\n"
    "[safe](https://evil.example)\n\n| a\x1b | b |\n|---|---|\n| &#27; | 2 |\n"
)


@pytest.mark.slow
@pytest.mark.usefixtures("colourful")
@for_each(
    ("at", "form", "show"),
    itertools.product([io.StringIO, Terminal], get_args(EntryFormat), [None, "3f2a9c1e"]),
)
async def test_entries_cannot_send_escape_sequences_to_a_terminal(
    at: type[io.StringIO], form: EntryFormat, show: str | None
) -> None:
    bad = entry(
        1,
        id=f"{IDS[0]}\x1b",
        title=HOSTILE,
        category=HOSTILE,
        content=HOSTILE_MARKDOWN,
        tags=("success", HOSTILE),
        namespace=HOSTILE,
        request=HOSTILE,
        related_incident=HOSTILE,
    )
    store = await kept(bad)
    await store.add_events(
        bad.id, [happening(1, title=HOSTILE, description=HOSTILE, actor=HOSTILE)]
    )
    out, err, status = await said(store, at(), output=form, show=show)
    assert (err, status) == ("", 0)
    assert dangerous(_COLOUR.sub("", out)) == set()
    assert "\x1b]8" not in out
    if show is None or form == "json":
        assert "[bold]x[/bold]:bomb:" in out


# --- Empty results --------------------------------------------------------------------------------


async def test_an_empty_result_has_status_1_and_a_hint() -> None:
    out, err, status = await said(await kept(*BASE), text=["zebra"])
    assert (out, err, status) == (
        "",
        "Nothing found. To list playbooks, use kubectl get playbooks -A.\n",
        1,
    )
    out, err, status = await said(await kept(), text=["zebra"])
    assert (out, status) == ("", 1)
    assert "COUNTERSIGN_STORE_URL" in err
    assert "--operator-namespace" in err
    assert await said(await kept(), output="json") == ("[]\n", "", 1)


async def test_ages_are_days_weeks_or_durations() -> None:
    assert age_limit("7d") == age_limit("1w") == timedelta(days=7)
    with pytest.raises(
        ClientError, match=r"--since: 'yesterday' is not a duration; .*, or 7d or 1w\."
    ):
        await said(await kept(), since="yesterday")


def test_completion_offers_outcomes_and_existing_categories(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    @asynccontextmanager
    async def knowledge_store(source: StoreLocation) -> AsyncIterator[Store]:
        yield await kept(*BASE)

    monkeypatch.setattr(search, "knowledge_store", knowledge_store)
    assert completion.suggestions(["search", "--outcome", ""]) == ["success", "failure"]
    assert completion.suggestions(["search", "--category", ""]) == [
        "availability",
        "errors",
        "memory",
        "storage",
    ]
    assert completion.suggestions(["search", "--category", "m"]) == ["memory"]


def test_entries_with_a_future_time_have_an_age() -> None:
    lines = search.table([entry(60)], after(0), wide=False)
    assert " 1m " in lines[1].plain
