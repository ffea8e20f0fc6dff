"""Keeps the protection that the leader has last seen, for the next leader.

Teams lower protection above all while the operator is down, and that has to be reported too.
"""

from collections.abc import Mapping

from pydantic import TypeAdapter

from countersign.cluster.connection import Call, Connection
from countersign.cluster.interface import ObjectPath, PatchType
from countersign.cluster.objects import strings
from countersign.errors import AbsentError
from countersign.notifications.protection import ProtectionState

_NAME, _KEY = "countersign-seen-protection", "namespaces.json"
_STATES = TypeAdapter(list[ProtectionState])


class SeenProtection:
    """One ConfigMap in the operator's namespace. The states of namespaces are keyed by UID."""

    def __init__(self, connection: Connection, own_namespace: str) -> None:
        self._connection = connection
        self._path = ObjectPath("v1", "configmaps", own_namespace, _NAME)
        self._stored: dict[str, ProtectionState] = {}

    async def load(self) -> dict[str, ProtectionState]:
        """Raises ``ApiError``, and ``ValueError`` if the ConfigMap is damaged."""
        try:
            live = await self._connection.request(Call("GET", self._path.url))
        except AbsentError:
            return {}
        states = _STATES.validate_json(strings(live, "data").get(_KEY, "[]"))
        self._stored = {state.uid: state for state in states}
        return dict(self._stored)

    async def save(self, states: Mapping[str, ProtectionState]) -> None:
        """Write the states, if they have changed. Raises ``ApiError``."""
        if (wanted := dict(states)) == self._stored:
            return
        metadata = {"name": _NAME, "labels": {"app.kubernetes.io/name": "countersign"}}
        data = {_KEY: _STATES.dump_json(list(wanted.values())).decode()}
        body = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}
        query = (("fieldManager", "countersign"), ("force", "true"))
        call = Call("PATCH", self._path.url, body, PatchType.APPLY, query=query)
        await self._connection.request(call)
        self._stored = wanted
