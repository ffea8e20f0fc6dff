"""A web server on this machine for URL checks, which a test controls."""

import socketserver
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress

HANG, ENDLESS_BODY, ENDLESS_HEADERS = "hang", "endless body", "endless headers"


class ShopPage(socketserver.ThreadingTCPServer):
    """`answer` returns a status, or one of the constants above."""

    daemon_threads, request_queue_size = True, 128

    def __init__(self, answer: Callable[[], int | str]) -> None:
        super().__init__(("127.0.0.1", 0), _Handler)
        self.answer, self.url = answer, f"http://127.0.0.1:{self.server_address[1]}/cart"
        self.requests: list[bytes] = []
        """The first request of each connection."""
        self.broken_hosts: set[str] = set()
        """As a proxy, it answers for every host. These get the status 502."""
        self.ended = threading.Semaphore(0)
        """Released for each connection that has ended."""

    @property
    def as_proxy(self) -> dict[str, str]:
        """The environment in which it gets the requests for all http:// URLs of other hosts."""
        return {"http_proxy": self.url.removesuffix("/cart"), "no_proxy": "localhost"}


class _Handler(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        connection, server = self.request, self.server
        with suppress(OSError):
            server.requests.append(request := connection.recv(65536))
            is_broken = any(f"//{host}/".encode() in request for host in server.broken_hosts)
            answer = 502 if is_broken else server.answer()
            if isinstance(answer, int):
                headers = "Content-Length: 0\r\nLocation: /elsewhere\r\nSet-Cookie: a=b"
                connection.sendall(f"HTTP/1.1 {answer} X\r\n{headers}\r\n\r\n".encode())
            elif answer != HANG:
                connection.sendall(b"HTTP/1.1 200 OK\r\n" + b"\r\n" * (answer == ENDLESS_BODY))
                while True:
                    connection.sendall(b"X-More: more\r\n" * 4096)
            connection.recv(1)  # Only the client closes the connection.
        server.ended.release()


@contextmanager
def shop_page(answer: Callable[[], int | str] = lambda: 200) -> Iterator[ShopPage]:
    with ShopPage(answer) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
