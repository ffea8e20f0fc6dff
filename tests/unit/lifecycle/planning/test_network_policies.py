"""The warning that a NetworkPolicy selects pods by a label that changes."""

import json

import pytest

from countersign.i18n.language import Language, Locale
from tests.support.for_each import for_each
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.objects.builders import workload

OLD, NEW, APP = (
    {"matchLabels": labels} for labels in ({"chart": "web-1"}, {"chart": "web-2"}, {"app": "web"})
)
WARNING = "The new labels of Deployment shop/web change which traffic NetworkPolicy shop/db allows."


def peers(*selectors):
    return [{"podSelector": selector} for selector in selectors]


@pytest.mark.slow
@for_each(
    ("spec", "is_warned"),
    [
        ({"podSelector": OLD}, True),
        ({"podSelector": {}, "ingress": [{"from": peers(NEW)}]}, True),
        ({"podSelector": {}, "egress": [{"to": peers(OLD)}]}, True),
        ({"podSelector": {}, "ingress": [{"from": peers(OLD, NEW)}]}, False),
        ({"podSelector": APP, "ingress": [{"from": [{"ipBlock": {"cidr": "::/0"}}]}]}, False),
    ],
)
async def test_only_a_policy_that_treats_the_new_labels_differently_is_named(spec, is_warned):
    patch = json.dumps({"spec": {"template": {"metadata": {"labels": {"chart": "web-2"}}}}})
    harness = ReconcilerHarness(action=f"kubectl patch deployment/web -p '{patch}'")
    template = {
        "metadata": {"labels": {"app": "web", "chart": "web-1"}},
        "spec": {"containers": [{"name": "web", "image": "web:1"}]},
    }
    harness.cluster.put(workload(template=template))
    kind = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy"}
    harness.cluster.put(kind | {"metadata": {"name": "db", "namespace": "shop"}, "spec": spec})
    await harness.reconcile()
    notices = harness.request.status.plan.notices or ()
    assert [n.text for n in notices if n.reason == "NetworkPolicy"] == [WARNING] * is_warned
    assert "labels" not in Language(Locale.ZH_TW).translate(WARNING)
