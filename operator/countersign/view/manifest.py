"""A manifest as YAML, however its requester has written it."""

import yaml

from countersign.errors import RejectedError
from countersign.operations.bases.manifest import read_manifest


class _Dumper(yaml.SafeDumper):
    """Writes texts of several lines as blocks, and repeats values instead of using aliases."""

    def represent_scalar(self, tag: str, value: str, style: str | None = None) -> yaml.ScalarNode:
        return super().represent_scalar(tag, value, "|" if "\n" in value else style)

    def ignore_aliases(self, _data: object) -> bool:
        return True


def as_yaml(manifest: str) -> str:
    """Format the objects of a manifest as YAML; empty if the manifest cannot be read.

    Comments are dropped, because they could mislead approvers.
    """
    try:
        objects = read_manifest(manifest)
    except RejectedError:  # An earlier release has accepted it.
        return ""
    return yaml_of(*objects)


def yaml_of(*documents: object) -> str:
    text = yaml.dump_all(documents, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=1000)
    return str(text).removesuffix("\n")
