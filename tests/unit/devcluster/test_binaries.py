"""Where binaries are looked for, and in which order."""

from pathlib import Path

import pytest

from devcluster.errors import MissingToolError, UnsupportedError
from devcluster.options import Options, Source
from devcluster.programs.binaries import Binaries, binaries_folder, cache_root, find_binaries
from devcluster.programs.pins import CONTROL_PLANES, Bundle, cache_key, control_plane
from tests.support.for_each import for_each


def no_build(bundle: Bundle) -> Path:
    """A build that must not happen."""
    pytest.fail(f"{bundle.title} was not to be built")


def envtest_assets(folder: Path, *programs: str) -> Path:
    """A folder with these programs."""
    folder.mkdir()
    for name in programs:
        (folder / name).touch()
    return folder


def test_kubebuilder_assets_come_before_the_cache(tmp_path: Path) -> None:
    assets = envtest_assets(tmp_path / "assets", "etcd", "kube-apiserver")
    binaries_folder(tmp_path).mkdir(parents=True)
    environ = {"KUBEBUILDER_ASSETS": str(assets), "COUNTERSIGN_CACHE": str(tmp_path)}
    found = find_binaries(Source.AUTO, no_build, environ)
    assert found == Binaries(assets)
    assert not found.has_controllers


def test_kubebuilder_assets_without_a_control_plane_are_rejected(tmp_path: Path) -> None:
    assets = envtest_assets(tmp_path / "assets", "etcd")
    with pytest.raises(MissingToolError, match="no kube-apiserver: correct it, or unset it"):
        find_binaries(Source.AUTO, no_build, {"KUBEBUILDER_ASSETS": str(assets)})


def test_the_cache_comes_before_a_build(tmp_path: Path) -> None:
    cached = binaries_folder(tmp_path)
    cached.mkdir(parents=True)
    environ = {"COUNTERSIGN_CACHE": str(tmp_path)}
    assert find_binaries(Source.AUTO, no_build, environ) == Binaries(cached)


def test_an_empty_cache_is_filled_by_a_build(tmp_path: Path) -> None:
    built = tmp_path / "built"
    environ = {"COUNTERSIGN_CACHE": str(tmp_path)}
    assert find_binaries(Source.AUTO, lambda _: built, environ) == Binaries(built)


def test_an_explicit_build_source_ignores_kubebuilder_assets(tmp_path: Path) -> None:
    assets = envtest_assets(tmp_path / "assets", "etcd", "kube-apiserver")
    environ = {"KUBEBUILDER_ASSETS": str(assets), "COUNTERSIGN_CACHE": str(tmp_path)}
    assert find_binaries(Source.BUILD, lambda _: tmp_path, environ) == Binaries(tmp_path)


def test_the_source_is_auto_unless_the_environment_names_one(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    monkeypatch.delenv("COUNTERSIGN_CLUSTER", raising=False)
    assert Options().source is Source.AUTO
    monkeypatch.setenv("COUNTERSIGN_CLUSTER", "kind")
    assert Options().source is Source.KIND
    monkeypatch.setenv("COUNTERSIGN_CLUSTER", "cloud")
    with pytest.raises(UnsupportedError, match="'cloud'; it can be auto, current, kind, build"):
        Options()


def test_the_environment_chooses_the_version_that_is_built(tmp_path: Path) -> None:
    for version, bundle in CONTROL_PLANES.items():
        environ = {"COUNTERSIGN_CACHE": str(tmp_path), "COUNTERSIGN_KUBERNETES": version}
        found = find_binaries(Source.AUTO, lambda wanted: Path(wanted.title), environ)
        assert found == Binaries(Path(bundle.title))
        assert version in bundle.title


def test_a_version_that_cannot_be_built_is_rejected_with_those_that_can() -> None:
    with pytest.raises(UnsupportedError, match=r"'1\.30'; it can be 1\.37"):
        control_plane({"COUNTERSIGN_KUBERNETES": "1.30"})


@for_each(
    ("environ", "expected"),
    [
        ({"COUNTERSIGN_CACHE": "/own", "XDG_CACHE_HOME": "/xdg"}, Path("/own")),
        ({"XDG_CACHE_HOME": "/xdg"}, Path("/xdg/countersign")),
        ({}, Path.home() / ".cache" / "countersign"),
    ],
)
def test_the_environment_sets_the_cache_directory(environ: dict[str, str], expected: Path) -> None:
    assert cache_root(environ) == expected


def test_the_cache_key_names_the_versions_and_changes_with_what_is_pinned(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    key = cache_key()
    assert key.startswith("kubernetes-1.37.2_etcd-3.7.3_kwok-0.8.0_")
    assert key == cache_key()
    (tmp_path / "control-plane").mkdir()
    for name in ("go.mod", "go.sum"):
        (tmp_path / "control-plane" / name).write_text("another pin\n")
    monkeypatch.setattr("devcluster.programs.pins.BUILD_FOLDER", tmp_path)
    assert cache_key() != key
