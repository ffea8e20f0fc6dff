"""What `make test-node` does on machines that cannot run confined nodes."""

import os
from pathlib import Path

import pytest
import yaml

from devcluster import kind
from devcluster.nodes.cgroups import own_cgroups
from tests.node import cluster


def test_only_separate_hierarchies_of_cgroup_v1_are_used() -> None:
    membership = "4:memory:/jobs/a\n3:cpu,cpuacct:/\n1:name=systemd:/\n0::/user.slice\n"
    assert own_cgroups(membership) == {
        "memory": Path("/sys/fs/cgroup/memory/jobs/a"),
        "systemd": Path("/sys/fs/cgroup/systemd"),
    }


def test_the_suite_is_skipped_with_the_reason_if_a_prerequisite_is_missing(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setattr(os, "geteuid", lambda: 1000)
    assert cluster.run_on_nodes("test-node", "tests.node.suite", []) == 0
    assert "SKIPPED test-node: building the image requires podman" in capsys.readouterr().out

    for name in ("podman", "mmdebstrap"):
        (tmp_path / name).touch(0o755)
    assert cluster.run_on_nodes("test-node", "tests.node.suite", []) == 0
    assert "SKIPPED test-node: confined nodes require root" in capsys.readouterr().out


def test_a_kind_cluster_has_the_requested_number_of_workers() -> None:
    nodes = yaml.safe_load(kind.configuration(Path("tokens.csv"), 2))["nodes"]
    assert [node["role"] for node in nodes] == ["control-plane", "worker", "worker"]
