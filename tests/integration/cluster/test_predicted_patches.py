"""What planning predicts for a strategic merge patch is what the API server makes of it."""

import json

from countersign.operations.objects.accumulation import merge_key, strategic_patched
from tests.support.cluster.caller import FORMS, Caller, place
from tests.support.cluster.team import Team
from tests.support.objects.strategic_patches import MAIN, POD, SIDE, STRATEGIC
from tests.support.objects.workloads import workload


def test_the_result_of_a_patch_is_predicted(cluster):
    team, admin = Team.new(cluster, None), Caller(cluster)
    body = workload("Deployment", replicas=0)
    body["spec"]["template"]["spec"] = {"containers": [MAIN, SIDE], **POD}
    live, path = team.create(body), place("Deployment", team.namespace, "web")

    def dry_run(patch, form):
        return admin.ask("PATCH", path, patch, FORMS[form], dryRun="All").accepted()["spec"]

    for name, (pod_patch, *_) in STRATEGIC.items():
        patch = {"spec": {"template": {"spec": pod_patch}}}
        predicted = [
            {"op": "add", "path": "/spec", "value": strategic_patched(live, patch)["spec"]}
        ]
        assert dry_run(predicted, "json") == dry_run(patch, "strategic"), name


def lists_of(definitions, name, path=()):
    """The path and the merge key of each list below a definition, except in the status."""
    for field, schema in definitions[name].get("properties", {}).items():
        own = (*path, field)
        if own == ("status",):
            continue
        if schema.get("type") == "array":
            merges = "merge" in schema.get("x-kubernetes-patch-strategy", "")
            yield own, schema.get("x-kubernetes-patch-merge-key", "") if merges else None
            if not merges:
                continue  # Its elements are replaced as a whole.
        if inner := (schema.get("items") or schema).get("$ref", "").rpartition("/")[2]:
            yield from lists_of(definitions, inner, own)


def test_the_merge_keys_are_those_of_the_api_server(cluster):
    definitions = json.loads(cluster.kubectl("get", "--raw=/openapi/v2").stdout)["definitions"]
    lists = [
        (kind["kind"], path, key)
        for name, definition in definitions.items()
        for kind in definition.get("x-kubernetes-group-version-kind", ())
        if name.startswith("io.k8s.api.") and not kind["kind"].endswith(("List", "ComponentStatus"))
        for path, key in lists_of(definitions, name)
    ]
    assert len(lists) > 300
    assert [entry for entry in lists if merge_key(*entry[:2]) != entry[2]] == []
