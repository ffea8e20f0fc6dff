"""Stores requests directly in a temporary cluster's etcd, which is far faster than admission."""

import base64
from collections.abc import Mapping
from itertools import batched

import httpx

from countersign.cluster.interface import JsonObject
from devcluster import Cluster
from devcluster.control_plane import ETCD_SOCKET

_PREFIX = "/registry/countersign.dev/approvalrequests"
_PER_TRANSACTION = 25
"""A transaction can have 1.5 MB."""


class Etcd:
    """The requests of one namespace, through etcd's JSON gateway."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        transport = httpx.HTTPTransport(uds=str(cluster.state / ETCD_SOCKET))
        self._client = httpx.Client(transport=transport, base_url="http://localhost", timeout=120)
        self._prefix = f"{_PREFIX}/{namespace}/"

    def requests(self) -> dict[str, bytes]:
        """Each request as it is stored, by its name."""
        span = {"key": _encoded(self._prefix), "range_end": _encoded(f"{self._prefix[:-1]}0")}
        stored = self._post("range", span).get("kvs", ())
        pairs = (map(base64.b64decode, (each["key"], each["value"])) for each in stored)
        return {key.decode().removeprefix(self._prefix): value for key, value in pairs}

    def put(self, requests: Mapping[str, str]) -> None:
        puts = (
            {"requestPut": {"key": _encoded(self._prefix + name), "value": _encoded(text)}}
            for name, text in requests.items()
        )
        for batch in batched(puts, _PER_TRANSACTION, strict=False):
            self._post("txn", {"success": batch})

    def _post(self, method: str, body: JsonObject) -> JsonObject:
        answer: JsonObject = (
            self._client.post(f"/v3/kv/{method}", json=body).raise_for_status().json()
        )
        return answer


def _encoded(text: str) -> str:
    return base64.b64encode(text.encode()).decode()
