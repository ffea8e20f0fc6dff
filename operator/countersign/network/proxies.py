"""Finds the proxy for a URL in the environment, as kubectl and curl do."""

import urllib.request
from collections.abc import Callable
from contextlib import suppress
from ipaddress import ip_address, ip_network
from urllib.parse import urlsplit
from urllib.request import getproxies_environment


def proxy_for(url: str) -> str | None:
    """The proxy in HTTPS_PROXY or HTTP_PROXY; None for this machine and what NO_PROXY names."""
    parts, proxies = urlsplit(url), getproxies_environment()
    proxy = proxies.get(parts.scheme)
    if not proxy or _is_near(parts.hostname or "", proxies.get("no", "")):
        return None
    return None if _is_named(parts.netloc.rpartition("@")[2], proxies.get("no", "")) else proxy


def _is_named(host_and_port: str, no_proxy: str) -> bool:
    """Whether NO_PROXY names a host. Python accepts neither ``*.svc`` nor a ``*`` in a list."""
    entries = [entry.strip() for entry in no_proxy.split(",")]
    names = ",".join(entry[1:] if entry.startswith("*.") else entry for entry in entries)
    # The type stubs of the standard library lack this function.
    bypasses: Callable[..., bool] = vars(urllib.request)["proxy_bypass_environment"]
    return "*" in entries or bypasses(host_and_port, {"no": names})


def _is_near(host: str, no_proxy: str) -> bool:
    """Whether a host is this machine, or an address in a network of NO_PROXY."""
    try:
        address = ip_address(host)
    except ValueError:
        return host == "localhost"
    for each in no_proxy.split(","):
        with suppress(ValueError):  # A name.
            if address in ip_network(each.strip(), strict=False):
                return True
    return address.is_loopback
