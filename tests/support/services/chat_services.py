"""A Slack and a Telegram on loopback, with the limits and errors that the services document."""

from __future__ import annotations

import asyncio
import itertools
import json
import time
from collections.abc import Coroutine, Iterator
from contextlib import contextmanager, suppress
from threading import Thread
from typing import Any

from aiohttp import web

from tests.support.eventually import eventually

Json = dict[str, Any]
BOT_TOKEN, APP_TOKEN, TELEGRAM_TOKEN = "xoxb-s3cr3t", "xapp-s3cr3t", "42:s3cr3t"
CHANNEL, TEAM, GROUP = "C0SRE", "T0OURS", -1001


def nodes(value: Any) -> Iterator[Json]:
    """All objects within some JSON."""
    if isinstance(value, dict):
        yield value
    if isinstance(value, (dict, list)):
        for each in value.values() if isinstance(value, dict) else value:
            yield from nodes(each)


def words(value: Any) -> str:
    return "\n".join(each["text"] for each in nodes(value) if isinstance(each.get("text"), str))


class Service:
    """Serves in a thread of its own. ``faults`` are the next answers of a method."""

    def __init__(self) -> None:
        self.url = ""
        self.messages: list[Json] = []
        self.calls: list[str] = []
        self.faults: dict[str, list[str]] = {}
        self.numbers = itertools.count(1)
        self.loop = asyncio.new_event_loop()
        self.app = web.Application()

    def wait(self, coroutine: Coroutine[Any, Any, Any]) -> Any:
        return asyncio.run_coroutine_threadsafe(coroutine, self.loop).result()

    def fault(self, method: str) -> str:
        self.calls.append(method)
        return self.faults[method].pop(0) if self.faults.get(method) else ""

    @contextmanager
    def running(self) -> Iterator[Any]:
        thread = Thread(target=self.loop.run_forever)
        thread.start()
        runner = web.AppRunner(self.app, shutdown_timeout=0.1, handler_cancellation=True)
        self.wait(runner.setup())
        self.wait(web.TCPSite(runner, "127.0.0.1", 0).start())
        self.url = f"http://127.0.0.1:{runner.addresses[0][1]}"
        try:
            yield self
        finally:
            self.wait(runner.cleanup())
            self.loop.call_soon_threadsafe(self.loop.stop)
            thread.join()
            self.loop.close()


