"""Small images that contain only BusyBox, and workloads that run them."""

import hashlib
import io
import json
import platform
import tarfile
from pathlib import Path
from typing import Any

from tests.support.objects.workloads import workload

JsonObject = dict[str, Any]
_SERVE = "trap 'exit 0' TERM; sleep 2; httpd -f -p 8080 -h /bin & wait"
SCRIPTS = {
    "pause:1": "trap 'exit 0' TERM INT; while :; do sleep 100000 & wait; done",
    "web:1": _SERVE,
    "web:2": _SERVE,
    "web:deaf": _SERVE.replace("8080", "9090"),
    "web:crash": "echo 'FATAL: DATABASE_URL is not set' >&2; exit 3",
    "web:late": "trap 'exit 0' TERM; httpd -p 8080 -h /bin; sleep 30 & wait; exit 3",
    "web:slow": "trap 'sleep 8; exit 0' TERM; httpd -p 8080 -h /bin; sleep 100000 & wait",
    "web:hungry": "sleep 2; exec dd if=/dev/zero of=/dev/null bs=200M count=100",
}
"""What each image runs. Its name starts with `localhost/`."""
_PAGE = b"the cart\n"
_APPLETS = ("sh", "sleep", "httpd", "dd", "cat", "wget", "timeout", "df", "ps", "tar")


def deployment(name: str = "web", *, replicas: int = 1) -> JsonObject:
    """A Deployment of web:1 with a readiness probe and a memory limit. Its container is `main`."""
    body = workload("Deployment", name, replicas=replicas)
    body["spec"]["template"]["spec"]["containers"][0] |= {
        "image": "localhost/web:1",
        "readinessProbe": {"tcpSocket": {"port": 8080}, "periodSeconds": 1},
        "resources": {"limits": {"memory": "64Mi"}},
    }
    return body


def write_images(
    busybox: Path, archive: Path, scripts: dict[str, str] = SCRIPTS, *programs: Path
) -> None:
    """Write images to one file, in the format of `docker save`. All have the same programs."""
    layer = _layer(busybox, programs)
    files, manifest = {"layer.tar": layer}, []
    for number, (name, script) in enumerate(scripts.items()):
        config = {
            "os": "linux",
            "architecture": {"x86_64": "amd64", "aarch64": "arm64"}[platform.machine()],
            "config": {"Cmd": ["sh", "-c", script], "User": "65534", "Env": ["PATH=/bin"]},
            "rootfs": {
                "type": "layers",
                "diff_ids": [f"sha256:{hashlib.sha256(layer).hexdigest()}"],
            },
        }
        file = f"{number}.json"
        files[file] = json.dumps(config).encode()
        manifest.append(
            {"Config": file, "RepoTags": [f"localhost/{name}"], "Layers": ["layer.tar"]}
        )
    files["manifest.json"] = json.dumps(manifest).encode()
    with tarfile.open(archive, "w") as tar:
        for name, content in files.items():
            entry = tarfile.TarInfo(name)
            entry.size = len(content)
            tar.addfile(entry, io.BytesIO(content))


def _layer(busybox: Path, programs: tuple[Path, ...]) -> bytes:
    content = io.BytesIO()
    with tarfile.open(fileobj=content, mode="w") as tar:
        tar.add(busybox.parent, "bin", recursive=False)
        tar.add(busybox, "bin/busybox")
        page = tarfile.TarInfo("bin/page")
        page.size = len(_PAGE)
        tar.addfile(page, io.BytesIO(_PAGE))
        for program in programs:
            tar.add(program.resolve(), f"bin/{program.name}")
        for applet in _APPLETS:
            link = tarfile.TarInfo(f"bin/{applet}")
            link.type, link.linkname = tarfile.SYMTYPE, "busybox"
            tar.addfile(link)
    return content.getvalue()
