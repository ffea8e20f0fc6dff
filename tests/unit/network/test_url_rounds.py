"""The requests of URL checks, against real servers. The limit on the load is on virtual time."""

import asyncio
import itertools
import tracemalloc

import pytest

from countersign.network.url_rounds import UrlRounds
from tests.support.fakes import pages
from tests.support.services.old_authority import old_authority
from tests.support.services.shop_page import ENDLESS_BODY, ENDLESS_HEADERS, HANG, shop_page
from tests.support.virtual_time import in_virtual_time

pytestmark = pytest.mark.slow

NO_CACHE = ("Cache-Control", "Pragma")


async def one_round(page, seconds=10, size=20):
    answers = await UrlRounds(page.url, seconds, size).next_round()
    return len(answers.failed), answers.commonest and answers.commonest.text


def has_ended(page, connections):
    return all(page.ended.acquire(timeout=30) for _ in range(connections))


async def test_each_request_has_a_new_connection_and_no_credentials():
    with shop_page() as page:
        assert await one_round(page, seconds=5) == (0, None)
        assert has_ended(page, 20)
    [request] = set(page.requests)
    first, *headers = request.decode().strip().splitlines()
    assert (len(page.requests), first) == (20, "GET /cart HTTP/1.1")
    names = {header.partition(":")[0] for header in headers}
    assert names == {*("Host", "Accept", "Accept-Encoding", "Connection", "User-Agent"), *NO_CACHE}


@pytest.mark.parametrize(
    ("certified", "failures"),
    [("", 0), ("shop.example.com", 0), ("other.example.com", 2)],
    ids=["the URL's name", "the name in Host", "another name"],
)
async def test_a_certificate_can_be_for_the_url_or_its_host(
    certified, failures, tmp_path, monkeypatch
):
    ca, tls = old_authority(tmp_path, certified)
    monkeypatch.setenv("SSL_CERT_FILE", str(ca))

    async def answer(reader, writer):
        await reader.readuntil(b"\r\n\r\n")
        writer.write(b"HTTP/1.1 204 OK\r\n\r\n")
        writer.close()

    async with await asyncio.start_server(answer, "127.0.0.1", 0, ssl=tls) as server:
        url = f"https://127.0.0.1:{server.sockets[0].getsockname()[1]}/cart"
        answers = await UrlRounds(url, 10, 2, {"Host": "shop.example.com:443"}).next_round()
    assert len(answers.failed) == failures


@pytest.mark.parametrize(
    ("statuses", "result"),
    [
        ([204], (0, None)),
        ([302], (20, "HTTP status 302")),
        ([200, 500, 503, 503], (15, "HTTP status 503")),
    ],
)
async def test_only_a_2xx_status_succeeds_and_no_redirect_is_followed(statuses, result):
    with shop_page(itertools.cycle(statuses).__next__) as page:
        assert await one_round(page) == result
    assert len(page.requests) == 20


@pytest.mark.parametrize(
    ("answer", "result"),
    [(ENDLESS_BODY, (0, None)), (ENDLESS_HEADERS, (20, "no answer (RemoteProtocolError)"))],
)
async def test_an_endless_answer_costs_no_memory_and_leaves_no_connection(answer, result):
    with shop_page() as page:
        await one_round(page)  # It loads the libraries.
    with shop_page(lambda: answer) as page:
        tracemalloc.start()
        try:
            assert await one_round(page) == result
            _, peak = tracemalloc.get_traced_memory()
        finally:
            tracemalloc.stop()
        assert await asyncio.to_thread(has_ended, page, 20)
    assert peak < 32 << 20


async def test_servers_that_hang_delay_no_other_url():
    """They get more connections than the pool of one client has."""
    with shop_page(lambda: HANG) as stuck, shop_page() as working:
        hanging = [asyncio.create_task(one_round(stuck)) for _ in range(6)]
        assert await one_round(working) == (0, None)
        assert not any(task.done() for task in hanging)
        for task in hanging:
            task.cancel()
        await asyncio.wait(hanging)


async def test_a_request_that_hangs_times_out_and_leaves_no_connection():
    with shop_page(lambda: HANG) as page:
        assert await one_round(page, seconds=1, size=1) == (1, "timed out")
        assert await asyncio.to_thread(has_ended, page, 1)


@pytest.mark.parametrize("seconds", range(1, 11))
@in_virtual_time
async def test_a_round_ends_within_ten_seconds_or_two_timeouts(seconds):
    now = asyncio.get_running_loop().time
    for needs_all, limit in ((True, 10), (False, max(10, 2 * seconds))):
        rounds = pages.pages(lambda _: pages.HANGS)("http://web/", seconds, 20)
        answers = await rounds.next_round(needs_all=needs_all)
        assert (len(answers.failed), now() - answers.started <= limit) == (20, True)


@pytest.mark.parametrize(
    ("statuses", "callers", "requests"),
    [
        ([200], [{"needs_all": False}], 2),
        ([200, 500], [{"needs_all": False}], 20),
        ([200], [{"needs_all": False}, {}], 20),
        ([200, 200, 200, 429], [{}], 4),
        ([429], [{"needs_all": False}], 1),
        ([429], [{}, {"ignores_rate_limit": True}], 20),
    ],
)
@in_virtual_time
async def test_a_shared_round_has_only_the_requests_that_a_caller_needs(
    statuses, callers, requests
):
    answers = itertools.cycle(statuses)
    rounds = pages.pages(lambda _: next(answers))("http://web/", 2, 20)
    results = await asyncio.gather(*(rounds.next_round(**needs) for needs in callers))
    assert {result.requests for result in results} == {requests}


@pytest.mark.parametrize(("seconds", "error"), [(2, "timed out"), (10, None)])
@in_virtual_time
async def test_previews_share_one_request_for_a_minute_and_take_two_seconds(seconds, error):
    now, sent = asyncio.get_running_loop().time, []
    rounds = pages.pages(lambda _: sent.append(now()) or pages.HANGS)("http://web/", seconds, 20)
    previews = [await rounds.preview() for _ in range(3)]
    assert ({each and each[0].text for each in previews}, now()) == ({error}, 2)
    await asyncio.sleep(50)
    assert (await rounds.preview())[1] == 52
    await asyncio.sleep(10)
    await rounds.preview()
    await asyncio.sleep(10)
    assert sent == [0, 62]


@in_virtual_time
async def test_a_round_replaces_the_answer_that_previews_share():
    statuses = [503]
    rounds = pages.pages(lambda _: statuses[-1])("http://web/", 2, 20)
    assert (await rounds.preview())[0].status == 503
    statuses.append(200)
    await rounds.next_round()
    assert await rounds.preview() is None
    statuses.append(502)
    await rounds.next_round()
    assert (await rounds.preview())[0].status == 502


@in_virtual_time
async def test_a_url_gets_one_round_in_five_seconds_however_many_requests_check_it():
    now, sent = asyncio.get_running_loop().time, []
    rounds = pages.pages(lambda _: sent.append(now()) or 200)("http://web/", 2, 20)

    async def check(delay):
        await asyncio.sleep(delay)
        for _ in range(6):
            called = now()
            assert called <= (await rounds.next_round()).started <= called + 5
            await asyncio.sleep(10)

    await asyncio.gather(*(check(number / 20) for number in range(200)))
    starts = sorted(set(sent))
    assert len(sent) == 20 * len(starts)
    assert min(later - earlier for earlier, later in itertools.pairwise(starts)) >= 5
