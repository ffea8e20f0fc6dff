"""Apply with ``clientSide``. End-to-end tests compare its result with that of kubectl."""

from __future__ import annotations

import json

import yaml

from countersign.cluster.interface import JsonObject
from countersign.operations.apply import ApplyParameters
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.operations.objects.secrets import passwords_in
from countersign.operations.objects.three_way_merge import apply_patch
from tests.support.for_each import for_each


def applied(previous: JsonObject, spec: JsonObject, fields: JsonObject) -> JsonObject:
    annotations = {LAST_APPLIED: json.dumps({"spec": previous})}
    managed = [{"manager": "kubectl", "fieldsV1": {"f:spec": fields}}]
    return {"metadata": {"annotations": annotations, "managedFields": managed}, "spec": spec}


def test_the_new_field_is_not_written_unless_it_is_set() -> None:
    stored = {"manifest": "{}", "forceConflicts": False}
    assert ApplyParameters.model_validate(stored).to_json() == {"manifest": "{}"}


def test_ports_with_the_same_number_are_distinguished_by_their_protocol() -> None:
    tcp, udp = ({"port": 53, "protocol": each, "nodePort": 30053} for each in ("TCP", "UDP"))
    keys: JsonObject = {'k:{"port":53,"protocol":"TCP"}': {}}
    live = applied({"ports": [{"port": 53}, udp]}, {"ports": [udp, tcp]}, {"f:ports": keys})
    patch = apply_patch({"metadata": {}, "spec": {"ports": [{"port": 53}]}}, live)
    assert patch["spec"] == {"ports": [tcp]}


def test_a_set_keeps_the_values_of_others_and_an_atomic_list_does_not() -> None:
    previous, now, wanted = ({"set": each, "atomic": each} for each in ([1], [1, 2], [3]))
    live = applied(previous, now, {"f:set": {"v:1": {}, "v:2": {}}, "f:atomic": {}})
    patch = apply_patch({"metadata": {}, "spec": wanted}, live)
    assert patch["spec"] == {"set": [3, 2], "atomic": [3]}


@for_each("annotation", ["", "[1]", '{"metadata": {"uid": 1}, "status": 1}', "[" * 5000])
def test_an_odd_annotation_removes_nothing(annotation: str) -> None:
    live = {"metadata": {"annotations": {LAST_APPLIED: annotation}}, "data": {"a": "b"}}
    assert apply_patch({"metadata": {}}, live) == {"metadata": {"annotations": {}}}


HASH = "ab" * 32


@for_each(
    ("text", "field"),
    [
        ("nginx.ingress.kubernetes.io/auth-secret: staff-logins", None),
        ("nginx.ingress.kubernetes.io/auth-tls-secret: 'shop/ca'", None),
        ("vault.hashicorp.com/tls-secret: vault-tls", None),
        (f"checksum/secret: {HASH}", None),
        ("passwordSecret:\n  secretName: kafka-user\n  password: my-key", None),
        ("passwordSecret: {password: my-key, secretName: kafka-user}", None),
        ("example.com/client-secret: hunter22", "example.com/client-secret"),
        ("example.com/auth-secret: Hunter+22", "example.com/auth-secret"),
        ("checksum/secret: hunter22", "checksum/secret"),
        ("auth-secret: hunter22", "auth-secret"),
        ("passwordSecret: {secretName: a, password: key}\npassword: hunter22", "password"),
        ("url: postgres://web:hunter22@db", "url"),
        ("args: [mysql, -phunter22]", "a value"),
        ("args: [backup, --db-password, hunter22]", "--db-password"),
        ("nginx.ingress.kubernetes.io/canary-by-cookie: beta", None),
        ("cookie: session=hunter22", "cookie"),
        ("SESSION_COOKIE: f00d4ca7", "SESSION_COOKIE"),
        ("RABBITMQ_ERLANG_COOKIE: secretcookie", "RABBITMQ_ERLANG_COOKIE"),
        ("TLS_SECRET: web-tls", None),
        ("TLS_SECRET: Hunter+22", "TLS_SECRET"),
        ("TLS_SECRET: Xk9fQ2mZp7Lw4Rt8", "TLS_SECRET"),
        ("EXISTING_SECRET: postgres-auth", None),
        ("JWT_SECRET: changeme", "JWT_SECRET"),
        ("MAX_TOKEN: '128000'", None),
        ("API_TOKEN: '48291047'", "API_TOKEN"),
        ("PASSWORD: '12345678'", "PASSWORD"),
        ("DB_PASSWORD: hunter2", "DB_PASSWORD"),
    ],
)
def test_the_name_of_a_secret_is_not_a_password(text: str, field: str | None) -> None:
    for written in (text, json.dumps(yaml.safe_load(text))):
        assert next((p.name for p in passwords_in({"manifest": written})), None) == field


@for_each(
    ("manager", "patched"), [("kube-controller-manager", {}), ("kubectl", {"replicas": None})]
)
def test_replicas_that_leave_the_manifest_stay_with_an_autoscaler(manager, patched):
    live = applied({"replicas": 2}, {"replicas": 4}, {"f:replicas": {}})
    live["metadata"]["managedFields"][0] |= {"manager": manager, "subresource": "scale"}
    assert apply_patch({"metadata": {}, "spec": {}}, live)["spec"] == patched
