"""The plugin reads each file once, as kubectl does, and rejects one that is too large early."""

import json

import pytest
import yaml

from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.policy_test.policy_files import policies_of
from countersign.client.proposing import release_files
from countersign.client.proposing.manifests import ManifestFile, combined
from countersign.client.proposing.release_files import namespace_warning, release_of
from countersign.operations.bases.manifest import read_manifest
from countersign.parsing.request_secrets import secret_problem
from tests.support.for_each import for_each

OURS = "apiVersion: countersign.dev/v1alpha1\nmetadata: {name: it}\n"


def config_map(name: str, data: str) -> str:
    return f"---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: {name}}}\ndata: {data}\n"


def proposed(*texts: str):
    files = [ManifestFile(f"{number}.yaml", text) for number, text in enumerate(texts)]
    assert actions.has_objects(files)
    release = release_of(files, ())
    body = actions.from_files(release.files)
    assert namespace_warning(release.files, "shop") is None
    assert secret_problem(body["spec"]) is None
    return read_manifest(body["spec"]["operation"]["apply"]["manifest"])


def test_a_merge_key_in_a_request_replaces_the_key_above_it() -> None:
    spec = "{requiredSignatures: 1, <<: {requiredSignatures: 2}, dryRun: yes, description: 22:00}"
    body = actions.from_file(f"{OURS}kind: ApprovalRequest\nspec: {spec}")
    assert body["spec"] == {"requiredSignatures": 2, "dryRun": True, "description": "22:00"}


def test_a_merge_key_in_a_policy_replaces_the_key_above_it() -> None:
    window = "{name: night, weekly: {days: [Friday], from: 22:00, to: 24:00}}"
    require = f"{{signatures: 1, <<: {{signatures: 3}}, freezeWindows: [{window}]}}"
    [policy] = policies_of(f"{OURS}kind: ApprovalPolicy\nspec: {{require: {require}}}")
    assert policy.require.signatures == 3


def test_a_tab_can_follow_a_value() -> None:
    [read] = proposed(config_map("web", "\n  A: one\t\n  B: two\t# or three"))
    assert read["data"] == {"A": "one", "B": "two"}


@for_each("data", ["{A: no}", "{A: 12:30}", "{9000: a}", "{A: !!str 1}"])
def test_an_object_cannot_have_what_parsers_read_differently(data: str) -> None:
    with pytest.raises(ClientError, match=r"Cannot read 0\.yaml: line 5"):
        proposed(config_map("web", data))


def test_a_file_and_the_manifest_of_its_request_are_each_parsed_once(monkeypatch) -> None:
    parsed, parse = [], yaml.parse
    monkeypatch.setattr(
        yaml, "parse", lambda text, **more: parse(parsed.append(text) or text, **more)
    )
    texts = [config_map(f"once-{number}", "{A: b}") for number in range(3)]
    assert len(proposed(*texts)) == 3
    assert parsed == [*texts, "\n---\n".join(texts)]


def test_a_caller_can_change_the_objects_that_it_gets() -> None:
    file = ManifestFile("it", config_map("web", "{A: b}"))
    for read in (file.objects, lambda: read_manifest(file.text)):
        read()[0]["data"].clear()
        assert read()[0]["data"] == {"A": "b"}


@pytest.mark.slow
@for_each(
    ("count", "data", "limit"),
    [
        (300, {"A": "b"}, "There are 300 objects, and a request can have at most 32"),
        (30, {"A": "b" * 30_000}, "holds 65536 characters"),
        (30, {f"K{number}": "b" for number in range(2000)}, "more than 50000 values"),
    ],
)
def test_a_large_chart_is_rejected_before_the_slow_search_for_passwords(
    count, data, limit, monkeypatch
) -> None:
    monkeypatch.setattr(release_files, "secret_problem", None)
    chart = "".join(config_map(f"c{number}", json.dumps(data)) for number in range(count))
    with pytest.raises(ClientError, match=f"{limit}.* several requests"):
        proposed(chart)


def test_short_objects_with_too_many_values_are_rejected_with_that_limit() -> None:
    file = ManifestFile("it", config_map("web", json.dumps([0] * 10_000)))
    with pytest.raises(ClientError, match=r"holds 10000 values.* several requests"):
        combined([file])
