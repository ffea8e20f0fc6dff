"""Admission keeps the commonest passwords out of requests, and rejects nothing else."""

import json

import pytest
import yaml

from countersign.parsing.request_secrets import secret_problem
from tests.support.cluster.caller import request_object
from tests.support.cluster.team import temporary_team
from tests.support.for_each import for_each

pytestmark = pytest.mark.oldest
VALUE = "made-up-value"
SET = "kubectl set env deployment/web"
WEB = {"kind": "Deployment", "name": "web"}
SECRET = {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"}}
SETTINGS = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": {"a": "b"}}
GATEWAY = {"apiVersion": "a.io/v1", "kind": "Gateway", "spec": {"refs": [{"kind": "Secret"}]}}


@pytest.fixture(scope="module")
def team(cluster, operator):
    with temporary_team(cluster, operator, "all") as team:
        yield team


def applying(manifest):
    return {"operation": {"type": "Apply", "apply": {"manifest": manifest}}}


def pod(**variable):
    return {"kind": "Pod", "spec": {"containers": [{"name": "a", "env": [variable]}]}}


def patching_secret(data):
    target = {"kind": "Secret", "name": "db"}
    patch = {"patch": json.dumps({"data": data})}
    return {"operation": {"type": "Patch", "target": target, "patch": patch}}


def create(team, spec, metadata=None):
    body = request_object("it", metadata, **spec)
    return team.by("agent").create(body, team.namespace, dryRun="All")


@for_each(
    "spec",
    [
        {"action": f"kubectl create secret generic db --from-literal=url={VALUE}"},
        {"action": f"""kubectl patch secret db -p '{{"stringData": {{"url": "{VALUE}"}}}}'"""},
        {"action": f"{SET} DB_PASSWORD={VALUE}"},
        {"action": f"{SET} URL=postgres://web:{VALUE}@db/shop"},
        {"action": f"{SET} A=sk_{'live'}_{'a1' * 12}"},
        {"action": f"{SET} A=1", "description": f"Use token={VALUE} from now on."},
        {"steps": [{"action": f"{SET} A=1"}, {"action": f"{SET} API_KEY='{VALUE}'"}]},
        {"operation": {"type": "SetEnv", "target": WEB, "setEnv": {"set": {"TOKEN": VALUE}}}},
        patching_secret({"url": VALUE}),
        *(
            applying(write(manifest))
            for write in (yaml.safe_dump, json.dumps, lambda m: json.dumps(m, sort_keys=True))
            for manifest in (SECRET | {"data": {"url": VALUE}}, pod(name="PASSWORD", value=VALUE))
        ),
        applying(yaml.safe_dump_all([SETTINGS, SECRET | {"stringData": {"url": VALUE}}])),
        applying(yaml.safe_dump(SETTINGS | {"data": {"a": f"-----BEGIN PRIVATE KEY-----\n{'Ab' * 30}"}}, default_style="|")),
    ],
)  # fmt: skip
def test_a_request_with_a_password_is_not_stored(team, spec):
    answer = create(team, spec)
    answer.refused("anyone who can read requests would see", 422)
    assert VALUE not in answer.message
    assert secret_problem(spec)


@for_each(
    "spec",
    [
        {"action": f"{SET} MODE=a USE_TOKEN=required MAX_TOKEN=1000000 PASSWORD_FILE=/etc/db"},
        {"action": f"{SET} DB_PASSWORD=$(FROM_SECRET) TOKEN=vault:secret/db URL=http://db:8080/a@b"},
        {"action": f"{SET} DB_PASSWORD={VALUE}", "notPasswords": ["DB_PASSWORD"]},
        {"action": """kubectl patch secret db -p '{"data": {"url": null}}'"""},
        patching_secret({"url": None}),
        applying(yaml.safe_dump_all([SECRET, SETTINGS, GATEWAY | {"data": {"a": "b"}}])),
        applying(json.dumps(GATEWAY | {"data": {"a": "b"}})),
        applying(yaml.safe_dump(pod(name="PASSWORD", valueFrom={"secretKeyRef": {"key": "a"}}))),
        {"steps": [applying(f"# Secret\n{'a: password b\n' * 4600}")] * 10},  # The most costly one.
    ],
)  # fmt: skip
def test_what_the_detector_accepts_is_admitted(team, spec):
    assert secret_problem(spec) is None
    create(team, spec).accepted()


def test_a_backup_is_restored_whatever_it_contains(team):
    copy = {"annotations": {"countersign.dev/original": "an-earlier-uid"}}
    create(team, {"action": f"{SET} DB_PASSWORD={VALUE}"}, copy).accepted()
