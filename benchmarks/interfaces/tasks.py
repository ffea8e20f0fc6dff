"""What users and agents do, with the cost of each task. ``size`` makes their names unique."""

import json
import re
import subprocess
from collections.abc import Iterator
from functools import partial
from typing import Final

import httpx

from benchmarks.interfaces.meter import Cost, Meter
from benchmarks.interfaces.records import PIPELINE, PLANNED, Records
from countersign.cluster.interface import JsonObject

type Costs = Iterator[tuple[str, Cost]]

_GETS: Final = (
    "get approval by-hand -n originals -o yaml",
    "get approvals -n shop",
    "get approvals -A",
    "get approvals -A -o json",
)
_READS: Final = (
    "show by-hand -n originals",
    "explain pending-0 -n shop",
    "list -n shop",
    "history -n shop",
    "history -A",
    "history deployment/none -n shop",
    "history -A -o csv",
    "search OOM checkout",
    "changes -n shop",
    "holds -A",
    "grants -n shop",
    "status",
)
_PAGES: Final = (
    "/",
    "/requests/shop/pending-0",
    "/requests/originals/by-hand",
    "/incidents",
    "/rules",
    "/requests",
    "/requests?q=cart",
    "/requests?q=nothing",
    "/requests.csv",
)


def reads(meter: Meter, records: Records) -> Costs:
    """The bare kubectl, and the commands that change nothing."""
    for words in _GETS:
        yield f"kubectl {words}", meter.kubectl(*words.split())
    for words in _READS:
        yield words, meter.kubectl("countersign", *words.split())
    yield "list --to-sign -A", _plugin(meter, "alice", "list", "--to-sign", "-A")
    yield "policy test FILE", meter.kubectl("countersign", "policy", "test", records.policy)


def writes(meter: Meter, records: Records, size: int) -> Costs:
    """The life of a request, and the runs of a pipeline."""
    agent, alice = (partial(_plugin, meter, user, "-n=shop") for user in ("agent", "alice"))
    name, undo, second = (f"{word}-{size}" for word in ("image", "undo", "second"))
    action = f"kubectl set image deployment/web web=example/web:3.{size}"
    yield "propose", agent("propose", action, f"--name={name}", *PLANNED)
    yield "approve", alice("approve", name, "-y")
    yield "wait", alice("wait", name)
    yield "undo", agent("undo", name, "-y", f"--name={undo}")
    yield "deny", alice("deny", undo, "-y", "-m", "No.")
    label = f"kubectl label deployment/web size={size}"
    agent("propose", label, "--signatures=2", f"--name={second}", *PLANNED)
    alice("approve", second, "-y")
    yield "withdraw", alice("withdraw", second)
    yield "cancel", agent("cancel", second)
    file = str(records.release(f"3.{size}"))
    dry_run = meter.kubectl("apply", "--dry-run=server", "-f", file, "-n=shop")
    yield "kubectl apply --dry-run=server", dry_run
    yield "propose -f --if-changed, changed", agent("propose", "-f", file, *PIPELINE)
    yield "propose -f --if-changed, unchanged", agent("propose", "-f", file, *PIPELINE)


def _plugin(meter: Meter, user: str, *words: str) -> Cost:
    return meter.kubectl("countersign", *words, f"--context={user}")


def pages(meter: Meter) -> Costs:
    """The second load of each page, because the first one also compiles its templates."""
    with (
        meter.serving("ui", "--no-browser", "--context=alice") as ui,
        httpx.Client(trust_env=False, timeout=600) as browser,
    ):
        links = (re.search(r"http://127\.0\.0\.1:\S+", line) for line in ui.stdout or ())
        link = httpx.URL(next(filter(None, links))[0])
        browser.get(link, follow_redirects=True).raise_for_status()

        def load(path: str) -> None:
            browser.get(link.join(path)).raise_for_status()

        for path in _PAGES:
            load(path)
            yield f"page {path}", meter.cost_for(ui.pid, partial(load, path))


def tools(meter: Meter, records: Records, size: int) -> Costs:
    """The start of the MCP server, and one call of each tool."""
    shop, done = {"namespace": "shop"}, {"name": "originals/by-hand"}
    action = f"kubectl label deployment/cart size={size} -n shop"
    with meter.serving("mcp", "--context=carol") as server:

        def call(tool: str, arguments: JsonObject, note: str = "") -> tuple[str, Cost]:
            ask = partial(_ask, server, "tools/call", {"name": tool, "arguments": arguments})
            return f"tool {tool}{note}", meter.cost_for(server.pid, ask)

        client = {"capabilities": {}, "clientInfo": {"name": "benchmark", "version": "1"}}
        start = partial(_ask, server, "initialize", client | {"protocolVersion": "2025-06-18"})
        yield "start of the MCP server", meter.cost_for(server.pid, start)
        _send(server, {"method": "notifications/initialized"})
        for tool in ("list_operations", "list_incidents", "list_playbooks", "list_requests"):
            yield call(tool, shop)
        yield call("list_requests", shop | {"finished": True}, ", finished")
        yield call("list_requests", shop | {"finished": True, "text": "nothing"}, ", with a text")
        yield call("show_request", done)
        yield call("wait_for_request", done)
        yield call("explain_request", {"name": "shop/pending-0"})
        yield call("search_knowledge", {"text": "OOM checkout"})
        yield call("undo_request", done | {"reason": "Measuring."})
        yield call("propose_action", {"action": action, "reason": "Measuring."})
        [name] = records.plugin("list", "--mine", "-n=shop", "-o=name", user="carol").split()
        yield call("cancel_request", {"name": f"shop/{name.rpartition('/')[2]}"})
        [undo] = records.plugin("list", "--mine", "-n=originals", "-o=name", user="carol").split()
        records.plugin("cancel", undo, "-n=originals", user="carol")  # For the next size.


def _ask(server: subprocess.Popen[str], method: str, params: JsonObject) -> None:
    _send(server, {"id": 1, "method": method, "params": params})
    answer = next(each for each in map(json.loads, server.stdout or ()) if each.get("id") == 1)
    if "error" in answer or answer["result"].get("isError"):
        raise SystemExit(f"{params} failed: {answer}")


def _send(server: subprocess.Popen[str], message: JsonObject) -> None:
    print(json.dumps({"jsonrpc": "2.0"} | message), file=server.stdin, flush=True)
