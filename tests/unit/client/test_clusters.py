"""One cluster can have two addresses, such as its own and that of a gateway."""

import pytest

from countersign.cli.plugin.commands.listing.all_clusters import _InCluster, _merged
from countersign.client.clusters import Cluster, choose
from countersign.client.errors import ClientError
from tests.support.objects.builders import item

CONTEXTS = {name: Cluster("prod", f"https://{name}", "one-uid") for name in ("direct", "gateway")}


def test_its_name_selects_neither_address():
    with pytest.raises(ClientError, match="prod is at two addresses") as caught:
        choose("prod", CONTEXTS)
    assert "--context" in str(caught.value)


def test_its_requests_are_listed_once():
    found = {name: _InCluster(each, [(None, item())], []) for name, each in CONTEXTS.items()}
    assert [each["context"] for each in _merged(found, by_urgency=False)] == ["direct"]
