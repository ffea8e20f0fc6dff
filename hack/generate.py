"""Writes the files that are generated from the code: ``make generate``.

``make lint`` fails if one of them is out of date.
"""

import json
import re
import subprocess
import sys
import textwrap
import tomllib
from collections.abc import Collection, Iterator
from pathlib import Path

import jinja2
import yaml

from countersign.cli.plugin.commands.access.grant_options import meanings
from countersign.cluster.kinds import BUILT_IN
from countersign.manifests import crds
from countersign.operations.grants import grants, limits
from countersign.operations.holds.marks import CONTROLLERS
from countersign.operations.holds.values import MAX_DEPTH
from countersign.operations.model.permissions import (
    all_roles,
    kind_verbs,
    manifest,
    operations_on_any_kind,
    permissions_on,
    rules_of,
)
from countersign.operations.model.roles import Role
from countersign.schema.resources import GROUP
from countersign.server.settings import ServerSettings
from countersign.settings import Settings
from devcluster.argocd import customization
from devcluster.system.tools import find_tool
from hack import password_policy
from hack.reference import api, chart_values, commands, labels, operations, stages

ROOT = Path(__file__).parents[1]
_NAME_THE_VERSION = (
    "Dockerfile",
    "agent-plugin/plugin.json",
    "charts/countersign/Chart.yaml",
    "docs/getting-started/install.md",
    "docs/reference/installation.md",
    "manifests/operator/kustomization.yaml",
    "manifests/relay/kustomization.yaml",
    "manifests/samples/archive.yaml",
    "manifests/server/kustomization.yaml",
)
_HOLD_POLICY = "manifests/cluster/admission/mutating/hold.yaml"
_WITH_STAGES = "docs/reference/verdicts.md"
_MONITORING = ("prometheus.yaml", "grafana-dashboard.json")


def generated() -> Iterator[tuple[str, str]]:
    """Yield the name and the text of each file.

    Later files are built from earlier ones, so write each file before you take the next.
    """
    yield "crds/countersign.dev.yaml", crds.manifest()
    yield "manifests/cluster/executors.yaml", executors()
    yield "manifests/argocd/argocd-cm.yaml", customization.config_map()
    yield _HOLD_POLICY, hold_policy()
    yield password_policy.POLICY, password_policy.password_policy(ROOT)
    for name in _NAME_THE_VERSION:
        yield name, versioned((ROOT / name).read_text())
    # The package builds its CRDs from the models.
    for name in ("cluster", "operator"):
        objects = _objects(built(name), but={"CustomResourceDefinition"})
        yield f"operator/countersign/manifests/{name}.yaml", objects
    yield "charts/countersign/values.schema.json", values_schema()
    for name, text in chart_files().items():
        yield f"charts/countersign/files/{name}", text
    yield "docs/reference/api.md", api.page(ROOT)
    yield "docs/reference/chart-values.md", chart_values.page(ROOT)
    yield "docs/reference/commands.md", commands.page()
    yield "docs/reference/labels.md", labels.page()
    yield "docs/reference/operations.md", operations.page()
    yield _WITH_STAGES, stages.with_table((ROOT / _WITH_STAGES).read_text())


def versioned(text: str) -> str:
    """A text in which the image or package has the version of pyproject.toml."""
    version = tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"]
    before = r'countersign:|newTag: |image\.version="|^  "version": "|^version: |^appVersion: '
    return re.sub(rf"(?m)({before})[\w.]+", rf"\g<1>{version}", text)


def hold_policy() -> str:
    source = (ROOT / f"{_HOLD_POLICY}.j2").read_text()
    template = jinja2.Template(source, trim_blocks=True, keep_trailing_newline=True)
    return str(template.render(depth=MAX_DEPTH, controllers=list(CONTROLLERS)))


# --- The Helm chart -------------------------------------------------------------------------------

_KEEP = "    helm.sh/resource-policy: keep\n"


def chart_files() -> dict[str, str]:
    """What the chart installs as it is in `manifests/`, by the name of its file."""
    cluster = _with_records_kept(built("cluster"))
    in_templates = {"Namespace", "Deployment"}  # Helm creates the namespace.
    since_1_36 = {kind for kind in cluster if kind.startswith("MutatingAdmissionPolicy")}
    return {
        "cluster.yaml": _objects(cluster, but=in_templates | since_1_36),
        "since-1.36.yaml": _objects(cluster, but=cluster.keys() - since_1_36),
        "operator.yaml": _objects(built("operator"), but=in_templates),
        "server.yaml": _objects(built("server"), but=in_templates),
        "relay.yaml": _objects(built("relay"), but=in_templates),
        "callers.yaml": _objects(built("server/callers")),
        "impersonation.yaml": _objects(built("server/impersonation")),
        "archive.yaml": _archive_permissions(),
        "operations.yaml": _chart_operations(),
        **{name: (ROOT / "manifests/samples" / name).read_text() for name in _MONITORING},
    }


def _archive_permissions() -> str:
    """The sample of the archive without its CronJob, which is a template."""
    sample = yaml.safe_load_all((ROOT / "manifests/samples/archive.yaml").read_text())
    found = {each["kind"]: [yaml.safe_dump(each, width=120).strip()] for each in sample}
    return _objects(found, but={"CronJob"})


