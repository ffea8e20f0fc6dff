"""References to container images."""

import re

_IMAGE = re.compile(r"(.*?)(?::([^:/@]+))?(?:@(.+))?")
_NO_HOST = re.compile(r"(?!localhost$)[^.:A-Z]*")
_DOCKER_HUB = "docker.io"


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
