"""Real web applications on this machine, with the settings that teams use in production."""

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from socketserver import ThreadingMixIn
from wsgiref.simple_server import WSGIRequestHandler, WSGIServer, make_server

import django
from django.conf import settings
from django.contrib.auth.decorators import login_required
from django.core.handlers.wsgi import WSGIHandler
from django.http import HttpResponse
from django.urls import clear_url_caches, path
from flask import Flask
from flask_limiter import Limiter

PUBLIC_HOST = "shop.example.com"
urlpatterns = []
"""Django reads its pages from here."""


class _Server(ThreadingMixIn, WSGIServer):
    daemon_threads, request_queue_size = True, 64


class _Quiet(WSGIRequestHandler):
    def log_message(self, *_) -> None:
        pass


@contextmanager
def serving(application) -> Iterator[str]:
    """Serve a WSGI application, and return its address."""
    with make_server("127.0.0.1", 0, application, _Server, _Quiet) as server:
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


def django_shop(is_broken: Callable[[], bool]):
    """Django behind a proxy that ends TLS. ``/account`` requires a login.

    While it is broken, each page fails before it checks the login, as with a lost database.
    """

    if not settings.configured:
        settings.configure(
            ALLOWED_HOSTS=[PUBLIC_HOST],
            SECURE_SSL_REDIRECT=True,
            SECURE_PROXY_SSL_HEADER=("HTTP_X_FORWARDED_PROTO", "https"),
            SECRET_KEY="only for tests",
            ROOT_URLCONF=__name__,
            INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.auth"],
            SESSION_ENGINE="django.contrib.sessions.backends.signed_cookies",
            LOGGING_CONFIG=None,
            MIDDLEWARE=[
                "django.middleware.security.SecurityMiddleware",
                "django.contrib.sessions.middleware.SessionMiddleware",
                "django.middleware.common.CommonMiddleware",
                "django.contrib.auth.middleware.AuthenticationMiddleware",
            ],
        )
        django.setup()

    def page(_):
        return HttpResponse()

    def unless_broken(view):
        return lambda request: HttpResponse(status=500) if is_broken() else view(request)

    urlpatterns[:] = [
        path("cart", unless_broken(page)),
        path("account", unless_broken(login_required(page))),
    ]
    clear_url_caches()
    return WSGIHandler()


def limited_shop(limit: str):
    """Flask with Flask-Limiter, and a limit such as ``100 per 15 minutes``."""

    application = Flask(__name__)
    application.add_url_rule("/cart", "cart", lambda: "")
    application.extensions["limiter of the shop"] = Limiter(
        lambda: "operator", app=application, default_limits=[limit], storage_uri="memory://"
    )
    return application
