"""What each release has stored: objects in every phase, knowledge bases and archives.

``tests/compat/stored`` has a folder for each release. ``tests/compat/record.py`` writes a new one.
"""

import base64
import functools
import json
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import httpx
import yaml

from devcluster import Cluster
from devcluster.control_plane import ETCD_SOCKET
from tests.support.cluster.caller import OWN, place
from tests.support.eventually import PATIENCE
from tests.support.releases.released import FIRST, RELEASES

JsonObject = dict[str, Any]
ROOT = Path(__file__).parents[3]
FOLDER = ROOT / "tests" / "compat" / "stored"
RECORDED = [each for each in RELEASES if each != FIRST]
"""The releases whose folders have the scenario of ``record.py``. The first one has its own."""


@functools.cache
def stored(name: str, release: str = FIRST) -> tuple[JsonObject, ...]:
    """The objects in a file, as ``kubectl get -o yaml`` has printed them."""
    text = (FOLDER / release / f"{name}.yaml").read_text()
    return tuple(yaml.load_all(text, yaml.CSafeLoader))


def key_of(item: JsonObject) -> str:
    """An object's kind, namespace and name: ``ApprovalRequest shop/scaled``."""
    metadata = item["metadata"]
    return f"{item['kind']} {metadata.get('namespace', '')}/{metadata['name']}"


def restore(cluster: Cluster, objects: Iterable[JsonObject]) -> None:
    """Write objects to etcd, with their UIDs, signatures and status, as an upgrade finds them.

    The API server would give them new UIDs, and reject the signatures of others.
    """
    pairs = ({"key": _encoded(_key(item)), "value": _encoded(json.dumps(item))} for item in objects)
    with _etcd(cluster) as etcd:
        for pair in pairs:  # The API server's caches expect a revision for each change.
            etcd.post("/v3/kv/put", json=pair).raise_for_status()


@contextmanager
def removing_new_objects(cluster: Cluster) -> Iterator[None]:
    """Afterward, delete from etcd what the block has added, without waiting for finalizers.

    A controller that still runs then would create some of it again.
    """
    everything = {"key": _encoded("/registry/"), "range_end": _encoded("/registry0")}
    with _etcd(cluster) as etcd:

        def keys() -> set[str]:
            answer = etcd.post("/v3/kv/range", json=everything | {"keys_only": True})
            return {pair["key"] for pair in answer.raise_for_status().json()["kvs"]}

        before = keys()
        try:
            yield
        finally:
            events = {
                "key": _encoded("/registry/events/"),
                "range_end": _encoded("/registry/events0"),
            }
            etcd.post("/v3/kv/deleterange", json=events).raise_for_status()  # They have no cache.
            for key in keys() - before:
                etcd.post("/v3/kv/deleterange", json={"key": key}).raise_for_status()


def _etcd(cluster: Cluster) -> httpx.Client:
    transport = httpx.HTTPTransport(uds=str(cluster.state / ETCD_SOCKET))
    return httpx.Client(transport=transport, base_url="http://etcd", timeout=PATIENCE)


def _key(item: JsonObject) -> str:
    """Where the API server keeps an object; those of a custom kind in a folder of their group."""
    group = "countersign.dev" if item["apiVersion"] == OWN else ""
    plural = place(item["kind"], "").rpartition("/")[2]
    metadata = item["metadata"]
    parts = (group, plural, metadata.get("namespace"), metadata["name"])
    return "/".join(("/registry", *filter(None, parts)))


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
