"""Checks that the admission policies and their bindings are installed.

A namespace's label has no effect without them. The expressions in a policy are not checked.
"""

from collections.abc import Iterator
from dataclasses import dataclass

from countersign.client.api import Client
from countersign.client.permitted import PermittedReader
from countersign.client.transport.gather import gather
from countersign.cluster.connection import Call
from countersign.cluster.interface import JsonObject, ObjectPath
from countersign.cluster.objects import listed, matches, part
from countersign.manifests.bundle import packaged
from countersign.schema.resources import PROTECTION_LABEL

_ADMISSION = "admissionregistration.k8s.io/v1"
_PROTECTION = "countersign-protection"
_LABEL_GUARD = "countersign-protection-label"
_ACTIONS = {"refuse": "Deny", "warn": "Warn", "audit": "Audit"}
MODES = tuple(_ACTIONS)
_MUTATING = {
    "MutatingAdmissionPolicy": "mutatingadmissionpolicies",
    "MutatingAdmissionPolicyBinding": "mutatingadmissionpolicybindings",
}
_IN_EVERY_VERSION = ("signatures", "status", "deletion", "incidents", "playbooks")


@dataclass(frozen=True)
class InstalledAdmission:
    """The specs of the cluster's ValidatingAdmissionPolicies and their bindings, by name."""

    policies: dict[str, JsonObject]
    bindings: dict[str, JsonObject]

    def missing(self, policy: str, binding: str, action: str) -> tuple[str, ...]:
        """Return ``kind/name`` for the admission policy and its binding, if they have no effect.

        The policy needs validations. The binding has to name the policy, and to apply ``action``.
        """
        spec = self.bindings.get(binding, {})
        effective = {
            f"validatingadmissionpolicy/{policy}": self.policies.get(policy, {}).get("validations"),
            f"validatingadmissionpolicybinding/{binding}": spec.get("policyName") == policy
            and action in (spec.get("validationActions") or ()),
        }
        return tuple(name for name, works in effective.items() if not works)

    def missing_for(self, mode: str) -> tuple[str, ...]:
        """What protection in a mode (refuse, warn or audit) lacks."""
        binding = f"{_PROTECTION}-{mode}"
        names = [*self.missing(_PROTECTION, binding, _ACTIONS[mode])]
        selector = part(self.bindings.get(binding), "matchResources", "namespaceSelector")
        if not matches(selector, {PROTECTION_LABEL: mode}):
            names.append(f"validatingadmissionpolicybinding/{binding}")
        return (*dict.fromkeys(names), *self.missing(_LABEL_GUARD, _LABEL_GUARD, "Deny"))


def missing_validation(installed: InstalledAdmission, *, same_version: bool) -> tuple[str, ...]:
    """What the cluster lacks of this package's validating policies and their bindings.

    Unless its manifests have the ``same_version``, only what every version has is expected.
    """
    if not same_version:
        guards = (f"countersign-{each}" for each in _IN_EVERY_VERSION)
        return tuple(name for each in guards for name in installed.missing(each, each, "Deny"))
    return tuple(dict.fromkeys(_missing_validation(installed, packaged())))


async def missing_mutation(client: Client) -> tuple[str, ...] | None:
    """What the cluster lacks of this package's mutating policies and their bindings.

    Returns None if it has none of them. That is a supported installation, for clusters that
    forbid them. Raises ``ApiError``.
    """
    reader = PermittedReader(client)
    expected = [(o["kind"], o["metadata"]["name"]) for o in packaged() if o["kind"] in _MUTATING]
    paths = (ObjectPath(_ADMISSION, _MUTATING[kind], None, name) for kind, name in expected)
    found = await gather(*map(reader.get, paths))
    missing = tuple(
        f"{kind.lower()}/{name}"
        for (kind, name), live in zip(expected, found, strict=True)
        if live == {}
    )
    return None if len(missing) == len(expected) else missing


def _missing_validation(installed: InstalledAdmission, expected: list[JsonObject]) -> Iterator[str]:
    for each in expected:
        if each["kind"] == "ValidatingAdmissionPolicyBinding":
            name, spec = each["metadata"]["name"], each["spec"]
            # The first action is the one that matters: Deny or Warn, before Audit.
            yield from installed.missing(spec["policyName"], name, spec["validationActions"][0])


async def read_admission(client: Client) -> InstalledAdmission | None:
    """Read the cluster's validating admission policies and their bindings.

    Returns None if the user may not list one of the two. Raises ``ApiError``.
    """
    reader = PermittedReader(client)
    policies, bindings = await gather(
        reader.get(ObjectPath(_ADMISSION, "validatingadmissionpolicies", None)),
        reader.get(ObjectPath(_ADMISSION, "validatingadmissionpolicybindings", None)),
    )
    if policies is None or bindings is None:
        return None
    return InstalledAdmission(_specs(policies), _specs(bindings))


async def missing_enforcement(client: Client, mode: str) -> tuple[str, ...] | None:
    """The missing or ineffective policies and bindings that protection in ``mode`` needs.

    ``mode`` is refuse, warn or audit. Each name has the form ``KIND/NAME``, as for kubectl.
    Returns None if the user may not read them. Raises ``ApiError``.
    """
    installed = await read_admission(client)
    return None if installed is None else installed.missing_for(mode)


async def has_mutating_policies(client: Client) -> bool:
    """Whether the API server has MutatingAdmissionPolicy. Raises ``ApiError``."""
    found = await client.connection.request(Call("GET", f"/apis/{_ADMISSION}"))
    return any(
        each.get("name") == "mutatingadmissionpolicies" for each in listed(found, "resources")
    )


def _specs(found: JsonObject) -> dict[str, JsonObject]:
    items = listed(found, "items")
    return {str(part(each, "metadata").get("name")): part(each, "spec") for each in items}
