"""A store in ConfigMaps on a fake API server."""

from countersign.cluster.interface import ObjectPath
from countersign.stores.configmap.shards import ConfigMaps
from countersign.stores.configmap.store import ConfigMapStore
from tests.support.fakes.api_server import FakeApiServer


class Harness:
    def __init__(self, *, shards: int = 1, entries: int | None = 100) -> None:
        self.server = FakeApiServer()
        self.config_maps = ConfigMaps(self.server)
        self.entries = entries
        self.store = self.opened(shards)

    def opened(self, shards: int = 1) -> ConfigMapStore:
        """Another store of the same records, as after a restart."""
        return ConfigMapStore(
            self.config_maps, namespace="system", shards=shards, entries=self.entries
        )

    def data(self) -> dict[str, str]:
        """What is in the first shard."""
        path = ObjectPath("v1", "configmaps", "system", "countersign-knowledge-00")
        return self.server.objects[path]["data"]  # type: ignore[no-any-return]

    def calls(self) -> list[str]:
        """The calls since this was last called."""
        made, self.server.calls = self.server.calls, []
        return made
