"""`make test-node`: builds the images, and runs `suite.py` on a new cluster with two real nodes.

It uses kind if Docker is running, and otherwise confined nodes. Arguments are passed to pytest.
"""

import shutil
import subprocess
import sys
import tempfile
from collections.abc import Sequence
from pathlib import Path

from devcluster import Options, Source, start
from devcluster.errors import MissingToolError, UnsupportedError
from devcluster.nodes import confined
from devcluster.programs.builder import build
from devcluster.programs.packages import debian_packages
from devcluster.programs.pins import HELM_BUNDLE
from devcluster.system.processes import Guard
from tests.node import workloads
from tests.support.services import images


def run_on_nodes(target: str, module: str, arguments: Sequence[str]) -> int:
    """Run a module against a new cluster, and return its exit status."""
    use_kind = _docker_runs()
    try:
        if missing := [name for name in ("podman", "mmdebstrap") if not shutil.which(name)]:
            raise MissingToolError(f"building the image requires {' and '.join(missing)}")  # noqa: TRY301
        if not use_kind:
            confined.prepare()
        busybox = next(debian_packages("busybox-static").glob("**/bin/busybox"))
    except (MissingToolError, UnsupportedError) as error:
        print(f"SKIPPED {target}: {error}")
        if not use_kind:
            print("Docker is not running, so kind was not used. See CONTRIBUTING.md.")
        return 0
    helm = build(HELM_BUNDLE) / "helm"
    suite = [sys.executable, "-m", module, *arguments]
    folder = Path(tempfile.mkdtemp(prefix="countersign-images-"))
    guard = Guard(folder)  # It removes the folder even if this process is killed.
    try:
        workloads.write_images(busybox, folder / "workloads.tar")
        workloads.write_images(busybox, folder / "helm.tar", {"helm:4": "helm version"}, helm)
        images.save(images.build(), folder / "countersign.tar")
        print(f"Starting {'kind' if use_kind else 'two confined nodes'}", flush=True)
        if use_kind:
            return _run_on_kind(suite, folder)
        build()
        return confined.run(suite, folder)
    finally:
        guard.end()


def _docker_runs() -> bool:
    if not shutil.which("docker"):
        return False
    return not subprocess.run(["docker", "info"], capture_output=True, check=False).returncode


def _run_on_kind(command: Sequence[str], folder: Path) -> int:
    archives = tuple(folder.glob("*.tar"))
    with start(
        Options(Source.KIND, install=False, kind_workers=2, kind_images=archives)
    ) as cluster:
        return subprocess.run(command, env=cluster.env, check=False).returncode


if __name__ == "__main__":
    sys.exit(run_on_nodes("test-node", "tests.node.suite", sys.argv[1:]))
