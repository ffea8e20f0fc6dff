"""The addresses on which an installed Countersign listens, and URL checks over IPv6."""

import errno
import socket

import pytest
import yaml
from aiohttp import web

from countersign.network.serving import serving
from countersign.network.url_rounds import UrlRounds
from countersign.policy.requirements.url_checks import UrlCheck
from devcluster.system.ports import free_port
from tests.support.objects.manifests import MANIFESTS


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
    except OSError:
        return False
    return True


def application():
    async def answer(_):
        return web.Response()

    app = web.Application()
    app.router.add_get("/healthz", answer)
    return app


def installed_host(component):
    deployment = yaml.safe_load((MANIFESTS / component / "deployment.yaml").read_text())
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    [host] = (own.get("value", "") for own in container["env"] if own["name"].endswith("_HOST"))
    return host


async def answers(address, port):
    check = UrlCheck(name="page", url=f"http://{address}:{port}/healthz").planned
    return not (await UrlRounds(check.url, 10, 2).next_round()).failed


@pytest.mark.skipif(not has_ipv6(), reason="this machine has no IPv6")
@pytest.mark.parametrize("component", ["operator", "server", "relay"])
async def test_each_component_answers_a_url_check_on_ipv4_and_ipv6(component):
    async with serving(application(), installed_host(component), free_port(), advice="") as port:
        assert [await answers(address, port) for address in ("127.0.0.1", "[::1]")] == [True, True]


async def test_it_still_starts_if_the_kernel_has_no_ipv6(monkeypatch):
    class OnlyIpv4(socket.socket):
        def __init__(self, family=-1, *others, **named):
            if family == socket.AF_INET6:
                raise OSError(errno.EAFNOSUPPORT, "Address family not supported by protocol")
            super().__init__(family, *others, **named)

    monkeypatch.setattr(socket, "socket", OnlyIpv4)
    async with serving(application(), installed_host("operator"), free_port(), advice="") as port:
        assert await answers("127.0.0.1", port)
