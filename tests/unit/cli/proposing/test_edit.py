"""A proposed `kubectl edit` becomes a patch with the user's changes, and nothing else."""

import json
import shlex
import shutil
import tempfile
from copy import deepcopy

import jsonpatch
import pytest
from hypothesis import given
from hypothesis import strategies as st

from countersign.cli.plugin.inputs import kubectl
from countersign.cli.plugin.inputs.action_source import ActionSource, outline_of
from countersign.cli.plugin.inputs.editor import patch_between
from countersign.cli.plugin.options import ClusterOptions
from countersign.client.errors import ClientError
from countersign.operations.objects.accumulation import merge_patched
from tests.support.objects.workloads import config_map, workload
from tests.support.properties import examples

EDIT = "kubectl edit cm settings"
TRICKY = [
    "no",
    "y",
    "0440",
    "1e3",
    "1:30",
    "~",
    "",
    " a",
    "a\n  b \n",
    "a\r\nb",
    "2026-01-01",
    "重啟",
]


@pytest.fixture
def edited(monkeypatch, tmp_path):
    data = {f"k{at}": value for at, value in enumerate(TRICKY)}
    live = config_map("settings", color="blue", password="hunter2", **data)
    monkeypatch.setattr(kubectl, "output_of", lambda *_, **__: json.dumps(live))
    monkeypatch.setattr(tempfile, "tempdir", str(tmp_path))

    def propose(text, script="s/blue/green/"):
        monkeypatch.setenv("KUBE_EDITOR", shlex.join(["sed", "-i.old", script]))
        return ActionSource().read(outline_of([text]), {}, None, ClusterOptions()).body["spec"]

    return propose


@pytest.mark.parametrize("script", ["s/blue/green/", "s/blue/green/;s/$/\r/"])
def test_the_patch_has_only_the_edited_value(edited, script):
    patch = edited(f"{EDIT}\n...\n  color: green\n...", script)["operation"]["patch"]
    assert patch == {"type": "merge", "patch": '{"data": {"color": "green"}}'}


@pytest.mark.parametrize(
    ("text", "script", "message"),
    [
        (EDIT, "s/none//", "no change"),
        (EDIT, "d", "no change"),
        (EDIT, "s/blue/[/", "Cannot read"),
        (EDIT, "s/settings/other/", "cannot change"),
        (EDIT, "not a script", "exited with status"),
        ("kubectl edit secrets/a", "p", "Secrets cannot"),
        ("kubectl edit cm a b", "p", "for each object"),
        (f"{EDIT} --as=root", "p", "another cluster or user"),
        (f"kubectl patch cm settings -p '{{data: {{a: b}}}}'\n{EDIT}", "p", "would not see that"),
    ],
)
def test_other_edits_propose_nothing(edited, text, script, message):
    with pytest.raises(ClientError, match=message):
        edited(text, script)


def test_the_editor_is_found_under_another_file_name_as_on_windows(edited, monkeypatch, tmp_path):
    program = tmp_path / "sed.cmd"
    program.write_text('#!/bin/sh\nexec sed -i.old s/blue/red/ "$3"\n')
    program.chmod(0o700)
    monkeypatch.setattr(shutil, "which", {"sed": str(program)}.get)
    assert edited(EDIT)["operation"]["patch"]["patch"] == '{"data": {"color": "red"}}'


def test_the_editor_shows_the_replicas_that_an_earlier_step_sets(edited, monkeypatch):
    monkeypatch.setattr(kubectl, "output_of", lambda *_, **__: json.dumps(workload("Deployment")))
    text = "kubectl scale deploy web --replicas=0; kubectl edit deploy web"
    step = edited(text, "s/replicas: 0/replicas: 1/")["steps"][1]
    assert step["operation"]["patch"]["patch"] == '{"spec": {"replicas": 1}}'
    for command in ("set env deploy/web A=1", "rollout undo deploy/web", "delete deploy web"):
        with pytest.raises(ClientError, match="would not see that"):
            edited(f"kubectl {command}; kubectl edit deploy web")


_VALUES = st.recursive(
    st.sampled_from(["a", "b", 1, True]),
    lambda own: (
        st.lists(own, max_size=4) | st.dictionaries(st.sampled_from(["name", "a/~", "0"]), own)
    ),
    max_leaves=8,
)


@examples(300)
@given(_VALUES, _VALUES)
def test_the_patch_turns_the_object_into_its_edited_copy(old, new):
    before, after = ({"metadata": {"name": "a"}, "spec": spec} for spec in (old, new))
    parameters = patch_between(before, deepcopy(after))
    apply = jsonpatch.apply_patch if parameters["type"] == "json" else merge_patched
    assert apply(before, json.loads(parameters["patch"])) == after


def test_an_edit_in_a_list_fails_if_its_element_has_moved():
    def with_ports(*ports):
        return {"metadata": {}, "ports": [{"name": name, "port": port} for name, port in ports]}

    patch = patch_between(with_ports(("a", 1)), with_ports(("a", 2)))["patch"]
    with pytest.raises(jsonpatch.JsonPatchTestFailed):
        jsonpatch.apply_patch(with_ports(("b", 1), ("a", 1)), patch)
