"""An API server that only stores: real HTTP, for commands that are run as users run them."""

import json
import threading
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlsplit

from tests.support.services.http_server import ConcurrentServer

JsonObject = dict[str, Any]
GROUP = "/apis/countersign.dev/v1alpha1"
AT_ONCE = "0.001ms"
"""A timeout that is over before the server can answer."""
_ALICE = {"userInfo": {"username": "alice", "groups": ["sre"]}}


class StoringApi:
    """Objects by path; what was asked and what was sent. ``refuses`` answers 403 below a path."""

    def __init__(self) -> None:
        self.objects: dict[str, JsonObject] = {}
        self.asked: list[str] = []
        self.lists: list[str] = []
        """The field selector of each list of requests."""
        self.forms: list[str] = []
        self.created: list[JsonObject] = []
        self.patches: list[Any] = []
        self.watches: list[list[JsonObject]] = []
        """The events of each watch; any further watch is rejected."""
        self.agents: list[str] = []
        """The user agent of each review and write, by which an audit log names the program."""
        self.managers: list[str] = []
        """The field manager of each write that stores something, as in ``managedFields``."""
        self.refuses: tuple[str, ...] = ()
        self.unknown_tokens: set[str] = set()
        """Tokens whose reads get 401, as at a gateway that accepts only its own."""
        self.rights = {"approve", "break-glass"}
        """The verbs that a SelfSubjectAccessReview allows."""
        self.targets_exist = True
        planned = {"type": "Planned", "status": "True", "reason": "Planned"}
        self.status: JsonObject = {
            "conditions": [{**planned, "lastTransitionTime": "2026-11-27T12:00:00Z"}]
        }
        """The status of what is created, as if the operator were quick."""

    def put(self, plural: str, item: JsonObject) -> None:
        """Store an object in the namespace that it names."""
        metadata = item["metadata"]
        place = f"{GROUP}/namespaces/{metadata['namespace']}/{plural}/{metadata['name']}"
        self.objects[place] = item

    def get(self, path: str) -> tuple[int, JsonObject]:
        """One object, or all of a collection."""
        if path == "/readyz" or (self.targets_exist and not path.startswith(GROUP)):
            target = {
                "metadata": {"uid": f"uid-of-{path.rpartition('/')[2]}"},
                "spec": {"replicas": 3},
            }
            return 200, self.objects.get(path, target)
        self.asked.append(path)
        if self.refuses and path.startswith(self.refuses):
            return 403, _forbidden("get", *path.split("/")[-2:])
        if path in self.objects:
            return 200, self.objects[path]
        *place, last = path.split("/")
        if last in ("approvalrequests", "approvalpolicies", "incidents", "playbooks"):
            items = [item for at, item in self.objects.items() if at.startswith(f"{path}/")]
            return 200, {"items": items, "metadata": {"resourceVersion": "7"}}
        return 404, _status(404, f'{place[-1]}.countersign.dev "{last}" not found')

    def create(self, body: JsonObject) -> tuple[int, JsonObject]:
        """Keep what is sent, as the API server gives it back; a review is answered."""
        if body["kind"] == "SelfSubjectReview":
            return 201, {**body, "status": _ALICE}
        if body["kind"] == "SelfSubjectAccessReview":
            verb = body["spec"]["resourceAttributes"]["verb"]
            return 201, {**body, "status": {"allowed": verb in self.rights}}
        self.created.append(body)
        if body["kind"] == "TokenRequest":
            return 201, {**body, "status": {"token": "t0ken"}}
        metadata = body["metadata"]
        name = metadata.get("name") or f"{metadata['generateName']}x7k2p"
        server = {
            "name": name,
            "uid": "uid-1",
            "resourceVersion": "1",
            "generation": 1,
            "creationTimestamp": "2026-11-27T12:00:00Z",
        }
        created = {**body, "metadata": {**metadata, **server}, "status": self.status}
        self.put("approvalrequests", created)
        return 201, created

    def watch(self, version: str) -> tuple[int, list[JsonObject]]:
        """The next events, after all objects if no version is named. Their objects are stored."""
        if not self.watches:
            return 403, [_forbidden("watch", "approvalrequests", "")]
        events = self.watches.pop(0)
        if not version:
            there = [{"type": "ADDED", "object": each} for each in self.objects.values()]
            events = [*there, *events]
        for each in events:
            if each["type"] != "ERROR":
                self.put("approvalrequests", each["object"])
        return 200, events

    def patch(self, path: str, body: Any) -> tuple[int, JsonObject]:
        """Requests stay as they are. Other objects are applied, unless there is one already."""
        self.patches.append(body)
        if path.startswith(GROUP):
            return self.get(path)
        if path in self.objects and "kind" in body:  # Only an apply has a kind.
            return 409, _status(409, "Apply failed with 1 conflict")
        return 200, body

    def wrote(self, method: str, path: str, manager: str, agent: str) -> None:
        """Remember who writes; one that names no field manager is known by its user agent."""
        if method != "POST" or path.startswith(GROUP):
            self.managers.append(manager or agent.partition("/")[0])


