"""Lists the objects in YAML files that a request could not apply, because of a password.

Each line names a file, an object, and what seems to be a password. Read the file to decide whether
it is one.
"""

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Annotated, Any

import typer
import yaml

from countersign.parsing.request_secrets import secret_problem

_LEFT_OUT = ("Secret", "CustomResourceDefinition")
"""A request can never contain the data of a Secret, and a team does not apply CRDs."""


def main(folders: Annotated[list[Path], typer.Argument(exists=True, file_okay=False)]) -> None:
    files = sorted(path for folder in folders for path in folder.rglob("*.y*ml") if path.is_file())
    distinct = {
        json.dumps(each, sort_keys=True): (file, each) for file in files for each in _objects(file)
    }
    rejected = 0
    for manifest, (file, each) in distinct.items():
        operation = {"type": "Apply", "apply": {"manifest": manifest}}
        if problem := secret_problem({"operation": operation}):
            rejected += 1
            print(f"{file}: {each['kind']}/{each['metadata']['name']}: {problem}")
    print(f"{rejected} of {len(distinct)} distinct objects are rejected.")


def _objects(file: Path) -> Iterator[dict[str, Any]]:
    """Yield the Kubernetes objects of a file; none if it is not valid YAML, as templates are."""
    try:
        # The keys become strings, as they do when kubectl sends the object.
        documents = json.loads(
            json.dumps(list(yaml.load_all(file.read_bytes(), yaml.CSafeLoader)), default=str)
        )
    except yaml.YAMLError, ValueError, TypeError:
        return
    yield from filter(_is_object, documents)


def _is_object(document: Any) -> bool:
    match document:
        case {"apiVersion": str(), "kind": str(kind), "metadata": {"name": str()}}:
            return kind not in _LEFT_OUT
        case _:
            return False


if __name__ == "__main__":
    app = typer.Typer(add_completion=False, pretty_exceptions_enable=False)
    app.command(help=__doc__)(main)
    app()
