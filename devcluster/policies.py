"""Waits until admission policies are enforced.

The API server enforces a new policy about a second after it was created, and its status does not
show when. But it loads policies in the order of their creation. So we create one more policy, the
sentinel, and wait until it is enforced.

A mutating policy also needs the schema of the objects that it mutates, which the API server looks
up every 5 seconds. Until then it rejects new objects that match the policy ("There can be a delay
…"). So there is also a mutating sentinel, which matches all custom resources.
"""

import json
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any, Final, Self

import yaml

from devcluster.kubectl import Kubectl
from devcluster.system.waiting import KUBECTL_INTERVAL, wait_until

_PROBE: Final = "devcluster-probe"  # name of the objects that match the sentinels
_VALIDATING: Final = "devcluster-validating-sentinel"
_MUTATING: Final = "devcluster-mutating-sentinel"
_NO_SCHEMA: Final = "There can be a delay between"
_UNCHECKED: Final = "--validate=false"  # Otherwise, kubectl reads large schemas at each call.
_ENFORCED_TIMEOUT = 60.0  # usually 1 to 6 seconds


@dataclass(frozen=True)
class CustomResource:
    """The kind of a CustomResourceDefinition."""

    group: str
    versions: tuple[str, ...]
    plural: str
    kind: str
    namespaced: bool

    @classmethod
    def of_definition(cls, spec: dict[str, Any]) -> Self:
        """Return the kind of a definition with this `spec`."""
        return cls(
            group=spec["group"],
            versions=tuple(item["name"] for item in spec["versions"] if item["served"]),
            plural=spec["names"]["plural"],
            kind=spec["names"]["kind"],
            namespaced=spec["scope"] == "Namespaced",
        )


_CONFIG_MAP = CustomResource("", ("v1",), "configmaps", "ConfigMap", namespaced=True)


def has_mutating_policies(kubectl: Kubectl) -> bool:
    """Whether the cluster serves MutatingAdmissionPolicy, as Kubernetes 1.36 and later do."""
    resources = kubectl.run("get", "--raw", "/apis/admissionregistration.k8s.io/v1").stdout
    return "mutatingadmissionpolicies" in resources


def wait_until_type_checked(kubectl: Kubectl) -> None:
    """Wait until kube-controller-manager has written the status of each validating policy.

    That write makes the API server compile the policy again. Kubernetes 1.31 to 1.33 can crash if
    they evaluate a policy of Countersign 0.7.0 or earlier meanwhile (docs/reference/kubernetes.md).
    Call `wait_until_enforced` afterward, which then also waits for the compilation.
    """

    def checked() -> bool:
        listing = kubectl.run("get", "validatingadmissionpolicies", "--output=json").stdout
        return all(
            policy.get("status", {}).get("observedGeneration") == policy["metadata"]["generation"]
            for policy in json.loads(listing)["items"]
        )

    what = "the admission policies to be type-checked"
    wait_until(checked, timeout=_ENFORCED_TIMEOUT, what=what, interval=KUBECTL_INTERVAL)


def wait_until_enforced(
    kubectl: Kubectl, applied: Iterable[str], resources: Sequence[CustomResource]
) -> None:
    """Wait until the policies among the applied objects are enforced, also for `resources`.

    `applied` are names as `kubectl --output=name` prints them.
    """
    by_kind = {name.partition(".")[0]: name for name in applied}
    mutating = by_kind.get("mutatingadmissionpolicy")
    if not mutating and "validatingadmissionpolicy" not in by_kind:
        return
    sentinels = _validating_sentinel()
    probes = [_probe(_CONFIG_MAP, "v1", labels={} if mutating else {_PROBE: "labelled"})]
    if mutating:
        version = kubectl.run("get", mutating, "--output=jsonpath={.apiVersion}").stdout
        sentinels += _mutating_sentinel(version, resources)
        probes += [_probe(resource, v) for resource in resources for v in resource.versions]
    manifest = yaml.safe_dump_all(sentinels)
    kubectl.run("apply", "--server-side", _UNCHECKED, "--filename=-", input=manifest)
    try:
        wait_until(
            lambda: _enforced(kubectl, yaml.safe_dump_all(probes)),
            timeout=_ENFORCED_TIMEOUT,
            what="the admission policies to be enforced",
            interval=KUBECTL_INTERVAL,
        )
    finally:
        kubectl.run("delete", "--wait=false", "--filename=-", input=manifest)


def _enforced(kubectl: Kubectl, probes: str) -> bool:
    """Whether the sentinels are enforced: the validating one rejects, and no schema is missing."""
    command = ("create", "--dry-run=server", _UNCHECKED, "--filename=-")
    said = kubectl.run(*command, input=probes, check=False).stderr
    return _VALIDATING in said and _MUTATING not in said and _NO_SCHEMA not in said


def _probe(
    resource: CustomResource, version: str, labels: dict[str, str] | None = None
) -> dict[str, Any]:
    probe = _object(f"{resource.group}/{version}".lstrip("/"), resource.kind, _PROBE)
    probe["metadata"]["labels"] = labels or {}
    if resource.namespaced:
        probe["metadata"]["namespace"] = "default"
    return probe


def _validating_sentinel() -> list[dict[str, Any]]:
    """Return a policy that rejects a probe with a label."""
    unlabelled = f"!has(object.metadata.labels) || !('{_PROBE}' in object.metadata.labels)"
    validation = {"expression": unlabelled, "message": "the sentinel is on duty"}
    spec = {**_matching([_CONFIG_MAP]), "validations": [validation]}
    binding = {"policyName": _VALIDATING, "validationActions": ["Deny"]}
    return _policy(
        "admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy", _VALIDATING, spec, binding
    )


def _mutating_sentinel(version: str, resources: Sequence[CustomResource]) -> list[dict[str, Any]]:
    """Return a policy that adds this label to probes. `version` is its `apiVersion`."""
    label = f'Object{{metadata: Object.metadata{{labels: {{"{_PROBE}": "labelled"}}}}}}'
    mutation = {"patchType": "ApplyConfiguration", "applyConfiguration": {"expression": label}}
    spec = {
        **_matching([_CONFIG_MAP, *resources]),
        "reinvocationPolicy": "Never",
        "mutations": [mutation],
    }
    return _policy(version, "MutatingAdmissionPolicy", _MUTATING, spec, {"policyName": _MUTATING})


def _matching(resources: Iterable[CustomResource]) -> dict[str, Any]:
    rules = [
        {
            "apiGroups": [resource.group],
            "apiVersions": list(resource.versions),
            "operations": ["CREATE"],
            "resources": [resource.plural],
        }
        for resource in resources
    ]
    condition = {"name": "probe", "expression": f"object.metadata.name == '{_PROBE}'"}
    return {"matchConstraints": {"resourceRules": rules}, "matchConditions": [condition]}


def _policy(
    version: str, kind: str, name: str, spec: dict[str, Any], binding: dict[str, Any]
) -> list[dict[str, Any]]:
    return [
        {**_object(version, kind, name), "spec": spec},
        {**_object(version, f"{kind}Binding", name), "spec": binding},
    ]


def _object(api_version: str, kind: str, name: str) -> dict[str, Any]:
    return {"apiVersion": api_version, "kind": kind, "metadata": {"name": name}}