class FakeSlack(Service):
    """Users whose ID starts with UGUEST are guests, and with UOTHER from another workspace."""

    def __init__(self) -> None:
        super().__init__()
        self.views: dict[str, Json] = {}
        self.triggers: set[str] = set()
        self.acknowledged: set[str] = set()
        self.socket: web.WebSocketResponse | None = None
        self.app.add_routes(
            [web.get("/socket", self._socket), web.route("*", "/{name}", self._api)]
        )

    async def _api(self, request: web.Request) -> web.Response:
        method, is_json = request.match_info["name"], "json" in request.content_type
        text = await request.text()
        given = {**request.query, **(json.loads(text or "{}") if is_json else await request.post())}
        token = APP_TOKEN if method == "apps.connections.open" else BOT_TOKEN
        fault = self.fault(method)
        if fault == "ratelimited":
            body = {"ok": False, "error": fault}
            return web.json_response(body, status=429, headers={"Retry-After": "1"})
        if request.headers.get("Authorization") != f"Bearer {token}":
            answer: Json | str = "invalid_auth"
        elif fault and fault != "fatal_error":
            answer = fault
        else:
            answer = _over_limit(given) or getattr(self, "_" + method.replace(".", "_"))(given)
            answer = fault or answer  # After fatal_error, the call may have had its effect.
        failed = isinstance(answer, str)
        return web.json_response(
            {"ok": False, "error": answer} if failed else {"ok": True, **answer}
        )

    def _auth_test(self, _: Json) -> Json:
        return {"team_id": TEAM, "bot_id": "B0US", "user": "countersign"}

    def _apps_connections_open(self, _: Json) -> Json:
        return {"url": f"{self.url.replace('http', 'ws')}/socket"}

    def _users_info(self, given: Json) -> Json:
        user = given["user"]
        team = "T0ELSE" if user.startswith("UOTHER") else TEAM
        return {"user": {"id": user, "team_id": team, "is_restricted": user.startswith("UGUEST")}}

    def _chat_postMessage(self, given: Json) -> Json | str:  # noqa: N802
        if given["channel"] != CHANNEL and not given["channel"].startswith("D"):
            return "channel_not_found"
        self.messages.append({**given, "ts": f"{next(self.numbers)}.000", "bot_id": "B0US"})
        return {"ts": self.messages[-1]["ts"], "channel": given["channel"]}

    def _chat_update(self, given: Json) -> Json | str:
        for each in self.messages:
            if each["ts"] == given["ts"]:
                each.update(given)
                return {"ts": each["ts"]}
        return "message_not_found"

    def _conversations_history(self, given: Json) -> Json:
        ours = [each for each in self.messages if each["channel"] == given["channel"]]
        return {"messages": [each for each in ours if not each.get("thread_ts")]}

    def _views_open(self, given: Json) -> Json | str:
        if given["trigger_id"] not in self.triggers:
            return "exchanged_trigger_id"
        self.triggers.remove(given["trigger_id"])
        self.views[given["trigger_id"]] = given["view"]
        return {"view": {"id": given["trigger_id"]}}

    def _views_update(self, given: Json) -> Json:
        self.views[given["view_id"]] = {**given["view"], "updated": True}
        return {}

    async def _socket(self, request: web.Request) -> web.WebSocketResponse:
        socket = web.WebSocketResponse()
        await socket.prepare(request)
        await socket.send_json({"type": "hello"})
        self.socket = socket
        try:
            async for frame in socket:
                self.acknowledged.add(json.loads(frame.data)["envelope_id"])
        finally:
            if self.socket is socket:
                self.socket = None
        return socket

    # --- What users do ---

    def _deliver(self, kind: str, payload: Json) -> None:
        socket = eventually(lambda: self.socket and [self.socket], what="a socket")[0]
        name = f"E{next(self.numbers)}"
        self.wait(socket.send_json({"type": kind, "envelope_id": name, "payload": payload}))
        eventually(lambda: name in self.acknowledged, what="an acknowledgment")

    def about(self, key: str) -> list[Json]:
        """The messages in the channel that name a request, without replies."""
        ours = (each for each in self.messages if each["channel"] == CHANNEL)
        return [each for each in ours if f"({key})" in words(each) and not each.get("thread_ts")]

    def replies(self, message: Json) -> list[Json]:
        return [each for each in self.messages if each.get("thread_ts") == message["ts"]]

    def write(self, user: str, text: str) -> str:
        """Send a direct message. Returns the answer."""
        channel = f"D{next(self.numbers)}"
        event = {"type": "message", "channel_type": "im", "channel": channel}
        self._deliver("events_api", {"event": {**event, "user": user, "text": text}})
        return eventually(
            lambda: words([each for each in self.messages if each["channel"] == channel]),
            what="an answer",
        )

    def click(self, user: str, value: str) -> Json:
        """Click a button. Returns the dialog once it has loaded."""
        trigger = f"V{next(self.numbers)}"
        self.triggers.add(trigger)
        click = {"type": "block_actions", "trigger_id": trigger, "actions": [{"value": value}]}
        self._deliver("interactive", {**click, "user": {"id": user}})
        return self.dialog(trigger)

    def submit(self, user: str, dialog: Json, comment: str | None = None) -> str:
        """Confirm a dialog. Returns the ID of the dialog that shows the result."""
        name = f"V{next(self.numbers)}"
        state = {"values": {"comment": {"comment": {"value": comment}}}}
        view = {"id": name, "private_metadata": dialog["private_metadata"], "state": state}
        self._deliver(
            "interactive", {"type": "view_submission", "user": {"id": user}, "view": view}
        )
        return name

    def dialog(self, name: str) -> Json:
        eventually(lambda: self.views.get(name, {}).get("updated"), what="the dialog to load")
        return self.views[name]


def buttons(message: Json) -> dict[str, str]:
    """The values of the buttons of a message of either service, by their labels."""
    found = nodes(message.get("blocks") or message.get("reply_markup"))
    return {
        words(each): each.get("value") or each["callback_data"]
        for each in found
        if "value" in each or "callback_data" in each
    }


def _over_limit(given: Json) -> str:
    view = given.get("view") or {}
    blocks = given.get("blocks") or view.get("blocks") or []
    sizes = [(len(blocks), 100 if view else 50), (len(view.get("private_metadata", "")), 3000)]
    sizes += [
        (len(view[each]["text"]), 24) for each in ("title", "submit", "close") if each in view
    ]
    for each in nodes(blocks):
        if each.get("type") in ("text", "plain_text") and not each["text"]:
            return "invalid_blocks"
        if each.get("type") == "plain_text":
            sizes.append((len(each["text"]), 3000))
        if each.get("type") == "button":
            sizes += [(len(each["text"]["text"]), 75), (len(each.get("value", "")), 2000)]
        sizes.append((len(each.get("block_id", "")), 255))
    if len(given.get("text", "")) > 4000:
        return "msg_too_long"
    return "invalid_blocks" if any(size > limit for size, limit in sizes) else ""


