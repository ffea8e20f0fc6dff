"""`make generate`."""

import shutil
import sys

from hack import generate


def test_one_run_brings_a_changed_crd_into_the_chart(tmp_path, monkeypatch):
    for name in ("agent-plugin", "charts", "crds", "docs", "manifests", "operator"):
        shutil.copytree(generate.ROOT / name, tmp_path / name)
    for name in ("Dockerfile", "pyproject.toml"):
        shutil.copy(generate.ROOT / name, tmp_path)
    changed = generate.crds.manifest().replace("description: ", "description: Zebra ", 1)
    monkeypatch.setattr(generate.crds, "manifest", lambda: changed)
    monkeypatch.setattr(generate, "ROOT", tmp_path)
    monkeypatch.setattr(sys, "argv", ["generate"])

    generate.main()

    assert "Zebra" in (tmp_path / "charts/countersign/files/cluster.yaml").read_text()
