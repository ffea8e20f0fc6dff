"""A second OpenID Connect provider: oidc-provider in Node.js, which is certified, and strict.

It takes a client's secret only as the client is registered, by default ``client_secret_basic``.
"""

from __future__ import annotations

import os
import shlex
import shutil
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from devcluster.system.ports import free_port

CLIENT, SECRET = "countersign", "s3cr3t: +%/&"
_PACKAGE = "oidc-provider@9.13.3"
_PROGRAM = Path(__file__).with_suffix(".mjs")


@contextmanager
def strict_provider(folder: Path, redirect_uri: str, user: str) -> Iterator[str]:
    """Start it with one client and a user who is logged in. Yields its issuer."""
    node = shlex.split(os.environ.get("NPX", "npx"))[:-1]
    install = [*node, "npm", "install", "--silent", "--no-audit", "--no-fund", "--prefix", "."]
    subprocess.run([*install, _PACKAGE], cwd=folder, check=True)
    program, port = shutil.copy(_PROGRAM, folder), free_port()
    with subprocess.Popen(
        [*node, "node", program, str(port), CLIENT, SECRET, redirect_uri, user],
        cwd=folder,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        text=True,
    ) as process:
        assert process.stdout is not None
        assert process.stdout.readline() == "ready\n"
        yield f"http://localhost:{port}"
