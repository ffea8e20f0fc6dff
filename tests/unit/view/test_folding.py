"""Whatever a release changes, folding hides only version labels, checksums and defaults."""

import asyncio
from copy import deepcopy

import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.cli.plugin.output.details import details
from countersign.operations.impact.dangerous_changes import dangers_of_step
from countersign.view.request import view_of
from tests.support.cases.objects import apply
from tests.support.harnesses.reconciler import ReconcilerHarness
from tests.support.harnesses.terminals import plain
from tests.support.objects.workloads import config_map, workload
from tests.support.properties import examples
from tests.support.virtual_time import START

pytestmark = pytest.mark.slow

VERSION = "app.kubernetes.io/version"
TEMPLATE = ("spec", "template")
POD = (*TEMPLATE, "spec")
MAIN = (*POD, "containers", 0)
PRIVILEGED = {"securityContext": {"privileged": True}}
EDITS = {
    "1.5.0": (MAIN, {"image": "example/web:1.5.0"}),
    "--unsafe": (MAIN, {"args": ["--unsafe"]}),
    "9191": (MAIN, {"ports": [{"name": "debug", "containerPort": 9191}]}),
    "/alive": (MAIN, {"livenessProbe": {"httpGet": {"path": "/alive", "port": 80}}}),
    "privileged": (MAIN, PRIVILEGED),
    "/etc/shadow": (POD, {"volumes": [{"name": "host", "hostPath": {"path": "/etc/shadow"}}]}),
    "miner:6": (POD, {"initContainers": [{"name": "init", "image": "miner:6"}]}),
    "payments": (("metadata", "labels"), {"team": "payments"}),
    "chart-owner": (("metadata", "labels"), {"helm.sh/chart-owner": "chart-owner"}),
    "new-sum": ((*TEMPLATE, "metadata", "annotations"), {"checksum/other": "new-sum"}),
    "rm -rf": ((*TEMPLATE, "metadata", "annotations"), {"checksum/script": "rm -rf /"}),
    "2.2.2": (POD, {"nodeSelector": {VERSION: "2.2.2"}}),
}
"""Changes of a Deployment, by a text that a reader must see. Some resemble version marks."""
SIDECAR_FIELDS = {
    "SYS_ADMIN": {"securityContext": {"capabilities": {"add": ["SYS_ADMIN"]}}},
    "Always": {"imagePullPolicy": "Always"},
    "UDP": {"ports": [{"name": "dns", "containerPort": 53, "protocol": "UDP"}]},
    "/tmp/last": {"terminationMessagePath": "/tmp/last"},
    "db-login": {"envFrom": [{"secretRef": {"name": "db-login"}}]},
    "777Mi": {"resources": {"limits": {"memory": "777Mi"}}},
}
"""Fields of a new container. Some have a default, but not this one."""


def release(version, checksum):
    web, settings = workload("Deployment"), config_map()
    for each in (web, settings):
        each["metadata"] |= {"namespace": "shop", "labels": {VERSION: version}}
    annotations = {"checksum/config": checksum, "checksum/script": "0", "a": "b"}
    web["spec"]["template"]["metadata"]["annotations"] = annotations
    return web, settings


def edited(edits, sidecar, version="v-new", checksum="sum-new"):
    web, settings = release(version, checksum)
    for path, fields in map(EDITS.get, edits):
        place = web
        for key in path:
            place = place[key]
        place |= deepcopy(fields)
    if sidecar:
        fields = {**SIDECAR_FIELDS[name] for name in sidecar}
        web["spec"]["template"]["spec"]["containers"] += [{"name": "b", "image": "b:1", **fields}]
    return web, settings


def planned(objects):
    async def plan():
        harness = ReconcilerHarness(action=None, operation=apply(*objects, forceConflicts=True))
        for live in release("v-old", "sum-old"):
            live["metadata"]["uid"] = f"uid-of-{live['metadata']['name']}"
            harness.cluster.put(live)
        await harness.reconcile()
        assert harness.request.status.plan, harness.message
        return harness.request

    return asyncio.run(plan())


@examples(60)
@given(st.sets(st.sampled_from([*EDITS]), min_size=1), st.sets(st.sampled_from([*SIDECAR_FIELDS])))
def test_every_other_change_is_shown_and_the_wide_view_has_all(edits, sidecar):
    request = planned(edited(sorted(edits), sorted(sidecar)))
    short, wide = (plain(details(request, START, wide=wide)) for wide in (False, True))
    assert [text for text in edits | sidecar if text not in short] == []
    assert [text for text in ("v-new", "sum-new") if text in short or text not in wide] == []
    assert [text for text in edits | sidecar if text not in wide] == []

    view = view_of(request)
    dangers = {
        str(danger.path) for step in request.status.plan.steps for danger in dangers_of_step(step)
    }
    assert dangers <= {row.field for step in view.steps for row in step.folded_rows if row.mark}
    first = view.net_change.objects[0].lines[0]
    assert first.is_dangerous or not dangers


def test_the_digest_covers_what_is_folded():
    variants = ({}, {"version": "other"}, {"checksum": "other"}, {})
    digests = [planned(edited(["1.5.0"], [], **each)).status.plan.digest for each in variants]
    assert (len(set(digests)), digests[0]) == (3, digests[3])


def test_a_new_checksum_alone_is_shown_as_a_restart():
    text = plain(details(planned(edited([], [])), START))
    assert "restart for a new version label or checksum" in text
