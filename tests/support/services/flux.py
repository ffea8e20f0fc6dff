"""A source for the real kustomize-controller.

Flux's source-controller does not run. In its place, a test serves the manifests as an archive on
loopback, and names the archive in the status of a GitRepository.
"""

import hashlib
import io
import json
import tarfile
import threading
from collections.abc import Generator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from tests.support.cluster.team import JsonObject, Team

SOURCES = "source.toolkit.fluxcd.io"


def source_crd(kind: str, plural: str) -> JsonObject:
    schema = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    names = {"kind": kind, "plural": plural}
    return {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{SOURCES}"},
        "spec": {"group": SOURCES, "scope": "Namespaced", "names": names, "versions": [version]},
    }


@dataclass(frozen=True)
class Source:
    """The GitRepository `app` of a namespace, and the Kustomization `app` that applies it."""

    team: Team
    folder: Path
    url: str

    def commit(self, *objects: JsonObject) -> str:
        """Publish a revision with these objects, and return its name."""
        text, archive = "\n---\n".join(map(json.dumps, objects)).encode(), io.BytesIO()
        with tarfile.open(fileobj=archive, mode="w:gz") as tar:
            member = tarfile.TarInfo("app.yaml")
            member.size = len(text)
            tar.addfile(member, io.BytesIO(text))
        digest = hashlib.sha256(archive.getvalue()).hexdigest()
        (self.folder / digest).write_bytes(archive.getvalue())
        artifact = {
            "url": f"{self.url}/{digest}",
            "path": digest,
            "digest": f"sha256:{digest}",
            "revision": f"main@sha1:{digest[:40]}",
        }
        self.team.patch("GitRepository", "app", {"status": {"artifact": artifact}})
        return artifact["revision"]

    def applied(self, revision: str) -> None:
        """Wait until the controller has applied a revision."""

        def is_so(live: JsonObject) -> bool:
            return bool(live.get("status", {}).get("lastAppliedRevision") == revision)

        self.team.becomes("Kustomization", "app", is_so, f"to apply {revision}")


@contextmanager
def served(team: Team, folder: Path) -> Generator[Source]:
    """Create a source without a revision, and its Kustomization."""
    about = {"metadata": {"name": "app"}}
    spec = {
        "interval": "1h",
        "prune": False,
        "targetNamespace": team.namespace,
        "sourceRef": {"kind": "GitRepository", "name": "app"},
    }
    team.create(
        {"apiVersion": f"{SOURCES}/v1", "kind": "GitRepository", **about, "spec": {}},
        {
            "apiVersion": "kustomize.toolkit.fluxcd.io/v1",
            "kind": "Kustomization",
            **about,
            "spec": spec,
        },
    )
    handler = partial(SimpleHTTPRequestHandler, directory=str(folder))
    with ThreadingHTTPServer(("127.0.0.1", 0), handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield Source(team, folder, f"http://127.0.0.1:{server.server_port}")
        finally:
            server.shutdown()
