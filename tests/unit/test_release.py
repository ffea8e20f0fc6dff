"""What `make release-files` writes."""

import hashlib
import io
import sys
import tarfile
from pathlib import Path

import pytest
import yaml

from hack import release
from hack.release import PROJECT, ROOT, VERSION, krew_manifest, notes, plugin, write_chart

REPOSITORY = "https://github.com/acme/countersign"
CHART = yaml.safe_load((ROOT / "charts/countersign/Chart.yaml").read_text())


def test_the_notes_are_the_changes_of_the_version_with_links_that_work_anywhere() -> None:
    changelog = f"""\
# Changelog

## [{VERSION}] - 2026-12-24

### Added
- A [web page](docs/guides/web-ui.md), which
  speaks Chinese.
- [Flux](https://fluxcd.io).

## [0.0.1]
- The first one.
"""
    assert notes(changelog, REPOSITORY) == (
        f"### Added\n- A [web page]({REPOSITORY}/blob/v{VERSION}/docs/guides/web-ui.md), which "
        "speaks Chinese.\n- [Flux](https://fluxcd.io).\n"
    )


def test_krew_installs_a_program_and_the_wheel_that_it_needs(tmp_path: Path) -> None:
    wheel = tmp_path / "countersign.whl"
    wheel.write_bytes(b"wheel")
    archive = plugin(wheel)
    manifest = yaml.safe_load(krew_manifest(archive, f"{REPOSITORY}/x.tar.gz", REPOSITORY))
    [platform] = manifest["spec"]["platforms"]
    assert platform["sha256"] == hashlib.sha256(archive).hexdigest()
    with tarfile.open(fileobj=io.BytesIO(archive)) as files:
        assert files.getmember(platform["bin"]).mode == 0o755
        assert wheel.name in files.getnames()


def test_only_the_released_chart_names_the_repository_and_the_registry(tmp_path: Path) -> None:
    write_chart(tmp_path / "chart", REPOSITORY, "ghcr.io/acme")
    values = yaml.safe_load((tmp_path / "chart/values.yaml").read_text())
    assert values["image"]["repository"] == "ghcr.io/acme/countersign"
    chart = yaml.safe_load((tmp_path / "chart/Chart.yaml").read_text())
    assert (chart.pop("home"), chart.pop("sources")) == (REPOSITORY, [REPOSITORY])
    assert yaml.safe_load(chart["annotations"].pop("artifacthub.io/images")) == [
        {"name": "countersign", "image": f"ghcr.io/acme/countersign:{VERSION}"}
    ]
    assert chart == CHART


@pytest.mark.slow
def test_artifact_hub_gets_the_license_and_every_crd() -> None:
    annotations = CHART["annotations"]
    assert annotations["artifacthub.io/license"] == PROJECT["license"]
    listed = yaml.safe_load(annotations["artifacthub.io/crds"])
    crds = yaml.safe_load_all((ROOT / "crds/countersign.dev.yaml").read_text())
    assert {(each["name"], each["kind"], each["version"]) for each in listed} == {
        (crd["metadata"]["name"], crd["spec"]["names"]["kind"], version["name"])
        for crd in crds
        for version in crd["spec"]["versions"]
    }


def test_a_tag_of_another_version_is_not_released(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(sys, "argv", ["release.py", REPOSITORY, "ghcr.io/acme", "--tag=v0.0.9"])
    with pytest.raises(SystemExit, match=rf"v0\.0\.9, but the version .* is {VERSION}"):
        release.main()
