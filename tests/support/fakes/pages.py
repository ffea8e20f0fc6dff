"""Answers the requests of URL checks on virtual time. Everything above the HTTP client is real.

`tests/unit/network/test_url_rounds.py` has real servers.
"""

import asyncio

from countersign.network.http import HttpResponse, TimedOutError
from countersign.network.url_rounds import UrlRounds

CART = {"name": "cart", "url": "http://web.shop.svc/cart"}
HANGS = sentinel("HANGS")
SLOW = sentinel("SLOW")
"""`SLOW` is the status 200 after 0.3 seconds."""


def pages(answer):
    """Return a class for `url_rounds`. `answer` takes a URL, and returns a status or `HANGS`."""

    class Rounds(UrlRounds):
        def __init__(self, url, timeout_seconds, size, *page):
            super().__init__(url, timeout_seconds, size, *page)
            self._client, self._timeout = self, timeout_seconds

        async def send(self, method, url, headers):
            if (status := answer(url)) not in (HANGS, SLOW):
                return HttpResponse(status, {})
            try:
                async with asyncio.timeout(self._timeout):
                    await asyncio.sleep(0.3 if status is SLOW else 99)
            except TimeoutError:
                raise TimedOutError from None
            return HttpResponse(200, {})

    return Rounds


def served_by_pods(harness):
    """The answer of a page that works while the first workload has a serving pod."""
    return 200 if harness.workload.serving[-1] else 503
