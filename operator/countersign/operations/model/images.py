"""References to container images, and the fields that have them."""

import re

from countersign.operations.model.field_path import FieldPath

_IMAGE = re.compile(r"(.*?)(?::([^:/@]+))?(?:@(.+))?")
_NO_HOST = re.compile(r"(?!localhost$)[^.:A-Z]*")
_DOCKER_HUB = "docker.io"
_REFERENCE = re.compile(
    r"(?:[\w.-]++(?::\d++)?/)?[a-z0-9][a-z0-9._/-]*+(?::[\w.-]++)?(?:@\w++:\w++)?"
)
_FREE_TEXT = ("data|binaryData|stringData", "**.metadata", "**.env")
"""Only an application knows what these mean, whatever their keys are."""
_NAMED_AS_IMAGE = ("**.image|imageName|*Image", "**.volumes.*.image.reference")
_PARTS_OF_IMAGE = "**.repository|registry|newName"
"""The keys with which charts and Kustomize usually choose where an image comes from."""


def is_image(path: FieldPath, *values: object) -> bool:
    """Whether a field names a container image. ``values`` are its old and its new value.

    A custom kind can call such a field anything, so it also counts if its values look like images.
    """
    if path.is_within(*_FREE_TEXT):
        return False
    if path.matches(*_NAMED_AS_IMAGE):
        return True
    texts = [value for value in values if isinstance(value, str)]
    if not all(map(_REFERENCE.fullmatch, texts)):
        return False
    # An address such as db:5432 has no slash, and a key such as example.com/tier has no version.
    return any("/" in text for text in texts) and any(split_image(text)[1] for text in texts)


def may_choose_repository(path: FieldPath, before: str | None, after: str | None) -> bool:
    """Whether a change can decide where an image comes from, and not only its version."""
    if path.matches(_PARTS_OF_IMAGE):
        return True
    is_same = before and after and repository_of(before) == repository_of(after)
    return not is_same and is_image(path, before, after)


def split_image(image: str) -> tuple[str, str]:
    """The repository and the version of an image: its tag, the start of its digest, or empty."""
    found = _IMAGE.fullmatch(image)
    if found is None:
        return image, ""
    return found[1], found[2] or (found[3] or "")[:19]


def short_image(before: str | None, after: str) -> str:
    """Name a new image by its version, unless approvers have to notice another repository."""
    (old, _), (new, version) = split_image(before or ""), split_image(after)
    return version if version and old == new else after


def repository_of(image: str) -> str:
    """Return the registry and the repository of an image, as container runtimes read them.

    The first part of the name is a host only if it has a dot, a port or a capital letter.
    """
    name = image.partition("@")[0]
    host, slash, path = name.partition("/")
    if not slash or _NO_HOST.fullmatch(host):
        host, path = _DOCKER_HUB, name
    path = path.partition(":")[0]
    return f"{host}/library/{path}" if host == _DOCKER_HUB and "/" not in path else f"{host}/{path}"