def _status(code: int, message: str) -> JsonObject:
    reason = {"reason": "NotFound"} if code == 404 else {}
    return {"kind": "Status", "status": "Failure", "code": code, "message": message, **reason}


def _forbidden(verb: str, plural: str, name: str) -> JsonObject:
    who = f'User "alice" cannot {verb} resource "{plural}" in API group "countersign.dev"'
    what = f'{plural}.countersign.dev "{name}" is forbidden'
    return _status(403, f'{what}: {who} in the namespace "shop"')


@contextmanager
def served(api: StoringApi, directory: Path) -> Iterator[Path]:
    """Serve it, with a kubeconfig of context ``x`` and namespace ``shop``; its path."""

    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            api.forms.append(self.headers["Accept"])
            api.agents.append(self.headers["User-Agent"])
            address = urlsplit(self.path)
            query = dict(parse_qsl(address.query))
            if address.path.endswith("/approvalrequests"):
                api.lists.append(query.get("fieldSelector", ""))
            if self.headers.get("Authorization", "").removeprefix("Bearer ") in api.unknown_tokens:
                self._answer(401, _status(401, "must authenticate"))
            elif "watch" in query:
                code, events = api.watch(query.get("resourceVersion", ""))
                self._answer(code, *events)
            else:
                self._answer(*api.get(address.path))

        def do_POST(self) -> None:
            self._answer(*api.create(self._sent()))

        def do_PATCH(self) -> None:
            self._answer(*api.patch(self.path.partition("?")[0], self._sent()))

        def _sent(self) -> Any:
            """Record the writer, and return the object to write."""
            address, agent = urlsplit(self.path), self.headers["User-Agent"]
            manager = dict(parse_qsl(address.query)).get("fieldManager", "")
            api.agents.append(agent)
            api.wrote(self.command, address.path, manager, agent)
            return json.loads(self.rfile.read(int(self.headers["Content-Length"])))

        def _answer(self, code: int, *bodies: JsonObject) -> None:
            text = "\n".join(map(json.dumps, bodies)).encode()
            self.send_response(code)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(text)))
            self.end_headers()
            self.wfile.write(text)

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002 - the library's name
            """Keep the log out of the test output."""

    server = ConcurrentServer(("127.0.0.1", 0), Handler)
    thread = threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.001})
    thread.start()
    path = directory / "config"
    path.write_text(
        f"clusters: [{{name: c, cluster: {{server: 'http://127.0.0.1:{server.server_port}'}}}}]\n"
        "users: [{name: u, user: {token: s3cret}}]\n"
        "contexts: [{name: x, context: {cluster: c, user: u, namespace: shop}}]\n"
        "current-context: x\n"
    )
    try:
        yield path
    finally:
        server.shutdown()
        server.server_close()
        thread.join()
