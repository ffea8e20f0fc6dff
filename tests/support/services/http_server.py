"""The HTTP server of fakes whose clients send requests concurrently."""

from http.server import ThreadingHTTPServer


class ConcurrentServer(ThreadingHTTPServer):
    """With the default backlog of 5, the kernel delays or resets further connections."""

    request_queue_size = 128
