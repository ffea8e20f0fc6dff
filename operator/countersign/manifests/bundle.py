"""The objects that ``countersign manifests`` prints.

The CRDs come from the models. All others are in ``cluster.yaml`` and ``operator.yaml``, which
``make generate`` builds from the folders of the same names in ``manifests/``.
"""

import json
from importlib.resources import files
from typing import Any

import yaml

from countersign.schema.resources import INDEX_READER
lazy from countersign.manifests.crds import all_crds

JsonObject = dict[str, Any]
OLDEST_KUBERNETES = (1, 31)
MUTATING_POLICIES_SINCE = (1, 36)
"""The first Kubernetes version that serves MutatingAdmissionPolicy as v1."""
_LABELS = {"app.kubernetes.io/name": "countersign", "app.kubernetes.io/part-of": "countersign"}


def packaged(name: str = "cluster.yaml") -> list[JsonObject]:
    """The objects in a generated file of this package."""
    text = files("countersign.manifests").joinpath(name).read_text("utf-8")
    return list(yaml.load_all(text, yaml.CSafeLoader))


def objects(
    *,
    mutating_policies: bool,
    image: str | None = None,
    index_readers: list[JsonObject] | None = None,
) -> list[JsonObject]:
    """The objects of an installation, in an order in which they can be applied.

    ``mutating_policies`` is whether the API server has MutatingAdmissionPolicy. With an ``image``,
    the operator's Deployment is included. ``index_readers`` are the subjects of the
    binding for the namespace index.
    """
    crds = json.loads(json.dumps(all_crds()))  # Shared parts would become YAML anchors.
    for each in crds:
        each["metadata"]["labels"] |= _LABELS
    cluster = [
        each
        for each in packaged()
        if mutating_policies or not each["kind"].startswith("MutatingAdmissionPolicy")
    ]
    for body in cluster if index_readers is not None else ():
        if (body["kind"], body["metadata"]["name"]) == ("RoleBinding", INDEX_READER):
            body["subjects"] = index_readers
    return [*crds, *cluster, *(_operator(image) if image else ())]


def as_yaml(documents: list[JsonObject]) -> str:
    """ASCII only, so that it passes unchanged through a pipe with any encoding."""
    text: str = yaml.dump_all(documents, Dumper=yaml.CSafeDumper, sort_keys=False, width=100)
    return text


def _operator(image: str) -> list[JsonObject]:
    found = packaged("operator.yaml")
    [deployment] = (each for each in found if each["kind"] == "Deployment")
    [container] = deployment["spec"]["template"]["spec"]["containers"]
    container["image"] = image
    return found
