"""The web application: routes, actions, and protection against other web pages."""

import json
import re
from collections.abc import Awaitable, Collection, Mapping
from contextlib import aclosing
from http import HTTPStatus
from pathlib import Path
from typing import Protocol

import structlog
from aiohttp import web
from aiohttp.typedefs import Handler, Middleware

from countersign.client import waiting
from countersign.client.errors import ClientError, NotFoundError, from_api_error
from countersign.errors import ApiError, is_transient
from countersign.server import actions, history, inbox, incidents, pages, request_page, rules, words
from countersign.server.filters import Filter
from countersign.server.forms import ACTIONS
from countersign.server.pages import RejectedFormError, Rejection, User
from countersign.server.words import page_text

log = structlog.get_logger()
_STATIC = Path(__file__).with_name("static")
_MAX_FORM = 64 * 1024
HEADERS = {
    "Content-Security-Policy": "default-src 'none'; script-src 'self'; style-src 'self'; "
    "img-src 'self'; connect-src 'self'; form-action 'self'; frame-ancestors 'none'; "
    "base-uri 'none'",
    "Cache-Control": "no-store",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Referrer-Policy": "same-origin",
    "X-Content-Type-Options": "nosniff",
}
_EVENT_STREAM = {
    "Content-Type": "text/event-stream",
    "X-Accel-Buffering": "no",  # nginx would otherwise collect several events.
}


class Login(Protocol):
    """Finds out who sends a request."""

    @property
    def address(self) -> str:
        """The URL of the page, without a path."""
        ...

    async def user(self, request: web.Request) -> User:
        """Return the user. Raises ``web.HTTPException`` if no one is logged in."""
        ...


def create_app(login: Login) -> web.Application:
    """Create the application. Each of its requests is made by a user of ``login``."""
    app = web.Application(middlewares=[_protection(login)], client_max_size=_MAX_FORM)
    routes = _Routes(login)
    page = r"/requests/{namespace}/{name}"
    app.add_routes(
        [
            web.get("/", routes.inbox),
            web.get("/requests", routes.history),
            web.get("/requests.csv", routes.spreadsheet),
            web.get("/incidents", routes.incidents),
            web.get("/incidents/{namespace}/{name}", routes.incident),
            web.post("/incidents/{namespace}/{name}/propose", routes.propose),
            web.get("/rules", routes.rules),
            web.get(page, routes.request),
            web.get(f"{page}/events", routes.events),
            web.post(f"{page}/{{action}}", routes.act),
            web.static("/static", _STATIC),
        ]
    )
    return app


def add_api(app: web.Application, paths: Collection[str], answer: Handler) -> None:
    """Let ``answer`` handle requests of programs to these paths.

    The middlewares of ``app``, which reject other web pages, do not apply to them.
    """

    @web.middleware
    async def dispatch(request: web.Request, handler: Handler) -> web.StreamResponse:
        return await (answer(request) if request.path in paths else handler(request))

    app.middlewares.insert(0, dispatch)


def _protection(login: Login) -> Middleware:
    """Reject what other web pages send, and add the headers that protect ours."""

    @web.middleware
    async def protected(request: web.Request, handler: Handler) -> web.StreamResponse:
        words.choose(request.headers.get("Accept-Language", ""))
        try:
            if (
                request.method not in ("GET", "HEAD")
                and request.headers.get("Origin") != login.address
            ):
                raise web.HTTPForbidden(text="Cross-origin requests are not allowed.")
            response = await handler(request)
        except web.HTTPException as answer:
            answer.headers.update(HEADERS)
            raise
        if isinstance(response, web.FileResponse):
            response.enable_compression()  # Not for pages: their size could reveal content.
        if not response.prepared:
            response.headers.update(HEADERS)
        return response

    return protected