def _chart_operations() -> str:
    """What `allow`, `allowKinds` and `allowObjects` of a team accept, and what that grants."""
    table = {
        "names": {
            name: {
                "operations": [of.__name__ for of in meaning.operations],
                "roles": [role.cluster_role for role in meaning.roles],
            }
            for name, meaning in meanings().items()
        },
        "clusterWide": [each.cluster_role for each in all_roles().values() if each.cluster_wide],
        "onAnyKind": [of.__name__ for of in operations_on_any_kind()],
        "kinds": {
            name: {
                "resource": kind.full_name,
                "scope": "Namespaced" if kind.namespaced else "Cluster",
            }
            for kind in BUILT_IN
            for word in (kind.kind.lower(), kind.plural, *kind.names)
            for name in (word, f"{word}.{kind.group}".rstrip("."))
        },
        "verbs": {
            "kind": list(kind_verbs()),
            "object": list(grants.OBJECT_VERBS),
            "namespace": list(grants.NAMESPACE_VERBS),
            "scale": list(grants.SCALE_VERBS),
        },
        "rulesOfEveryKind": rules_of(permissions_on(())),
        "forbiddenResources": list(limits.FORBIDDEN_RESOURCES),
        "forbiddenGroups": list(limits.FORBIDDEN_GROUPS),
        "otherClusterScoped": {
            group: list(names) for group, names in limits.OTHER_CLUSTER_SCOPED.items()
        },
        "exceptions": list(limits.CONSEQUENCES),
        "ownPrefix": limits.OWN_PREFIX,
    }
    about = "# Generated from the operations by `make generate`; do not edit.\n"
    return about + yaml.safe_dump(table, default_flow_style=None, width=120)


def _with_records_kept(cluster: dict[str, list[str]]) -> dict[str, list[str]]:
    """Annotate what `helm uninstall` must keep: CRDs, and the policies that guard their objects.

    Removing a CRD would remove its objects. Without the policies, users could store forged
    approvals, which the next installation would execute.
    """
    guards = {
        policy["metadata"]["name"]
        for policy in map(yaml.safe_load, cluster["ValidatingAdmissionPolicy"])
        if all(
            r["apiGroups"] == [GROUP] for r in policy["spec"]["matchConstraints"]["resourceRules"]
        )
    }

    def annotated(kind: str, text: str) -> str:
        if kind.startswith("ValidatingAdmissionPolicy"):
            found = yaml.safe_load(text)
            if found["spec"].get("policyName", found["metadata"]["name"]) not in guards:
                return text
        elif kind != "CustomResourceDefinition":
            return text
        # Kustomize sorts keys, so annotations come first if there are any.
        return re.sub(
            r"(?m)^metadata:\n(  annotations:\n)?", f"metadata:\n  annotations:\n{_KEEP}", text
        )

    return {kind: [annotated(kind, each) for each in texts] for kind, texts in cluster.items()}


def values_schema() -> str:
    """The schema of the chart's values, with all settings, so that Helm rejects a misspelled one.

    Variables without the prefix are allowed. The pattern spells that out: Go has no look-ahead.
    """
    schema = json.loads((ROOT / "charts/countersign/values.schema.json").read_text())
    variable, ours = {"$ref": "#/$defs/variable"}, "COUNTERSIGN_"
    schema["$defs"]["env"] |= {
        "properties": {
            f"{settings.model_config['env_prefix']}{name.upper()}": variable
            for settings in (Settings, ServerSettings)
            for name in settings.model_fields
        },
        "patternProperties": {
            f"^({'|'.join(f'{ours[:i]}($|[^{ours[i]}])' for i in range(len(ours)))})": variable
        },
    }
    return json.dumps(schema, indent=2) + "\n"


def built(kustomization: str) -> dict[str, list[str]]:
    """The objects of a folder in `manifests/`, as text, by their kind."""
    command = [str(find_tool("kubectl")), "kustomize", str(ROOT / "manifests" / kustomization)]
    text = subprocess.run(command, check=True, capture_output=True, encoding="utf-8").stdout
    found: dict[str, list[str]] = {}
    for each in text.strip().split("\n---\n"):
        [kind] = re.findall(r"^kind: (\w+)$", each, re.MULTILINE)
        found.setdefault(kind, []).append(each)
    return found


def _objects(of: dict[str, list[str]], *, but: Collection[str] = ()) -> str:
    about = "# Generated from manifests/ by `make generate`; do not edit.\n"
    kept = [*texts for kind, texts in of.items() if kind not in but]
    return about + "\n---\n".join(kept) + "\n"


# --- Roles ----------------------------------------------------------------------------------------


def executors() -> str:
    """The built-in ClusterRoles."""
    about = """\
        # Generated from the operations by `make generate`; do not edit.
        #
        # Built-in roles for executor service accounts. They have no effect until
        # a team binds them in its namespace: see samples/executor.yaml, or use
        # `kubectl countersign setup`.
        """
    return textwrap.dedent(about) + "".join(map(_cluster_role, all_roles().values()))


def _cluster_role(role: Role) -> str:
    comment = textwrap.fill(role.about, 108, initial_indent="# ", subsequent_indent="# ")
    body = yaml.safe_dump(manifest(role), sort_keys=False, default_flow_style=None, width=110)
    return f"---\n{comment}\n{body}"


def main() -> None:
    """Write the files; with ``--check``, only compare them."""
    check, stale = "--check" in sys.argv, []
    for name, text in generated():
        path = ROOT / name
        if not path.exists() or path.read_text() != text:
            stale.append(name)
            if not check:
                path.write_text(text)
    if check and stale:
        sys.exit(f"These files are out of date: {', '.join(stale)}. Run: make generate")


if __name__ == "__main__":
    main()
