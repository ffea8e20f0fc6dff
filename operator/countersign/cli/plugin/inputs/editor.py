"""Opens the user's editor for a proposed ``kubectl edit``, and turns the edit into a patch.

The patch contains only what was edited, so it keeps what other writers have changed meanwhile, and
shows no other value to the users who can read the request.
"""

import json
import os
import shlex
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from copy import deepcopy
from difflib import SequenceMatcher
from pathlib import Path
from typing import Any

import yaml

from countersign.cli.plugin.inputs import kubectl
from countersign.cli.plugin.inputs.earlier_steps import NamedObjects
from countersign.cli.plugin.inputs.manifest_files import read_files
from countersign.client import actions
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import remove_live_metadata
from countersign.client.steps import ProposedStep
from countersign.cluster.interface import JsonObject
from countersign.cluster.objects import part
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.target import Target
from countersign.parsing.arguments import Arguments, reject_other_flags
from countersign.parsing.kinds import render_kind
from countersign.parsing.secret_data import NO_SECRETS
from countersign.parsing.targets import parse_targets
from countersign.text.files import MANIFEST_LIMIT
lazy from countersign.cli.plugin.options import ClusterOptions

_HEADER = "# Your changes are proposed as a patch. Nothing changes until that is approved.\n"
_LIMIT = f"The values that you change count in full, and can have {MANIFEST_LIMIT} characters."


def edit(
    arguments: Arguments, where: ClusterOptions, earlier: Sequence[ProposedStep], drafts: list[Path]
) -> ProposedStep:
    """Return the step for ``kubectl edit``. Raises ``ClientError`` and ``ParseError``.

    The edited file is added to ``drafts``, so that it can be kept if the proposal fails.
    """
    reject_other_flags(arguments, {"namespace"})
    target, *others = parse_targets([OPERATIONS["Patch"]], arguments.positionals, arguments)
    if others:
        raise ClientError("Write one kubectl edit for each object.")
    named = NamedObjects(arguments.positionals, target.namespace or where.namespace)
    replicas, before = named.replicas_after(earlier), editable(_live(target, where))
    if replicas is not None and "replicas" in before.get("spec", ()):
        before["spec"]["replicas"] = replicas
    patch = patch_between(before, _edited(before, drafts))
    if len(patch["patch"]) > MANIFEST_LIMIT:
        raise ClientError(f"The edit is too large. {_LIMIT} Change fewer or shorter values.")
    reference = {key: before[key] for key in ("apiVersion", "kind")} | {"name": target.name}
    if target.namespace and "namespace" in before["metadata"]:
        reference["namespace"] = target.namespace
    return ProposedStep.of(
        actions.from_json({"type": "Patch", "target": reference, "patch": patch})
    )


def _edited(before: JsonObject, drafts: list[Path]) -> Any:
    """Let the user edit an object, and return the result."""
    editor = _editor()
    descriptor, name = tempfile.mkstemp(prefix="countersign-edit-", suffix=".yaml")
    with os.fdopen(descriptor, "w", encoding="utf-8") as file:
        text = yaml.dump(before, Dumper=_Dumper, allow_unicode=True, width=10_000)
        is_large = len(json.dumps(before, ensure_ascii=False)) > MANIFEST_LIMIT
        file.write(_HEADER + (f"# {_LIMIT}\n" if is_large else "") + text)
    drafts.append(Path(name))
    _run(editor, name)
    edited = [*file.objects() for file in read_files([name], recursive=False)]
    if edited in ([], [before]):
        drafts.pop().unlink()
        raise ClientError("Nothing was proposed, because you made no change in the editor.")
    if len(edited) > 1:
        raise ClientError("The edited file has several objects. Keep only the one that it had.")
    return edited[0]


def _live(target: Target, where: ClusterOptions) -> JsonObject:
    """Read the object with the user's own permissions."""
    if target.kind == "Secret":
        raise ClientError(NO_SECRETS)
    flags = [*where.connection_flags(), ("namespace", target.namespace or where.namespace)]
    words = [
        "get",
        render_kind(target.kind, target.api_version),
        target.name or "",
        "--output=json",
    ]
    words += (f"--{flag}={value}" for flag, value in flags if value)
    try:
        live: JsonObject = json.loads(kubectl.output_of(words, f"read {target.described}"))
    except ValueError as error:
        raise ClientError("kubectl did not print the object. Check your kubectl.") from error
    if live["kind"] == "Secret":
        raise ClientError(NO_SECRETS)
    return live


