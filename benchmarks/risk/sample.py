"""Draws new objects and small edits from the history of Git repositories, and stores them."""

import difflib
import json
import random
import re
import subprocess
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any, Final, Literal

import yaml

from benchmarks.risk.kinds import KINDS, is_complete, is_sampled

JsonObject = dict[str, Any]
Change = Literal["new", "edit"]
ReadBlob = Callable[[str], str]

MAX_LINES: Final = 12
"""The most lines that a small edit adds and removes together."""
MAX_PER_OBJECT: Final[dict[Change, int]] = {"new": 1, "edit": 2}
"""Without this limit, most edits would be the image tags that a bot sets for one workload."""
MAX_KIND_SHARE: Final = 1 / 3
_SAMPLED_KIND: Final = re.compile(rf"kind: *.?({'|'.join(KINDS)})\b")
_INDEX: Final = "cases.jsonl"


@dataclass(frozen=True)
class Case:
    """A manifest to propose. ``old`` and ``new`` are files in the sample's folder."""

    name: str
    change: Change
    repository: str
    commit: str
    path: str
    kind: str
    old: str | None
    new: str


@dataclass(frozen=True)
class _FileChange:
    """What a commit did to a YAML file. ``old`` and ``new`` are the IDs of its blobs."""

    commit: str
    path: str
    old: str | None
    new: str


@dataclass(frozen=True)
class _Found:
    file: _FileChange
    old: JsonObject | None
    new: JsonObject


def draw(repository: str, directory: Path, folder: Path, seed: int, cap: int) -> list[Case]:
    """Write the manifests of up to ``cap`` new objects and ``cap`` edits of a repository."""
    files = list(_file_changes(directory))
    # Each repository has its own generator, so that adding one does not change the others' cases.
    generator = random.Random(f"{seed} {repository}")
    generator.shuffle(files)
    with _blobs(directory) as read:
        new = _capped(_new_objects(read, files, generator), "new", cap)
        edits = _capped(_small_edits(read, files), "edit", cap)
    return [
        _stored(each, repository, number, folder)
        for found in (new, edits)
        for number, each in enumerate(found, 1)
    ]


def head(directory: Path) -> str:
    return _git(directory, "rev-parse", "--short=10", "HEAD").strip()


def write_index(folder: Path, cases: list[Case]) -> None:
    (folder / _INDEX).write_text("".join(f"{json.dumps(asdict(c))}\n" for c in cases))


def read_index(folder: Path) -> list[Case]:
    return [Case(**json.loads(line)) for line in (folder / _INDEX).read_text().splitlines()]


def _file_changes(directory: Path) -> Iterator[_FileChange]:
    """The additions and modifications of YAML files. A file that only moves is neither."""
    options = ("--no-merges", "--raw", "--no-abbrev", "-M100%", "--diff-filter=AM", "--format=%H")
    commit = ""
    for line in _git(directory, "log", *options, "HEAD", "--", "*.yaml", "*.yml").splitlines():
        if line.startswith(":"):
            _, _, old, new, status, path = line.split(maxsplit=5)
            yield _FileChange(commit, path, old if status == "M" else None, new)
        elif line:
            commit = line


def _new_objects(
    read: ReadBlob, files: list[_FileChange], generator: random.Random
) -> Iterator[_Found]:
    """One object of each added file."""
    for file in files:
        if file.old is not None:
            continue
        objects = [*filter(_is_usable, _objects(read(file.new)))]
        if objects:
            yield _Found(file, None, generator.choice(objects))


def _small_edits(read: ReadBlob, files: list[_FileChange]) -> Iterator[_Found]:
    """The modifications that change few lines of a file, and exactly one of its objects."""
    for file in files:
        if file.old is None:
            continue
        after = read(file.new)
        objects = _objects(after)
        if not any(map(_is_usable, objects)):
            continue
        before = read(file.old)
        previous = _objects(before)
        if len(previous) != len(objects) or _changed_lines(before, after) > MAX_LINES:
            continue
        changed = [(old, new) for old, new in zip(previous, objects, strict=True) if old != new]
        if len(changed) == 1 and _is_edit(*changed[0]):
            yield _Found(file, *changed[0])


