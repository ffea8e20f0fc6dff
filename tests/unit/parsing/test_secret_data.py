"""The data of a Secret is found in any proposal, valid or not, and is never sent."""

import json
from typing import Any

import pytest

from countersign.client import ClientError, propose
from countersign.operations.objects.differences import LAST_APPLIED
from countersign.parsing import Rejection, RejectionClass, parse
from countersign.parsing.secret_data import NO_SECRETS
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.builders import item

VALUE = "sk_live_1"
SECRET = "apiVersion: v1\nkind: Secret\nmetadata: {name: stripe}\n"
DATA = f"stringData: {{stripe: {VALUE}}}\n"
CONFIG = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata: {color: blue}\n"
OBJECT = {"kind": "Secret", "stringData": {"stripe": VALUE}}
TARGET = {"kind": "Secret", "name": "stripe"}
MERGE = json.dumps({"stringData": {"stripe": VALUE}})
STEPS = json.dumps([{"op": "add", "path": "/data/stripe", "value": VALUE}])


def apply(manifest: Any) -> dict[str, Any]:
    return {"operation": {"type": "Apply", "apply": {"manifest": manifest}}}


def patch(text: str, **targets: Any) -> dict[str, Any]:
    where = targets or {"target": TARGET}
    return {"operation": {"type": "Patch", **where, "patch": {"patch": text}}}


WITH_DATA = {
    "a manifest": apply(SECRET + DATA),
    "a manifest from Windows": apply("\ufeff" + (SECRET + DATA).replace("\n", "\r\n")),
    "after an invalid object": apply(f"kind: Pod\n---\n{SECRET}{DATA}"),
    "in a List": apply(json.dumps({"kind": "List", "items": [OBJECT]})),
    "in a SecretList": apply(json.dumps({"kind": "SecretList", "items": [{"data": {"a": VALUE}}]})),
    "in an array": apply(json.dumps([OBJECT])),
    "an object instead of a text": apply(OBJECT),
    "with an anchor": apply(f"{SECRET}stringData: &a\n  stripe: {VALUE}\n"),
    "with a syntax error": apply(SECRET + DATA + "]"),
    "the copy that kubectl keeps": apply(
        json.dumps(
            {"kind": "Secret", "metadata": {"annotations": {LAST_APPLIED: json.dumps(OBJECT)}}}
        )
    ),
    "a merge patch": patch(MERGE),
    "a JSON patch": patch(STEPS),
    "a patch with a syntax error": patch(MERGE[:-1]),
    "one of two targets": patch(MERGE, targets=[{"kind": "ConfigMap", "name": "web"}, TARGET]),
    "the kind as kubectl takes it": patch(MERGE, target=TARGET | {"kind": "secrets"}),
    "an annotation": {
        "operation": {
            "type": "Annotate",
            "target": TARGET,
            "annotate": {"set": {LAST_APPLIED: json.dumps(OBJECT)}},
        }
    },
    "kubectl patch": {"action": f"kubectl patch secret stripe -p '{MERGE}'"},
    "with the wrong type": {"action": f"kubectl patch secret/stripe -p '{STEPS}'"},
    "for another cluster": {"action": f"kubectl --context a patch secrets stripe -p '{MERGE}'"},
    "kubectl create": {"action": f"kubectl create secret generic a --from-literal=a={VALUE}"},
    "a here document": {"action": f"kubectl apply -f - <<EOF\n{SECRET}{DATA}EOF"},
}
WITHOUT_DATA = {
    "an empty Secret": apply(SECRET + "data: {}\n"),
    "next to a ConfigMap": apply(f"{SECRET}---\n{CONFIG}"),
    "next to an invalid ConfigMap": apply(f"{SECRET}---\n{CONFIG}]"),
    "another kind": apply(SECRET.replace("Secret", "SealedSecret") + DATA),
    "labels": patch("metadata: {labels: {data: eu}}"),
    "removing a key": patch('{"data": {"stripe": null}}'),
    "removing a key in a step": patch('[{"op": "remove", "path": "/data/stripe"}]'),
    "removing a key, with a typo": {"action": "kubectl patch secret a -q 'data: {a: null}'"},
    "a patch of a ConfigMap": patch(MERGE, target={"kind": "ConfigMap", "name": "secret"}),
    "a Secret from a file": {"action": "kubectl create secret generic a --from-file=a.txt"},
    "a very long path": patch(
        json.dumps(
            [{"path": f"/metadata/annotations/{LAST_APPLIED.replace('/', '~1')}{'/a' * 2000}"}]
        )
    ),
}


@for_each("what", WITH_DATA)
async def test_a_proposal_with_the_data_of_a_secret_is_not_sent(what: str) -> None:
    server = Server(item())
    with pytest.raises(ClientError) as caught:
        await propose(server.client, {"metadata": {}, "spec": WITH_DATA[what]})
    assert str(caught.value) == f"Nothing was sent: {NO_SECRETS}"
    assert server.calls == []


@for_each("what", WITHOUT_DATA)
async def test_a_proposal_without_values_of_a_secret_is_sent(what: str) -> None:
    server = Server(item())
    await propose(server.client, {"metadata": {}, "spec": WITHOUT_DATA[what]})
    assert [call.method for call in server.calls] == ["POST"]


@for_each(
    "text",
    [
        f"kubectl create secret generic stripe --from-literal=stripe={VALUE}",
        "kubectl -n shop create secret tls web --cert=tls.crt --key=tls.key",
        "oc create -n shop secret generic stripe --from-file=key.txt",
        "kubectl create secret generic a --from-file=a --dry-run=client -o yaml | kubectl apply -f -",
        f"kubectl apply -f - <<EOF\n{SECRET}{DATA}EOF",
    ],
)
def test_the_error_for_creating_a_secret_does_not_advise_apply(text: str) -> None:
    assert parse(text) == Rejection(RejectionClass.UNSUPPORTED, NO_SECRETS)


def test_the_error_for_creating_another_object_advises_apply() -> None:
    outcome = parse("kubectl create configmap secret --from-literal=color=blue")
    assert isinstance(outcome, Rejection)
    assert "type: Apply" in outcome.message
