"""The parts of a sync of the held object: a controller compares, computes a patch, and sends it."""

import json
import re
from dataclasses import dataclass
from typing import Any

from tests.support.cluster.caller import FORMS
from tests.support.cluster.team import JsonObject
from tests.twin.holds.manifests import Settings, leaves
from tests.twin.holds.pair import OURS, Pair
from tests.twin.twins import LAST_APPLIED


@dataclass(frozen=True)
class Patch:
    """It has no resource version, so the API server accepts it after other writes."""

    body: JsonObject
    form: str

    def send(self, pair: Pair) -> str | None:
        return pair.edit(OURS, self.body, self.form, pair.manager)

    def applied_to(self, live: JsonObject, pair: Pair) -> JsonObject:
        """The result without the API server."""
        arguments = ("patch", "--local", f"--type={self.form}", "-p", json.dumps(self.body))
        done = pair.team.kubectl(*arguments, "-ojson", "-f-", input=json.dumps(live))
        return json.loads(done.stdout)


def client_side_patch(pair: Pair, git: Settings) -> Patch | None:
    """The patch that `kubectl apply` would send now, from the log of a dry run."""
    arguments = ("apply", f"--field-manager={pair.manager}", "--dry-run=server", "-v=9", "-f-")
    manifest = json.dumps(pair.subject.manifest(OURS, git))
    done = pair.team.kubectl(*arguments, input=manifest, check=False)
    request = re.search(r"-XPATCH .*", done.stderr)
    if request is None:
        assert "unchanged" in done.stdout, done.stderr
        return None
    body = re.search(r'"Request Body" body=("\{.*")', done.stderr)
    assert body, "kubectl has not logged its patch"
    form = next(form for form, content_type in FORMS.items() if content_type in request[0])
    return Patch(json.loads(json.loads(body[1])), form)


def differs_client_side(pair: Pair, patch: Patch | None) -> bool:
    """Argo CD applies the patch in memory, so admission has no part in the comparison."""
    if patch is None:
        return False
    live = pair.get(OURS)
    return _compared(patch.applied_to(live, pair)) != _compared(live)


def differs_server_side(pair: Pair, git: Settings) -> bool:
    live, manifest = pair.get(OURS), pair.subject.manifest(OURS, git)
    answer = pair.team.by("admin").apply(
        manifest, pair.team.namespace, pair.manager, force="true", dryRun="All"
    )
    return answer.is_refusal or _compared(answer.body) != _compared(live)


def _compared(body: JsonObject) -> dict[str, Any]:
    """To Argo CD, the marks are labels and annotations like any others."""
    metadata = {field: body["metadata"].get(field, {}) for field in ("labels", "annotations")}
    values = leaves({**body, "metadata": metadata, "status": {}})
    return {path: value for path, value in values.items() if not path.endswith(LAST_APPLIED)}
