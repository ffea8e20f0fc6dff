"""The Dockerfile, as far as it can be judged without a container engine."""

import shlex
import tomllib
from pathlib import Path

from tests.support.for_each import for_each
from tests.support.objects.manifests import MANIFESTS, documents

PROJECT = Path(__file__).parents[3]


def instructions() -> list[tuple[str, str]]:
    """(instruction, rest) for each, comments gone and continued lines joined."""
    lines = [
        line
        for line in (PROJECT / "Dockerfile").read_text().splitlines()
        if line.strip() and not line.startswith("#")
    ]
    joined = "\n".join(lines).replace("\\\n", " ").splitlines()
    return [(word, rest.strip()) for word, _, rest in (line.partition(" ") for line in joined)]


def copied() -> list[str]:
    """What is copied from the build context."""
    sources = []
    for word, rest in instructions():
        parts = shlex.split(rest)
        if word == "COPY" and not any(part.startswith("--from=") for part in parts):
            sources += parts[:-1]
    return sources


@for_each("source", copied())
def test_what_is_copied_exists_and_is_not_ignored(source: str) -> None:
    assert (PROJECT / source).exists()
    ignored = (PROJECT / ".dockerignore").read_text().splitlines()
    assert f"!{source}" in ignored


def test_nothing_else_gets_into_the_build_context() -> None:
    lines = (PROJECT / ".dockerignore").read_text().splitlines()
    assert "*" in lines
    assert {line[1:] for line in lines if line.startswith("!")} == set(copied())


def test_the_image_user_is_numeric_so_that_the_kubelet_can_verify_non_root() -> None:
    [user] = [rest for word, rest in instructions() if word == "USER"]
    assert all(int(number) > 0 for number in user.split(":"))


@for_each("deployment", ["operator", "server"])
def test_no_deployment_names_a_user_which_openshift_would_reject(deployment: str) -> None:
    [found] = documents(MANIFESTS / deployment / "deployment.yaml")
    pod = found["spec"]["template"]["spec"]
    [container] = pod["containers"]
    named = {"runAsUser", "runAsGroup", "fsGroup"}
    assert pod["securityContext"]["runAsNonRoot"]
    assert not named & {*pod["securityContext"], *container["securityContext"]}


def test_whatever_is_downloaded_is_pinned_by_hash() -> None:
    """What pip is given is a lock file, or what was built here; nothing comes in beside it."""
    commands = [
        command.split()
        for word, rest in instructions()
        if word == "RUN"
        for command in rest.split("&&")
        if {"install", "wheel"} & set(command.split())
    ]
    locked = {"--require-hashes", "--no-deps", "--only-binary=:all:", "-r"}
    installed = [command[-1] for command in commands if locked <= set(command)]
    assert installed == ["requirements-extras.lock", "requirements-build.lock"]
    built, own = (command for command in commands if not locked <= set(command))
    assert {"wheel", "--no-build-isolation", "--no-deps"} <= set(built)
    assert ("--no-deps" in own, own[-1]) == (True, "/dist/*.whl")


def test_the_backend_that_is_installed_is_the_one_that_the_project_asks_for() -> None:
    project = tomllib.loads((PROJECT / "pyproject.toml").read_text())
    assert project["dependency-groups"]["build"] == project["build-system"]["requires"]
    [backend] = project["build-system"]["requires"]
    assert f"{backend} " in (PROJECT / "requirements-build.lock").read_text()


def test_the_image_names_the_projects_license_and_version() -> None:
    project = tomllib.loads((PROJECT / "pyproject.toml").read_text())["project"]
    [labels] = [rest for word, rest in instructions() if word == "LABEL"]
    assert {
        f"org.opencontainers.image.licenses={project['license']}",
        f"org.opencontainers.image.version={project['version']}",
    } <= set(shlex.split(labels))


def test_the_last_stage_runs_the_operator_and_installs_nothing() -> None:
    words = instructions()
    last = words[max(n for n, (word, _) in enumerate(words) if word == "FROM") :]
    assert "RUN" not in {word for word, _ in last}
    assert ("ENTRYPOINT", '["countersign"]') in last
    assert ("CMD", '["run"]') in last