class FakeTelegram(Service):
    """Users below 100 are members of the group. A private chat has its user's ID."""

    def __init__(self) -> None:
        super().__init__()
        self.updates: list[Json] = []
        self.answers: dict[str, str] = {}
        self._arrived = asyncio.Event()
        self.app.add_routes([web.post("/{token}/{name}", self._api)])

    async def _api(self, request: web.Request) -> web.Response:
        method, given = request.match_info["name"], await request.json()
        if request.match_info["token"] != f"bot{TELEGRAM_TOKEN}":
            return _error(401, "Unauthorized")
        if self.fault(method) == "ratelimited":
            return _error(429, "Too Many Requests: retry after 1", retry_after=1)
        if len(given.get("text", "").encode("utf-16-le")) > 2 * (
            200 if "Callback" in method else 4096
        ):
            return _error(400, "Bad Request: message is too long")
        if any(len(each.encode()) > 64 for each in buttons(given).values()):
            return _error(400, "Bad Request: BUTTON_DATA_INVALID")
        result = await getattr(self, f"_{method}")(given)
        if isinstance(result, str):
            return _error(400, f"Bad Request: {result}")
        return web.json_response({"ok": True, "result": result})

    async def _getMe(self, _: Json) -> Json:  # noqa: N802
        return {"id": 42, "username": "countersign_bot"}

    async def _getWebhookInfo(self, _: Json) -> Json:  # noqa: N802
        return {"url": ""}

    async def _getChatMember(self, given: Json) -> Json:  # noqa: N802
        return {"status": "member" if int(given["user_id"]) < 100 else "left"}

    async def _sendMessage(self, given: Json) -> Json | str:  # noqa: N802
        if int(given["chat_id"]) < 0 and int(given["chat_id"]) != GROUP:
            return "chat not found"
        self.messages.append({**given, "message_id": next(self.numbers)})
        return self.messages[-1]

    async def _editMessageText(self, given: Json) -> Json | str:  # noqa: N802
        for each in self.messages:
            if each["message_id"] == given["message_id"]:
                if each | given == each:
                    return "message is not modified"
                each.update({"reply_markup": {}} | given)
                return each
        return "message to edit not found"

    async def _answerCallbackQuery(self, given: Json) -> bool:  # noqa: N802
        self.answers[given["callback_query_id"]] = given["text"]
        return True

    async def _getUpdates(self, given: Json) -> list[Json]:  # noqa: N802
        self.updates[:] = [each for each in self.updates if each["update_id"] >= given["offset"]]
        if not self.updates:
            self._arrived.clear()
            with suppress(TimeoutError):
                await asyncio.wait_for(self._arrived.wait(), given["timeout"])
        return self.updates

    # --- What users do ---

    def _deliver(self, **update: Json) -> None:
        def add() -> None:
            self.updates.append({"update_id": next(self.numbers), **update})
            self._arrived.set()

        self.loop.call_soon_threadsafe(add)

    def within(self, chat: int) -> list[Json]:
        return [each for each in self.messages if int(each["chat_id"]) == chat]

    def about(self, key: str) -> list[Json]:
        ours = (each for each in self.within(GROUP) if "reply_parameters" not in each)
        return [each for each in ours if f"({key})" in each["text"]]

    def write(self, user: int, text: str) -> str:
        """Send a private message. Returns the answer."""
        before, chat = len(self.within(user)), {"id": user, "type": "private"}
        self._deliver(message={"from": {"id": user}, "chat": chat, "text": text})
        return str(eventually(lambda: self.within(user)[before:], what="an answer")[0]["text"])

    def click(self, user: int, message: Json, data: str) -> str:
        """Click a button. Returns the ID of the query."""
        name = str(time.monotonic_ns())
        where = {"message_id": message["message_id"], "chat": {"id": int(message["chat_id"])}}
        self._deliver(
            callback_query={"id": name, "from": {"id": user}, "message": where, "data": data}
        )
        return name

    def answer(self, query: str) -> str:
        return eventually(lambda: self.answers.get(query), what="an answer to the click")


def _error(code: int, description: str, **parameters: int) -> web.Response:
    body = {"ok": False, "error_code": code, "description": description, "parameters": parameters}
    return web.json_response(body, status=code)


def bots(slack: FakeSlack, telegram: FakeTelegram, **more: Any) -> Json:
    """The configuration of a bot for each. Their tokens are in ``TOKENS``."""
    app = {"appToken": {"env": "SLACK_APP"}} if more.get("approvals") else {}
    return {
        "slack": {"service": "slack", "chat": CHANNEL, "token": {"env": "SLACK"}, "apiUrl": slack.url, **app, **more},
        "telegram": {"service": "telegram", "chat": GROUP, "token": {"env": "TELEGRAM"}, "apiUrl": telegram.url, **more},
    }  # fmt: skip


TOKENS = {"SLACK": BOT_TOKEN, "SLACK_APP": APP_TOKEN, "TELEGRAM": TELEGRAM_TOKEN}
