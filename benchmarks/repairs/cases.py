"""A case: a fault in a namespace, the fix as an engineer would first type it, and its check."""

from pathlib import Path
from typing import Any, Final, Literal

import yaml
from pydantic import BaseModel, ConfigDict

SHELL_HELPERS: Final = r"""
P=.spec.template.spec; C="$P.containers[0]"
is() { local v; v=$(kubectl get "$1" -n "$NS" -o jsonpath="{$2}") && [ "$v" = "$3" ]; }
gone() { local v; v=$(kubectl get "$1" -n "$NS" -o name --ignore-not-found) && [ -z "$v" ]; }
ready() { kubectl rollout status "deploy/$1" -n "$NS" --watch=false | grep -q successfully; }
restarted() {
  kubectl get "deploy/$1" -n "$NS" -o jsonpath='{.spec.template.metadata}' | grep -q restartedAt &&
    ready "$1"
}
"""
"""What the scripts of a case can use, besides ``$NS``, its namespace."""


class Case(BaseModel):
    """One entry of ``cases.yaml``. Scripts run in Bash, as an administrator."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    name: str
    about: str
    sources: list[str]
    """The public benchmarks or runbooks that have this kind of fault."""
    rejected: bool = False
    """Whether Countersign must reject the fix, even after the ``setup`` command of its error."""
    namespace: str = ""
    """Defaults to the name."""

    # Short forms of the objects to create, which objects.py expands.
    apps: dict[str, dict[str, Any]] = {}
    configs: dict[str, dict[str, str]] = {}
    secrets: dict[str, dict[str, str]] = {}
    services: dict[str, dict[str, Any]] = {}
    volumes: dict[str, dict[str, Any]] = {}
    nodes: dict[str, dict[str, Any]] = {}
    kinds: list[dict[str, str]] = []
    hooks: dict[str, Literal["Mutating", "Validating"]] = {}
    objects: list[dict[str, Any]] = []

    setup: str = ""
    """A script that completes the fault."""
    files: dict[str, str] = {}
    """The files in the requester's directory."""
    fix: str
    """The text that is proposed."""
    check: str = ""
    """A script that succeeds only in the repaired state."""
    planned: str = ""
    """Replaces ``check`` for commands in containers, which simulated pods cannot run. The request
    must be ready for approval, with this text in its plan."""
    meanwhile: str = ""
    """A script that stands in for a controller that the cluster lacks."""

    def model_post_init(self, _context: object) -> None:
        """Reject a case that would pass whatever happens."""
        if bool(self.check) == bool(self.planned):
            raise ValueError(f"{self.name} requires exactly one of check and planned")


def read_cases(file: Path) -> list[Case]:
    """The cases of a file, each with its namespace."""
    entries = yaml.safe_load(file.read_text())
    return [Case.model_validate({"namespace": entry["name"], **entry}) for entry in entries]
