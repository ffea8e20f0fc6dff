"""Two objects that get the same writes. Only requests for the first one have a hold."""

import json
import threading
from dataclasses import dataclass
from typing import Any

from tests.support.cluster.caller import FORMS, place
from tests.support.cluster.holds import HELD, HOLD, HOLD_ENDED
from tests.support.cluster.plugin import People
from tests.support.cluster.team import STAMP, JsonObject, Team
from tests.twin.holds.manifests import Settings, Subject, leaves
from tests.twin.twins import LAST_APPLIED

OURS, TWIN = "held", "twin"
WRITERS = {
    "Argo CD, client-side": ("argocd-controller", False),
    "Argo CD, server-side": ("argocd-controller", True),
    "Flux": ("kustomize-controller", True),
    "Helm, client-side": ("helm-controller", False),
    "Helm, server-side": ("helm-controller", True),
}
_MARKER = "countersign.dev/hold-marker."
_NOT_COMPARED = (STAMP, HOLD, HELD, HOLD_ENDED, LAST_APPLIED, "deployment.kubernetes.io/revision")
_PLUGIN = threading.Lock()
"""The plugin runs in this process, and redirects its standard output."""


@dataclass(frozen=True)
class Pair:
    """Methods that write return the error, or None."""

    team: Team
    subject: Subject
    writer: str

    def get(self, name: str) -> JsonObject:
        return self.team.get(self.subject.kind, name)

    def values(self, name: str) -> dict[str, Any]:
        """The spec, data, labels and annotations, without stamps, marks and revisions."""
        return comparable(self.get(name))

    def written_by_git(self) -> tuple[Any, ...]:
        """What a client-side apply changes if it sends a patch."""
        live = self.get(OURS)
        return comparable(live), live["metadata"].get("annotations", {}).get(LAST_APPLIED)

    def sync(self, name: str, git: Settings) -> str | None:
        manager, is_server_side = WRITERS[self.writer]
        manifest = self.subject.manifest(name, git)
        if not is_server_side:
            return self.kubectl("apply", f"--field-manager={manager}", "-f-", input=manifest)
        answer = self.team.by("admin").apply(manifest, self.team.namespace, manager, force="true")
        return answer.message if answer.is_refusal else None

    def create_by_hand(self, git: Settings, creator: str) -> None:
        """Create both objects as kubectl or Helm does, before a controller adopts them."""
        arguments = ("apply",) if creator == "kubectl" else ("create", "--field-manager=helm")
        for name in (OURS, TWIN):
            manifest = self.subject.manifest(name, git)
            assert self.kubectl(*arguments, "-f-", input=manifest) is None

    def edit(self, name: str, patch: Any, form: str = "", manager: str = "user") -> str | None:
        path, form = place(self.subject.kind, self.team.namespace, name), form or self.form
        answer = self.team.by("admin").ask("PATCH", path, patch, FORMS[form], fieldManager=manager)
        return answer.message if answer.is_refusal else None

    def copy_template(self) -> str | None:
        """The two have different revisions, so the twin follows a rollback in this way."""
        template = self.get(OURS)["spec"]["template"]
        template["metadata"]["labels"]["app"] = TWIN
        return self.edit(
            TWIN, [{"op": "replace", "path": "/spec/template", "value": template}], "json"
        )

    def kubectl(self, *arguments: str, input: Any = None) -> str | None:  # noqa: A002
        done = self.team.kubectl(*arguments, input=input and json.dumps(input), check=False)
        return done.stderr.strip() if done.returncode else None

    def settle(self) -> None:
        """Wait until the revisions are up to date."""

        def is_seen(live: JsonObject) -> bool:
            return live["status"].get("observedGeneration") == live["metadata"]["generation"]

        if self.subject.kind == "Deployment":
            self.team.becomes("Deployment", OURS, is_seen, "to be observed")

    def listed(self) -> set[str]:
        """The requests that `kubectl countersign holds` lists."""
        with _PLUGIN:
            said = People(self.team).run("admin", "holds", "-o", "json")
        assert said.status == 0, said.err
        return {item["metadata"]["name"] for item in said.json["items"]}

    def marks(self) -> list[str]:
        metadata = self.get(OURS)["metadata"]
        texts = {**metadata.get("labels", {}), **metadata.get("annotations", {})}
        in_last_applied = [LAST_APPLIED] if HOLD in texts.get(LAST_APPLIED, "") else []
        return [key for key in texts if key in (HELD, HOLD) or _MARKER in key] + in_last_applied

    def has_valid_bookkeeping(self) -> bool:
        try:
            json.loads(self.get(OURS)["metadata"].get("annotations", {}).get(LAST_APPLIED, "{}"))
        except ValueError:
            return False
        return True

    @property
    def manager(self) -> str:
        return WRITERS[self.writer][0]

    @property
    def is_server_side(self) -> bool:
        return WRITERS[self.writer][1]

    @property
    def form(self) -> str:
        return "merge" if self.subject.kind == "Widget" else "strategic"


def comparable(body: JsonObject) -> dict[str, Any]:
    metadata = {field: body["metadata"].get(field, {}) for field in ("labels", "annotations")}
    content = {"metadata": metadata, "spec": body.get("spec", {}), "data": body.get("data", {})}
    return {
        path: value
        for path, value in leaves(content).items()
        if not path.endswith((*_NOT_COMPARED, "abels app")) and _MARKER not in path
    }
