"""Builds a kustomization with ``kubectl kustomize``, from local files only.

Kustomize downloads any file that is named by a URL and clones remote bases, and has no option to
turn that off. So the kustomization and all that it includes are checked first, and Git is run
without any protocol. This prevents surprises; approvers see the resulting objects in any case.
"""

import os
import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from countersign.cli.plugin.inputs import kubectl
from countersign.client.errors import ClientError
from countersign.client.proposing.manifests import ManifestFile
from countersign.errors import ConfigError
from countersign.text.documents import DocumentError, read_file
from countersign.text.files import read_text

NAMES = ("kustomization.yaml", "kustomization.yml", "Kustomization")
_BASES = ("bases", "components", "resources")
_PLUGINS = ("generators", "transformers", "validators")
"""Fields that name or contain the configuration of a plugin, which can name more files."""
_FILES = (
    *("configurations", "crds", "env", "envs", "files", "path", "paths"),
    *("patchesstrategicmerge", "targetfilepath"),
)
_URL = re.compile(r"(?:[^=\n]*=)?\w+://")


def build(directory: str) -> ManifestFile:
    """Return the objects of a kustomization. Raises ``ClientError``."""
    if not os.path.isdir(directory):  # noqa: PTH112 - Path raises an error for a very long name.
        raise ClientError("-k requires a local directory with a kustomization.yaml.")
    root = Path(directory).resolve()
    _check_directory(root, set(), has_plugins=False)
    text = kubectl.output_of(
        ["kustomize", str(root)], f"build {directory}", environment={"GIT_ALLOW_PROTOCOL": "none"}
    )
    return ManifestFile(f"the kustomization {directory}", text)


def _check_directory(directory: Path, seen: set[tuple[Path, bool]], *, has_plugins: bool) -> None:
    """Reject remote references. With ``has_plugins``, the resources configure plugins."""
    if (directory, has_plugins) in seen:
        return
    seen.add((directory, has_plugins))
    for file in (directory / name for name in NAMES if (directory / name).is_file()):
        for field, value in _checked_fields(file):
            if field not in _BASES + _PLUGINS:
                continue
            is_plugin, path = has_plugins or field in _PLUGINS, directory / value
            if os.path.isdir(path):  # noqa: PTH112 - as above
                _check_directory(path.resolve(), seen, has_plugins=is_plugin)
            elif os.path.isfile(path):  # noqa: PTH113 - as above
                if is_plugin:
                    _checked_fields(path)
            elif field in _PLUGINS and "kind" in value and not _URL.match(value):
                _checked_fields(file, inline=value)
            else:
                raise _not_local(file, field)


def _checked_fields(file: Path, inline: str | None = None) -> list[tuple[str, str]]:
    """Return the field name and value of each string in a YAML file, or in its ``inline`` text.

    Raises ``ClientError`` if the YAML is invalid, or if a field that names files has a URL.
    """
    try:
        fields = list(_strings(read_file(inline or read_text(file)).documents, ""))
    except (ConfigError, DocumentError) as error:
        raise ClientError(f"The file {file}: {error}.") from error
    for field, value in fields:
        if field in _BASES + _PLUGINS + _FILES and _URL.match(value):
            raise _not_local(file, field)
    return fields


def _strings(value: Any, field: str) -> Iterator[tuple[str, str]]:
    if isinstance(value, str):
        yield field, value
    elif isinstance(value, list):
        for each in value:
            yield from _strings(each, field)
    elif isinstance(value, dict):
        for key, each in value.items():
            name = str(key).casefold()  # Kustomize ignores the case of its fields.
            if name not in ("annotations", "commonannotations", "commonlabels", "labels", "pairs"):
                yield from _strings(each, name)


def _not_local(file: Path, field: str) -> ClientError:
    """Return the error for a kustomization with an entry that is not a local file or directory.

    The error does not quote the entry, because a URL can contain credentials.
    """
    return ClientError(
        f"An entry of {field} in {file} is not a local file or directory. To use remote files, "
        "build it yourself: kubectl kustomize DIRECTORY | kubectl countersign propose -f -"
    )
