"""Orders the changes that no rule calls dangerous, by how likely they are to matter.

This is a guess from names and values. It only decides what is shown first, and never the risk.
"""

from __future__ import annotations

import re

from countersign.operations.objects.quantities import amount
from countersign.view.model import Rank

_METADATA = re.compile(r"(?:spec\.[\w.]*)?metadata\.(?:labels|annotations)")
_SETTING = re.compile(r"^(?:data|binaryData|stringData)\b|\.env\[")
_AMOUNT = re.compile(r"(?:[rR]eplicas|Seconds|Limit|Threshold)$|\.resources\.")
_CONNECTION = re.compile(r"(?i)host|url|addr|endpoint|dsn|(?<![a-z])port|auth|tls|ssl|://")
_DEFAULTED = re.compile(
    r"\.(?:protocol|nodePort|allocateLoadBalancerNodePorts|externalTrafficPolicy|defaultMode)$"
)
"""The API server usually fills these in, next to the field that the requester has set."""
_NUMBER = re.compile(r"(\d{1,15}(?:\.\d{1,15})?)")
_SWITCH = re.compile(r"""(?i)\b(?:true|false|on|off|none|0)["';,]*$""")
_LONGEST = 200


def field_rank(path: str, name: str, before: str | None, after: str | None) -> Rank:
    if _METADATA.match(path):
        is_for_controller = "annotations" in path and "/" in name
        if not is_for_controller:
            return Rank.METADATA if before is None or "annotations" in path else Rank.CHANGE
    if after is None:
        return Rank.CHANGE if ".rollingUpdate." in path else Rank.REMOVAL  # With a new type.
    if path.endswith(".image"):
        return _image_rank(before or "", after)
    if _SETTING.search(path) or _METADATA.match(path):
        return setting_rank(name, before, after)
    old, new = amount(before or ""), amount(after)
    if _AMOUNT.search(path) and old and new and old < new:
        return Rank.ADDITION if new <= 2 * old else Rank.CHANGE
    return Rank.ADDITION if before is None and _DEFAULTED.search(path) else Rank.BEHAVIOR


def setting_rank(name: str, before: str | None, after: str) -> Rank:
    """Rank a value that only an application understands. A number that moves a little is last."""
    is_notable = _CONNECTION.search(f"{name} {after[:_LONGEST]}") or _SWITCH.search(after[-20:])
    if before is None:
        return Rank.CHANGE if is_notable else Rank.ADDITION
    if is_notable:
        return Rank.BEHAVIOR
    old, new = _NUMBER.split(before[:_LONGEST]), _NUMBER.split(after[:_LONGEST])
    if len(old) != len(new) or old[0] != new[0] or len(old) == 1:
        return Rank.CHANGE
    numbers = zip(map(float, old[1::2]), map(float, new[1::2]), strict=True)
    is_slight = old[::2] == new[::2] and all(was / 2 <= now <= was * 2 for was, now in numbers)
    return Rank.ADDITION if is_slight else Rank.BEHAVIOR


def _image_rank(before: str, after: str) -> Rank:
    """A later version with the same first number is routine, unlike a downgrade or ``latest``."""
    old, new = ([*map(int, re.findall(r"\d{1,15}", tag_of(image)))] for image in (before, after))
    return Rank.ADDITION if old[:1] == new[:1] and old < new else Rank.BEHAVIOR


def tag_of(image: str) -> str:
    """Return what follows the repository and its colon; empty if nothing does."""
    name, _, tag = image.rpartition("/")[2].partition(":")
    return "" if "@" in name else tag