def _is_edit(old: Any, new: Any) -> bool:
    """Whether two documents are versions of one object that differ in more than the namespace."""
    if not (_is_usable(old) and _is_usable(new)):
        return False
    return _identity(old) == _identity(new) and _placeless(old) != _placeless(new)


def _capped(found: Iterator[_Found], change: Change, cap: int) -> list[_Found]:
    """The first ones, without too many of one object or one kind."""
    kept: list[_Found] = []
    objects: Counter[tuple[str, str]] = Counter()
    kinds: Counter[str] = Counter()
    for each in found:
        identity, kind = _identity(each.new), each.new["kind"]
        if objects[identity] < MAX_PER_OBJECT[change] and kinds[kind] < cap * MAX_KIND_SHARE:
            objects[identity] += 1
            kinds[kind] += 1
            kept.append(each)
        if len(kept) == cap:
            break
    return kept


def _stored(found: _Found, repository: str, number: int, folder: Path) -> Case:
    change: Change = "new" if found.old is None else "edit"
    name = f"{repository.replace('/', '+')}/{change}-{number}"

    def write(manifest: JsonObject, file: str) -> str:
        (folder / file).parent.mkdir(parents=True, exist_ok=True)
        (folder / file).write_text(yaml.safe_dump(_placeless(manifest), sort_keys=False))
        return file

    return Case(
        name=name,
        change=change,
        repository=repository,
        commit=found.file.commit,
        path=found.file.path,
        kind=found.new["kind"],
        old=write(found.old, f"{name}.old.yaml") if found.old else None,
        new=write(found.new, f"{name}.yaml"),
    )


def _placeless(manifest: JsonObject) -> JsonObject:
    """The object without its namespace, so that it is proposed in the team's."""
    metadata = {key: value for key, value in manifest["metadata"].items() if key != "namespace"}
    return manifest | {"metadata": metadata}


def _is_usable(document: Any) -> bool:
    return isinstance(document, dict) and is_sampled(document) and is_complete(document)


def _identity(manifest: JsonObject) -> tuple[str, str]:
    return manifest["kind"], manifest["metadata"]["name"]


def _objects(text: str) -> list[Any]:
    """The documents of a file; none if it has no sampled kind, or is not valid YAML."""
    if not _SAMPLED_KIND.search(text):  # Parsing takes most of the time.
        return []
    try:
        return [each for each in yaml.load_all(text, yaml.CSafeLoader) if each is not None]
    except yaml.YAMLError, ValueError:
        return []


def _changed_lines(before: str, after: str) -> int:
    matcher = difflib.SequenceMatcher(None, before.splitlines(), after.splitlines())
    unchanged = sum(block.size for block in matcher.get_matching_blocks())
    return len(before.splitlines()) + len(after.splitlines()) - 2 * unchanged


@contextmanager
def _blobs(directory: Path) -> Iterator[ReadBlob]:
    """Yield a function that returns the text of a blob, or "" if the repository lacks it."""
    command = ["git", "--git-dir", str(directory), "cat-file", "--batch"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as git:

        def read(name: str) -> str:
            assert git.stdin is not None
            assert git.stdout is not None
            git.stdin.write(f"{name}\n".encode())
            git.stdin.flush()
            size = git.stdout.readline().split()[-1]
            content = git.stdout.read(int(size) + 1)[:-1] if size.isdigit() else b""
            return content.decode(errors="replace")

        yield read


def _git(directory: Path, *words: str) -> str:
    command = ["git", "--git-dir", str(directory), *words]
    return subprocess.run(command, capture_output=True, check=True).stdout.decode(errors="replace")