class _Routes:
    """The handlers of the application."""

    def __init__(self, login: Login) -> None:
        self._login = login

    async def inbox(self, request: web.Request) -> web.Response:
        """Show the inbox, or the history for a search and for ``?show=mine`` or ``all``."""
        user = await self._login.user(request)
        show, text = request.query.get("show", "waiting"), request.query.get("q", "")
        match show:
            case "waiting" if not text:
                return await _answer(user, inbox.inbox(user, _number(request)))
            case "waiting":
                chosen = Filter(q=text, outcome="waiting")
            case "mine":
                chosen = Filter(q=text, person=user.person.name)
            case "all":
                chosen = Filter(q=text)
            case _:
                text = page_text("Unknown list. Use ?show=waiting, mine or all.")
                return _bad_request(user, RejectedFormError(text))
        return await _answer(user, history.history(user, chosen))

    async def history(self, request: web.Request) -> web.Response:
        user = await self._login.user(request)
        try:
            chosen = Filter.read(request.query)
        except ClientError as error:
            return _bad_request(user, error)
        return await _answer(user, history.history(user, chosen, _number(request)))

    async def spreadsheet(self, request: web.Request) -> web.Response:
        user = await self._login.user(request)
        try:
            chosen = Filter.read(request.query)
        except ClientError as error:
            return _bad_request(user, error)
        try:
            file = await history.spreadsheet(user, chosen)
        except (ClientError, ApiError) as error:
            return _failure(user, error)
        headers = {"Content-Disposition": f'attachment; filename="{file.name}"'}
        return web.Response(text=file.text, content_type="text/csv", headers=headers)

    async def incidents(self, request: web.Request) -> web.Response:
        user = await self._login.user(request)
        return await _answer(user, incidents.incidents(user, are_over="over" in request.query))

    async def incident(self, request: web.Request) -> web.Response:
        user, place = await self._login.user(request), request.match_info
        return await _answer(user, incidents.incident(user, place["namespace"], place["name"]))

    async def propose(self, request: web.Request) -> web.Response:
        """Propose a step of a playbook, and show the new request."""
        user = await self._login.user(request)
        form = {key: str(value) for key, value in (await request.post()).items()}
        place = request.match_info["namespace"], request.match_info["name"]
        try:
            target = await incidents.propose(user, *place, form)
        except (ClientError, ApiError) as error:
            page = incidents.incidents(user, rejection=_rejection(user, error, form))
            return await _answer(user, page, HTTPStatus.CONFLICT)
        raise web.HTTPSeeOther(f"/requests/{target}")

    async def rules(self, request: web.Request) -> web.Response:
        user = await self._login.user(request)
        return await _answer(user, rules.rules(user, request.query.get("namespace")))

    async def request(self, request: web.Request) -> web.Response:
        user = await self._login.user(request)
        return await _answer(user, request_page.request(user, _name(request)))

    async def act(self, request: web.Request) -> web.Response:
        """Perform the action of a button, and show the request again."""
        user, name = await self._login.user(request), _name(request)
        if (action := request.match_info["action"]) not in ACTIONS:
            raise web.HTTPNotFound
        form = {key: str(value) for key, value in (await request.post()).items()}
        try:
            target = await actions.act(user, name, action, form)
        except (ClientError, ApiError) as error:
            page = request_page.request(user, name, _rejection(user, error, form))
            return await _answer(user, page, HTTPStatus.CONFLICT)
        raise web.HTTPSeeOther(f"/requests/{target}")

    async def events(self, request: web.Request) -> web.StreamResponse:
        """Send an event whenever the request changes, so that the page can show it."""
        user = await self._login.user(request)
        response = web.StreamResponse(headers=HEADERS | _EVENT_STREAM)
        await response.prepare(request)
        try:
            shown = await user.client.request(_name(request))
            async with aclosing(waiting.versions(user.client, shown)) as versions:
                async for version in versions:
                    await _tell(response, version.metadata.resource_version)
        except NotFoundError:  # It was deleted, which the page finds out when it is updated.
            await _tell(response, "")
        except (ClientError, ApiError) as error:
            log.info("the page is not updated any more", error=str(error))
        except ConnectionResetError:
            pass  # The page was closed.
        return response


async def _tell(response: web.StreamResponse, version: str) -> None:
    await response.write(f"data: {json.dumps({'version': version})}\n\n".encode())


def _number(request: web.Request) -> int:
    """The number of a page in a list; 1 if it is missing or wrong."""
    number = request.query.get("page", "")
    return int(number) if re.fullmatch("[1-9][0-9]{0,4}", number) else 1


def _bad_request(user: User, error: ClientError) -> web.Response:
    page = pages.problem(user, error)
    return web.Response(text=page, status=HTTPStatus.BAD_REQUEST, content_type="text/html")


def _name(request: web.Request) -> str:
    return f"{request.match_info['namespace']}/{request.match_info['name']}"


async def _answer(
    user: User, page: Awaitable[str], status: HTTPStatus = HTTPStatus.OK
) -> web.Response:
    try:
        text = await page
    except (ClientError, ApiError) as error:
        return _failure(user, error)
    return web.Response(text=text, status=status, content_type="text/html")


def _failure(user: User, error: ClientError | ApiError) -> web.Response:
    problem = _client_error(user, error)
    status = HTTPStatus.NOT_FOUND if isinstance(problem, NotFoundError) else HTTPStatus.CONFLICT
    if is_transient(error):
        status = HTTPStatus.SERVICE_UNAVAILABLE  # An open page keeps what it shows.
    text = pages.problem(user, problem)
    return web.Response(text=text, status=status, content_type="text/html")


def _rejection(user: User, error: ClientError | ApiError, form: Mapping[str, str]) -> Rejection:
    return Rejection(pages.text_of(_client_error(user, error)), form.get("comment", "").strip())


def _client_error(user: User, error: ClientError | ApiError) -> ClientError:
    if isinstance(error, ClientError):
        return error
    return from_api_error(error, user.client.connection.server)
