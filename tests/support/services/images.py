"""Builds container images with podman. They need no registry of images: `make image`.

Debian takes the place of the image python:VERSION-slim. Unless it has that version, the Python that
runs the tests is copied into it.
"""

import hashlib
import ssl
import subprocess
import sys
import tempfile
from importlib.metadata import version
from pathlib import Path

from tests.support.releases.released import ROOT, check_out

IMAGE = f"localhost/countersign:{version('countersign-operator')}"
"""The image of this checkout."""
_CERTIFICATES = "/etc/ssl/certs/ca-certificates.crt"
_OF_DEBIAN = "3.13"
"""The Python of Debian 13, and of the releases up to 0.11.0."""


def build(source: Path = ROOT, name: str = IMAGE) -> str:
    """Build the image of a checkout with its own Dockerfile, and return its name."""
    certificates = ssl.get_default_verify_paths().cafile  # as of all other programs here
    replaced = _podman("images", "--quiet", name)
    _podman(
        "build",
        "--network=host",
        f"--volume={certificates}:{_CERTIFICATES}:ro",
        f"--build-arg=PYTHON={_base(source)}",
        f"--tag={name}",
        str(source),
    )
    if replaced and replaced != _podman("images", "--quiet", name):
        _podman("rmi", replaced)
    return name


def build_released(release: str) -> str:
    """Build the image of a release, unless it is there, and return its name."""
    name = f"localhost/countersign-released:{release}"
    if not _exists(name):
        with tempfile.TemporaryDirectory() as folder:
            build(check_out(Path(folder) / "released", release), name)
    return name


def save(name: str, archive: Path) -> None:
    """Write an image to a file that containerd can import."""
    _podman("save", f"--output={archive}", name)


def _base(source: Path) -> str:
    """Make an image with the Python that a checkout's Dockerfile names, unless it is there."""
    python, copy = "python3", []
    if f"python:{_OF_DEBIAN}-slim" not in (source / "Dockerfile").read_text():
        prefix = Path(sys.base_prefix).resolve()
        if prefix in (Path("/usr"), Path("/usr/local")):
            raise RuntimeError(
                "The image needs a Python in a folder of its own: set make's PYTHON."
            )
        python = f"{prefix}/bin/python3"
        copy = [f'mkdir -p "$1"{prefix}', f"sync-in {prefix} {prefix}"]
    # The commands `python` and `pip`, with packages that are not Debian's.
    commands = f'chroot "$1" {python} -m venv /usr/local'
    # A copy can have an OpenSSL of its own, which does not read Debian's certificates.
    trust = f'chroot "$1" /usr/local/bin/pip config --global set global.cert {_CERTIFICATES}'
    hooks = (*copy, commands, trust)
    options = (
        "--variant=minbase",
        "--include=ca-certificates,python3-venv",  # It brings the libraries that any Python needs.
        *(f"--customize-hook={hook}" for hook in hooks),
        "trixie",
    )
    name = f"localhost/countersign-base:{hashlib.sha256(repr(options).encode()).hexdigest()[:12]}"
    if not _exists(name):
        with tempfile.TemporaryDirectory() as folder:
            root = f"{folder}/root.tar"
            _run("mmdebstrap", *options, root)
            _podman("import", root, name)
    return name


def _exists(name: str) -> bool:
    return not subprocess.run(["podman", "image", "exists", name], check=False).returncode


def _podman(*args: str) -> str:
    return _run("podman", *args)


def _run(*command: str) -> str:
    """Run a command and return its output. If it fails, the error contains its output."""
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode:
        raise RuntimeError(f"{command[0]} {command[1]} failed:\n{done.stdout}{done.stderr}")
    return done.stdout.strip()


if __name__ == "__main__":
    print(build())
