"""Parses checks: ``sleep``, and kubectl's ``wait``, ``rollout status`` and ``get``.

All functions raise ``ParseError`` or ``ValidationError``.
"""

from __future__ import annotations

import math
import re
from collections.abc import Sequence

from countersign.api.duration import parse_duration
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.target import Target
from countersign.operations.model.wait import Wait
from countersign.operations.objects.json_path import is_status_path
from countersign.parsing.arguments import Arguments, reject_other_flags
from countersign.parsing.rejection import ParseError, RejectionClass, quote
from countersign.parsing.targets import parse_targets, select_all

_SLEEP = re.compile(r"([0-9]{1,6}(?:\.[0-9]{1,6})?)([smh]?)")
_CONDITION = re.compile(r"condition=([\w./-]{1,316})(?:=(\w{1,32}))?", re.ASCII | re.IGNORECASE)
_WAIT_FLAGS = frozenset({"namespace", "selector", "all"})
_KUBECTL_WAIT_SECONDS = 30
_ROLLOUT_SECONDS = 300
"""kubectl would wait forever."""
_ROLLED_OUT = ("Deployment", "StatefulSet", "DaemonSet")
_JSON_PATH = re.compile(r"jsonpath=(?:\{\.?([^{}]++)\}|\.?([^{}=]++))(?:=([^=\n]++))?")
_GET_FLAGS = frozenset(
    {"label-columns", "namespace", "no-headers", "show-kind", "show-labels", "sort-by", "watch"}
)


def sleep(words: Sequence[str]) -> Wait:
    duration = _SLEEP.fullmatch(words[0]) if len(words) == 1 else None
    if duration is None:
        raise ParseError("sleep requires one duration. For example, write sleep 30 or sleep 2m.")
    return Wait(until="time", seconds=_seconds(duration[1] + (duration[2] or "s")))


def kubectl_get(arguments: Arguments) -> Wait:
    """Parse a ``kubectl get`` of named objects, which fails unless all of them exist."""
    reject_other_flags(arguments, _GET_FLAGS)
    return Wait.until_created(_targets(arguments), seconds=0)


def kubectl_wait(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"for", *_WAIT_FLAGS})
    wanted, timeout, targets = (
        arguments.value("for") or "",
        timeout_of(arguments),
        _targets(arguments),
    )
    seconds = _KUBECTL_WAIT_SECONDS if timeout is None else timeout
    if wanted.lower() == "create":
        return Wait.until_created(targets, seconds)
    if wanted.lower() == "delete":
        return Wait(until="deleted", seconds=seconds, targets=targets)
    if wanted.startswith("jsonpath="):
        return _for_value(wanted, targets, seconds)
    if (condition := _CONDITION.fullmatch(wanted)) is None:
        raise ParseError(
            "kubectl wait requires --for=condition=NAME, --for=create, --for=delete or "
            "--for=jsonpath. Write one of those.",
            RejectionClass.UNSUPPORTED,
        )
    text = f"{condition[1]}={condition[2] or 'True'}"
    return Wait(until="condition", seconds=seconds, targets=targets, condition=text)


def _for_value(wanted: str, targets: tuple[Target, ...], seconds: int) -> Wait:
    """Parse ``--for=jsonpath``. Decision 28 explains what it may read."""
    parts = _JSON_PATH.fullmatch(wanted)
    path = f".{parts[1] or parts[2]}" if parts else ""
    has_data = any(target.kind in ("ConfigMap", "Secret") for target in targets)
    if parts is None or has_data or not is_status_path(path):
        raise ParseError(
            "--for=jsonpath can read one field below .status, and no Secret or ConfigMap. Write a "
            """path of keys, [0] and [?(@.type=="Ready")], as in """
            "--for=jsonpath='{.status.phase}'=Running.",
            RejectionClass.UNSUPPORTED,
        )
    value = parts[3] and parts[3].strip("'\"")
    return Wait(
        until="condition",
        seconds=seconds,
        targets=targets,
        condition=path if value is None else f"{path}={value}",
        json_path=path,
        value=value,
    )


def rollout_status(arguments: Arguments) -> Wait:
    reject_other_flags(arguments, {"watch", *_WAIT_FLAGS})
    select_all(arguments, arguments.positionals, by_default=_ROLLED_OUT)
    targets = _targets(arguments)
    if any(target.group_kind not in _ROLLED_OUT for target in targets):
        raise ParseError(
            "rollout status works only on a Deployment, StatefulSet or DaemonSet. For other "
            "kinds, add a step with kubectl wait.",
            RejectionClass.UNSUPPORTED,
        )
    return Wait(
        until="rolledOut", seconds=timeout_of(arguments) or _ROLLOUT_SECONDS, targets=targets
    )


def _targets(arguments: Arguments) -> tuple[Target, ...]:
    select_all(arguments, arguments.positionals)
    of_any_kind = [OPERATIONS["Label"]]
    return parse_targets(of_any_kind, arguments.positionals, arguments)


def timeout_of(arguments: Arguments) -> int | None:
    """Return the seconds of ``--timeout``; None if a command does not have that flag."""
    text = arguments.value("timeout")
    return None if text is None else _seconds("0s" if text == "0" else text)


def _seconds(duration: str) -> int:
    try:
        return math.ceil(parse_duration(duration).total_seconds())
    except ValueError as error:
        message = f"{quote(duration)} is not a valid duration. For example, write 90s or 5m."
        raise ParseError(message) from error
