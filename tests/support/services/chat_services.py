"""A Slack and a Telegram on loopback, with the limits and errors that the services document."""

import asyncio
import itertools
import json
import time
from collections.abc import Container, Coroutine, Iterator
from contextlib import contextmanager, suppress
from threading import Thread
from typing import Any
from urllib.parse import urlsplit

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
    """Users whose ID starts with UGUEST are guests, and with UOTHER from another workspace.

    Channels whose ID starts with CFLAT do not allow threads.
    """

    def __init__(self) -> None:
        super().__init__()
        self.views: dict[str, Json] = {}
        self.triggers: set[str] = set()
        self.acknowledged: set[str] = set()
        self.channels = {CHANNEL}
        self.sockets: list[web.WebSocketResponse] = []
        self.connections = 0
        self.app.add_routes(
            [web.get("/socket", self._socket), web.route("*", "/{name}", self._api)]
        )

    @property
    def socket(self) -> web.WebSocketResponse | None:
        return self.sockets[-1] if self.sockets else None

    async def _api(self, request: web.Request) -> web.Response:
        method, is_json = request.match_info["name"], "json" in request.content_type
        text = await request.text()
        given = {**request.query, **(json.loads(text or "{}") if is_json else await request.post())}
        token = APP_TOKEN if method == "apps.connections.open" else BOT_TOKEN
        fault = self.fault(method)
        if fault == "ratelimited":
            body = {"ok": False, "error": fault}
            return web.json_response(body, status=429, headers={"Retry-After": "1"})
        if fault == "proxy":
            return web.Response(text="<h1>Bad Gateway</h1>", content_type="text/html", status=502)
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
        return {"team_id": TEAM, "bot_id": "B0US", "user": "countersign", "user_id": "U0US"}

    def _apps_connections_open(self, _: Json) -> Json:
        return {"url": f"{self.url.replace('http', 'ws')}/socket"}

    def _users_info(self, given: Json) -> Json:
        user = given["user"]
        team = "T0ELSE" if user.startswith("UOTHER") else TEAM
        about = {"id": user, "real_name": user[1:].title(), "team_id": team}
        return {"user": about | {"is_restricted": user.startswith("UGUEST")}}

    def _chat_postMessage(self, given: Json) -> Json | str:  # noqa: N802
        if given["channel"] not in self.channels and not given["channel"].startswith("D"):
            return "channel_not_found"
        if given["channel"].startswith("CFLAT") and given.get("thread_ts"):
            return "restricted_action_non_threadable_channel"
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
        newest_first = [each for each in reversed(ours) if not each.get("thread_ts")]
        start = int(given.get("cursor") or 0)
        end = start + int(given["limit"])
        cursor = str(end) if end < len(newest_first) else ""
        return {"messages": newest_first[start:end], "response_metadata": {"next_cursor": cursor}}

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
        self.sockets.append(socket)
        self.connections += 1
        try:
            async for frame in socket:
                self.acknowledged.add(json.loads(frame.data)["envelope_id"])
        finally:
            self.sockets.remove(socket)
        return socket

    # --- What users do ---

    def _deliver(self, kind: str, payload: Json) -> None:
        socket = eventually(lambda: self.socket and [self.socket], what="a socket")[0]
        name = f"E{next(self.numbers)}"
        self.wait(socket.send_json({"type": kind, "envelope_id": name, "payload": payload}))
        eventually(lambda: name in self.acknowledged, what="an acknowledgment")

    def about(self, key: str) -> list[Json]:
        """The messages in channels that name a request, without replies."""
        ours = (each for each in self.messages if each["channel"] in self.channels)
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
    """A private chat has its user's ID.

    ``groups`` has the members of each group, ``topics`` the topics of those that are forums, and
    ``moved`` the new IDs of those that have become supergroups. Each chat numbers its own messages.
    """

    def __init__(self) -> None:
        super().__init__()
        self.updates: list[Json] = []
        self.answers: dict[str, str] = {}
        self.groups: dict[int, Container[int]] = {GROUP: range(100)}
        self.topics: dict[int, set[int]] = {}
        self.moved: dict[int, int] = {}
        self.is_administrator = True
        self._arrived = asyncio.Event()
        self._polls = 0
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
        if rejection := self._rejection(method, given):
            return rejection
        result = await getattr(self, f"_{method}")(given)
        if isinstance(result, str):
            return _error(400, f"Bad Request: {result}")
        return web.json_response({"ok": True, "result": result})

    def _rejection(self, method: str, given: Json) -> web.Response | None:
        chat, topic = int(given.get("chat_id", 0)), given.get("message_thread_id")
        if any(len(each.encode()) > 64 for each in buttons(given).values()):
            return _error(400, "Bad Request: BUTTON_DATA_INVALID")
        if chat in self.moved:
            text = "Bad Request: group chat was upgraded to a supergroup chat"
            return _error(400, text, migrate_to_chat_id=self.moved[chat])
        if topic is not None and topic not in self.topics.get(chat, ()):
            return _error(400, "Bad Request: message thread not found")
        for url in (each["url"] for each in nodes(given.get("reply_markup")) if "url" in each):
            if "." not in (urlsplit(url).hostname or ""):
                text = f"Bad Request: inline keyboard button URL '{url}' is invalid: Wrong HTTP URL"
                return _error(400, text)
        if method == "getUpdates" and self._polls:
            return _error(409, "Conflict: terminated by other getUpdates request")
        return None

    async def _getMe(self, _: Json) -> Json:  # noqa: N802
        return {"id": 42, "username": "countersign_bot"}

    async def _getWebhookInfo(self, _: Json) -> Json:  # noqa: N802
        return {"url": ""}

    async def _getChatMember(self, given: Json) -> Json | str:  # noqa: N802
        user, members = int(given["user_id"]), self.groups.get(int(given["chat_id"]))
        if members is None:
            return "chat not found"
        if user == 42:
            return {"status": "administrator" if self.is_administrator else "member"}
        return {"status": "member" if user in members else "left"}

    async def _sendMessage(self, given: Json) -> Json | str:  # noqa: N802
        if (chat := int(given["chat_id"])) < 0 and chat not in self.groups:
            return "chat not found"
        self.messages.append({**given, "message_id": len(self.within(chat)) + 1})
        return self.messages[-1]

    async def _editMessageText(self, given: Json) -> Json | str:  # noqa: N802
        for each in self.within(int(given["chat_id"])):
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
            self._polls += 1
            try:
                with suppress(TimeoutError):
                    await asyncio.wait_for(self._arrived.wait(), given["timeout"])
            finally:
                self._polls -= 1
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
        in_groups = (each for each in self.messages if int(each["chat_id"]) < 0)
        ours = (each for each in in_groups if "reply_parameters" not in each)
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
