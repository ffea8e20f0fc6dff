"""docs/reference/operations.md: an example, the parameters, the risk and the undo of each type."""

from collections.abc import Iterator

import yaml

from countersign.manifests import crds
from countersign.operations.bases.patch_operation import PatchOperation
from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.model.parameters import Flag
from countersign.operations.model.roles import OBJECTS
from countersign.operations.model.target import Target
from countersign.parsing.render import render
from countersign.policy.requirements.chat import CHAT_OPERATIONS
from hack.reference.fields import SchemaField
from hack.reference.markdown import code, document, fenced, paragraph, table

_INTRODUCTION = """
    This page lists the operations that a request can run. Each example shows the command, which
    you write in `spec.action` or pass to `kubectl countersign propose`, and the same operation in
    the structured form of `spec.operation`. [Actions](actions.md) explains both forms.

    - **Risk** is the level for a typical target. [Risk](risk.md) lists what raises it.
    - **Undo** shows whether `kubectl countersign undo` can revert the operation. The plan of a
      request shows whether that particular change can be undone.
    - An operation earns [trust](../concepts/trust.md) only with a playbook, unless it has **Trust:
      yes**. It can be [approved in chat](../guides/chat.md) only if a policy names it, unless it
      has **Chat: yes**.
    - **Role** is the least privileged built-in ClusterRole that allows the operation. To bind it
      to the executor service account, run `kubectl countersign setup --allow OPERATION`.
    """
_OF_A_DEPLOYMENT = {"metadata": {"ownerReferences": [{"kind": "ReplicaSet", "controller": True}]}}


def page() -> str:
    """Return the page."""
    other_kinds = paragraph(
        f"For operations on any kind, the built-in role covers {', '.join(OBJECTS.kinds)}. For "
        "other kinds, see [RBAC](../guides/rbac.md#allow-other-kinds). A request that lacks a "
        "permission shows how to grant it."
    )
    names = sorted(OPERATIONS)
    index = paragraph(", ".join(f"[{name}](#{name.lower()})" for name in names))
    sections = (*_section(OPERATIONS[name]) for name in names)
    return document("the operations", "Operations", _INTRODUCTION, (other_kinds, index, *sections))


def _section(of: type[Operation]) -> Iterator[str]:
    example = of.model_validate({"target": _target(of), of.field(): of.example})
    kinds = [each.partition(".")[0] for each in of.kinds or ("any kind",)]
    kinds += ["custom kinds"] if of.custom_kinds else []
    risk = example.risk(_OF_A_DEPLOYMENT)[0] if of.kinds else "depends on the kind"
    facts = {
        "Targets": ", ".join(kinds),
        "Risk": risk,
        "Undo": _undo(of),
        "Trust": "yes" if of.earns_trust else None,
        "Chat": "yes" if of.__name__ in CHAT_OPERATIONS else None,
        "Role": code(of.role.cluster_role),
    }
    yield f"## {of.__name__}"
    yield fenced("shell", render(example)) if of.command else ""
    written = {"operation": example.to_json()}
    yield fenced(
        "yaml", yaml.safe_dump(written, sort_keys=False, default_flow_style=False, width=110)
    )
    yield "\n".join(paragraph(f"- **{name}:** {fact}") for name, fact in facts.items() if fact)
    yield table(("Parameter", "Flag", "Type", "Description"), _parameters(of))


def _target(of: type[Operation]) -> Target | None:
    """Return an object of the first kind that the operation supports."""
    if not of.needs_target:
        return None
    kind, _, group = (of.kinds or ("ConfigMap",))[0].partition(".")
    name = "worker-1" if kind == "Node" else "web"
    version = "v1alpha1" if group == "argoproj.io" else "v1"
    return Target(kind=kind, name=name, api_version=f"{group}/{version}" if group else None)


def _undo(of: type[Operation]) -> str:
    if opposite := getattr(of, "opposite", None):
        return f"yes, with [{opposite}](#{opposite.lower()})"
    if getattr(of, "undo", PatchOperation.undo) is not PatchOperation.undo:  # That returns None.
        return "yes"
    if of.restores_revision:  # Its plan has the revision to return to.
        return "yes"
    return "no" if of.leaves_a_change else "nothing to undo"


def _parameters(of: type[Operation]) -> Iterator[tuple[str, ...]]:
    model = of.parameters_model()
    flags = {
        f"{of.field()}.{field.alias or name}": code(f"--{flag.name}")
        for name, field in model.model_fields.items()
        for flag in field.metadata
        if isinstance(flag, Flag)
    }
    for each in SchemaField(of.field(), crds.structural_schema(model), False).descendants():
        described = f"{each.description} {each.constraints}".strip()
        yield code(each.path), flags.get(each.path, ""), each.type, described