def _editor() -> list[str]:
    """Return the command of the editor that kubectl would open. No shell reads it."""
    is_windows = sys.platform == "win32"
    chosen = (os.environ.get("KUBE_EDITOR") or os.environ.get("EDITOR") or "").strip()
    if not chosen and not sys.stdin.isatty():
        raise ClientError(
            "kubectl edit needs a terminal, or an editor in KUBE_EDITOR. Otherwise write the "
            "change as kubectl patch KIND/NAME -p 'PATCH'."
        )
    try:
        words = shlex.split(chosen.replace("\\", "/") if is_windows else chosen)
    except ValueError as error:
        raise ClientError("KUBE_EDITOR or EDITOR has an unclosed quote. Close it.") from error
    return words or ["notepad" if is_windows else "vi"]


def _run(editor: Sequence[str], name: str) -> None:
    program = shutil.which(editor[0]) or editor[0]  # Windows itself adds only .exe, not .cmd.
    try:
        status = subprocess.run([program, *editor[1:], name], check=False).returncode
    except OSError as error:
        message = f"Cannot start the editor {editor[0]}: {error.strerror}. Set KUBE_EDITOR."
        raise ClientError(message) from error
    if status:
        raise ClientError(f"Nothing was proposed, because the editor exited with status {status}.")


class _Dumper(yaml.SafeDumper):
    """Writes texts with several lines as blocks, and quotes what a parser could misread."""

    def represent_data(self, data: Any) -> yaml.Node:
        if not isinstance(data, str):
            return super().represent_data(data)
        is_word = len(data) > 1 and (data[0].isalpha() or data[0] == "/")
        style = "|" if "\n" in data else None if is_word else '"'
        return self.represent_scalar("tag:yaml.org,2002:str", data, style)


def editable(live: JsonObject) -> JsonObject:
    """Return a copy of an object without the fields that a patch must not change."""
    copy = deepcopy({key: value for key, value in live.items() if key != "status"})
    remove_live_metadata(copy)
    return copy


def patch_between(before: JsonObject, after: Any) -> JsonObject:
    """Return the parameters of the operation Patch. Raises ``ClientError``.

    A merge patch would replace whole lists, so an edit in a list becomes a JSON patch.
    """
    if not isinstance(after, dict) or _identity(before) != _identity(after):
        raise ClientError("An edit cannot change apiVersion, kind, name or namespace. Restore it.")
    if "annotations" in before["metadata"]:  # It has those that the editor did not show.
        after["metadata"]["annotations"] = after["metadata"].get("annotations") or {}
    steps = list(_steps("", before, after))
    if any(key.isdecimal() for step in steps for key in step["path"].split("/")):
        return {"type": "json", "patch": _text(steps)}
    return {"type": "merge", "patch": _text(_merge_patch(before, after))}


def _identity(manifest: JsonObject) -> list[Any]:
    names = (part(manifest, "metadata").get(key) for key in ("name", "namespace"))
    return [manifest.get("apiVersion"), manifest.get("kind"), *names]


def _merge_patch(before: Any, after: Any) -> Any:
    if not (isinstance(before, dict) and isinstance(after, dict)):
        return after
    changed = (key for key in before | after if _text(before.get(key)) != _text(after.get(key)))
    return {key: _merge_patch(before.get(key), after.get(key)) for key in changed}


def _steps(path: str, before: Any, after: Any) -> Iterator[JsonObject]:
    if isinstance(before, dict) and isinstance(after, dict):
        for key in before | after:
            own = f"{path}/{key.replace('~', '~0').replace('/', '~1')}"
            if key not in after:
                yield {"op": "remove", "path": own}
            elif key not in before:
                yield {"op": "add", "path": own, "value": after[key]}
            else:
                yield from _steps(own, before[key], after[key])
    elif isinstance(before, list) and isinstance(after, list):
        yield from _list_steps(path, before, after)
    elif _text(before) != _text(after):
        yield {"op": "replace", "path": path, "value": after}


def _list_steps(path: str, before: list[Any], after: list[Any]) -> Iterator[JsonObject]:
    """Edit a list from its end. A test makes sure that each index still has the same element."""
    old, new = ([_text(_test("", element)) for element in own] for own in (before, after))
    blocks = SequenceMatcher(None, old, new).get_opcodes()
    for tag, start, end, new_start, new_end in reversed(blocks):
        for index in reversed(range(start, end)):
            own = f"{path}/{index}"
            steps = [{"op": "remove", "path": own}]
            if tag == "equal":
                steps = list(_steps(own, before[index], after[new_start + index - start]))
            yield from [_test(own, before[index]), *steps] if steps else ()
        for index, element in enumerate(after[new_start:new_end] if tag != "equal" else (), start):
            yield {"op": "add", "path": f"{path}/{index}", "value": element}


def _test(path: str, element: Any) -> JsonObject:
    if isinstance(element, dict) and "name" in element:
        return {"op": "test", "path": f"{path}/name", "value": element["name"]}
    return {"op": "test", "path": path, "value": element}


def _text(value: Any) -> str:
    return json.dumps(value, ensure_ascii=False, sort_keys=True)
