"""A change to a ConfigMap, the copies that keep its old values, and its undo."""

from tests.support.cluster.plugin import People

OLD = "old-value-of-the-pool"
CONFIGURE = """kubectl patch configmap/settings -p '{"data": {"pool": "9"}}'"""


def undo(team):
    return People(team).run("agent", "undo", "fix", "--name=undo")


def copies(team):
    return [c for c in team.every("ConfigMap") if c["metadata"]["name"].startswith("countersign-")]
