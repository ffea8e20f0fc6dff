"""The packages and version bounds in pyproject.toml."""

import re
import sys
import tomllib
from importlib.metadata import packages_distributions
from itertools import chain
from pathlib import Path

import pytest
from packaging.requirements import Requirement
from packaging.utils import canonicalize_name
from packaging.version import Version

pytestmark = pytest.mark.slow

ROOT = Path(__file__).parents[2]
SETTINGS = tomllib.loads((ROOT / "pyproject.toml").read_text())
PROJECT = SETTINGS["project"]
FOR_USERS = [*PROJECT["dependencies"], *chain(*PROJECT["optional-dependencies"].values())]
FOR_DEVELOPERS = [text for text in SETTINGS["dependency-groups"]["dev"] if isinstance(text, str)]
LOCKED = dict(re.findall(r"(?m)^([\w-]+)==(\S+)", (ROOT / "requirements.lock").read_text()))
IMPORT = re.compile(
    r"(?m)^ *(?:lazy )?(?:from (?=[\w.]+ import )|import (?=[\w.]+(?: as |  #|$)))(\w+)"
)
OWN_MODULES = {"countersign", "benchmarks", "devcluster", "hack", "tests"}


def imported_modules(folder: str) -> set[str]:
    """The top-level modules of other projects that the code in a folder imports."""
    files = (ROOT / folder).rglob("*.py")
    modules = {*IMPORT.findall(file.read_text()) for file in files}
    return modules - OWN_MODULES - sys.stdlib_module_names


@pytest.mark.parametrize(
    ("folders", "declared"),
    [
        (["operator"], FOR_USERS),
        (["benchmarks", "devcluster", "hack", "tests"], FOR_USERS + FOR_DEVELOPERS),
    ],
    ids=["product", "development"],
)
def test_every_imported_package_is_declared(folders: list[str], declared: list[str]) -> None:
    names = {canonicalize_name(Requirement(text).name) for text in declared}
    providers = packages_distributions()
    modules = set().union(*map(imported_modules, folders))
    assert "yaml" in modules
    undeclared = [
        module
        for module in sorted(modules)
        if names.isdisjoint(map(canonicalize_name, providers.get(module, ())))
    ]
    assert undeclared == []


@pytest.mark.parametrize("name", ["kopf", "kubernetes"])
def test_a_package_whose_internals_we_use_is_bound_to_the_locked_minor_version(name: str) -> None:
    [bounds] = (r.specifier for r in map(Requirement, FOR_USERS) if r.name == name)
    locked = Version(LOCKED[name])
    assert f"{locked.major}.{locked.minor + 1}" not in bounds
    assert f"{locked.major + 1}.0" not in bounds


def test_a_bound_is_not_changed_without_the_lock_file() -> None:
    """Dependabot changes only pyproject.toml, so CI would pass without trying the new version."""
    outdated = []
    for requirement in map(Requirement, FOR_USERS + FOR_DEVELOPERS):
        locked, bounds = Version(LOCKED[canonicalize_name(requirement.name)]), requirement.specifier
        has_upper_bound = any(bound.operator == "<" for bound in bounds)
        if locked not in bounds or (has_upper_bound and f"{locked.major + 1}.0" in bounds):
            outdated.append(f'make lock ARGS="--upgrade-package {requirement.name}"')
    assert outdated == []
