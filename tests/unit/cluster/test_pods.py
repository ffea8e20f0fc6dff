"""The value to which each pod is reduced."""

import gc
import json
import tracemalloc

import pytest

from countersign.cluster.pods import Pod
from tests.support.for_each import for_each


def replica(number):
    token = f"kube-api-access-{number:05}".translate(str.maketrans("013", "bcd"))
    variables = [{"name": f"SETTING_{index}", "value": f"value-{index}"} for index in range(100)]
    container = {"name": "app", "env": variables, "volumeMounts": [{"name": token}]}
    spec = {"nodeName": f"node-{number}", "containers": [container], "volumes": [{"name": token}]}
    fields = {f"f:{index}": {"f:name": {}, "f:value": {}} for index in range(100)}
    metadata = {"name": f"web-{number}", "managedFields": [{"fieldsV1": fields}]}
    return json.dumps({"metadata": metadata, "spec": spec, "status": {"phase": "Running"}})


@pytest.mark.slow
def test_a_reduced_replica_takes_little_memory():
    texts = [replica(number) for number in range(100)]
    tracemalloc.start()
    try:
        pods = [Pod.of(json.loads(text)) for text in texts]
        gc.collect()
        held = tracemalloc.take_snapshot().filter_traces(
            [tracemalloc.Filter(True, pattern) for pattern in ("*/json/*", "*/countersign/*")]
        )
    finally:
        tracemalloc.stop()
    assert sum(trace.size for trace in held.traces) / len(pods) < len(texts[0]) / 5


def test_replicas_share_their_spec_and_keep_their_nodes():
    first, second = (Pod.of(json.loads(replica(number))) for number in (1, 2))
    assert first.spec is second.spec
    assert second.as_template()["spec"]["nodeName"] == "node-2"


def test_a_message_that_a_program_has_written_is_not_kept():
    state = {"terminated": {"exitCode": 1, "reason": "Error", "message": "password=hunter2"}}
    assert "hunter2" not in repr(Pod.of({"status": {"containerStatuses": [{"state": state}]}}))


@for_each(
    "template",
    [
        {"metadata": {"creationTimestamp": "soon", "finalizers": 5}},
        {"metadata": {"ownerReferences": [{"controller": True}]}},
        {"spec": {"readinessGates": [{"conditionType": []}], "containers": "app"}},
        {"spec": {"containers": [{"startupProbe": {"initialDelaySeconds": -(10**30)}}]}},
        {"status": {"conditions": [{"type": {}}]}},
    ],
)
def test_the_template_of_a_custom_kind_can_have_any_content(template):
    assert not Pod.of(template).is_ready
