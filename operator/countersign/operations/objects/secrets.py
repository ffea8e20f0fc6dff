"""Finds passwords and tokens in proposals and in the output of programs.

Anyone who can read a request can read all of it. So a proposal with a password is rejected, and
output is shown without passwords. They are recognized by the name next to a value. This prevents
accidents, but does not stop a user from publishing a secret on purpose.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Any

from countersign.operations.objects.documents import DocumentError, documents

HIDDEN = "(hidden)"
"""Replaces a secret value."""

_NAME = (
    r"(?=[acempst])"  # The first letters of all names. This makes the search three times faster.
    r"(?:passw(?:or)?d|passphrase|(?<![a-z])pass|(?<=[_-])pwd|token|(?<!existing)secret|credentials?"
    r"|(?:access|account|api|auth|encryption|master|private|secret|shared|signing)[-_]?key)"
)
_IS = r"""(?:\\?["'])?[ \t]?[:=][ \t]?"""
_VALUE = (
    r"""((?!(?:true|false|yes|no|none|null|required|\d{1,5})\b)"""
    r"""(?:"[^"\n]+"|'[^'\n]+'|\\?["']?[^\s"',;&|$/{}()\[\]\\][^\s"',;&|\\]*))"""
)
_CLIENTS = (
    (r"(?:mysql|mariadb)[\w-]{0,20}", r"-p"),
    (r"mongo(?:sh|dump|export|files|import|restore|stat|top)?", r"-p[ \t=]?"),
    (r"beeline|cbq|couchbase-cli|cqlsh|cypher-shell|rabbitmqadmin", r"-p[ \t=]?"),
    (r"nodetool", r"-pw[ \t]"),
    (r"bcp|[io]sql|sqlcmd|tsql", r"-P[ \t]?"),
    (r"(?:keydb|redis|valkey)-cli", r"(?:-a|AUTH|(?i:masterauth|requirepass))[ \t]"),
    (r"rabbitmqctl", r"(?:add_user|authenticate_user|change_password) \S{1,64} "),
    (r"expdp|impdp|sqlplus", r"\w{1,64}/"),
)
"""Database clients, and what precedes a password in their arguments. Elsewhere, -p is a port."""
# After " -- ", the word before was the name of a pod, and another program follows.
_ARGUMENTS = r"""(?>'[^'\n]{0,300}+'|"[^"\n]{0,300}+"|\\\n|(?! -- )[^;&|\n]){0,200}?"""
# A flag, a variable, or the patch in "kubectl patch statefulset mysql -p …".
_NOT_A_VALUE = r"""(?!-|=?\\?(?:"?\$|["']?(?:[{\[]|(?:data|metadata|spec):)|''|""))"""
# All patterns take linear time: repetitions are bounded or cannot match what follows them.
_VALUES = tuple(
    re.compile(f"({before}){_VALUE}", re.IGNORECASE)
    for before in (
        rf"{_NAME}{_IS}",  # DB_PASSWORD=…, "password": …, --token=…
        rf"(?:^|\s)--?[\w.-]{{0,40}}{_NAME}[ \t](?!-)",  # --password …
        rf"(?:authorization|cookie){_IS}(?:(?:basic|bearer)[ \t])?",
        r"\bbearer[ \t](?=[\w.~+/=-]{20})",
        r"://[^/\s:@]{0,64}:(?=[^/\s@]{1,256}@)",  # postgres://web:…@db
        r"(?:^|\s)(?:-[a-z]{0,4}u|--user)[ =]?[\w.@-]{1,64}:",  # curl -u admin:…
        r"\b(?:password|identified[ \t](?:with[ \t]\w{1,40}[ \t])?by)[ \t](?=['\"])",  # SQL
        rf"""\bpwd{_IS}(?=\\?["'][^/$])|;[ ]?pwd=""",  # MongoDB and ODBC, but not a directory.
        r"""\.(?:auth|changeUserPassword)\([^,()\n]{1,70},[ ]?(?=\\?["'][^$])""",  # MongoDB
        r"\b(?-i:{}){}".format(
            "|".join(rf"(?:{name})(?=[\s,]){_ARGUMENTS}[ \t]{before}" for name, before in _CLIENTS),
            _NOT_A_VALUE,
        ),
    )
)
_PRIVATE_KEY = re.compile(r"(-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----)((?:[^-]|-(?!----))+)")
_SECRETS = (*_VALUES, _PRIVATE_KEY)
_QUOTE = r"""(?:\\?["'])?"""
_OBJECT_NAME = rf"""{_QUOTE}[a-z0-9][-a-z0-9./]{{0,316}}(?![^\s"',}}\\]){_QUOTE}"""
_REFERENCE = re.compile(
    # Annotations that name a Secret: nginx.ingress.kubernetes.io/auth-secret.
    rf"[/-](?:auth|ca|ca-from|cert|pull|ssl|tls)-secret(?={_IS}{_OBJECT_NAME})"
    # The hash of a Secret, with which Helm charts restart pods.
    rf"|checksum/[\w.-]{{1,63}}(?={_IS}{_QUOTE}[0-9a-f]{{64}}\b)"
    # The key of a Secret, as Strimzi names it: passwordSecret: {secretName: …, password: KEY}.
    rf"|passwordSecret{_QUOTE}:\s{{0,80}}\{{?\s{{0,80}}"
    rf"(?:{_QUOTE}secretName{_IS}{_OBJECT_NAME},?\s{{0,80}})?{_QUOTE}password"
)
"""Names of fields that look like those of passwords, but whose values only refer to one."""
_NAME_OR_COUNT = re.compile(
    rf"(?<![a-z])(?:ca|cert|existing|pull|ssl|tls)[-_]?secret(?={_IS}(?-i:{_OBJECT_NAME}))"
    rf"""|(?<!erlang_)cookie(?={_IS}{_QUOTE}(?-i:[a-z][a-z_-]{{0,19}})(?![^\s"',}}\\]))"""
    rf"""|(?<![a-z])(?:max|min|num)[\w-]{{0,24}}token(?={_IS}{_QUOTE}[0-9]{{1,9}}(?![^\s"',}}\\]))""",
    re.IGNORECASE,
)
"""Fields that most likely hold the name of a Secret or cookie, or a number of tokens."""
_FIELD = re.compile(
    rf"[\w./-]*(?:{_NAME}|authorization|cookie)(?=(?:{_IS}(?:\w+ )?|[ \t])$)"
    rf"|[\w.-]+(?={_IS}{_QUOTE}[\w+:]+://[^/\s]*$)",  # The variable that holds a URL.
    re.IGNORECASE,
)
_LONGEST_FIELD = 100


def without_secrets(text: str) -> str:
    """Replace each password or token by ``(hidden)``."""
    for pattern in _SECRETS:
        text = pattern.sub(rf"\1{HIDDEN}", text)
    return text


def contains_secret(value: Any) -> bool:
    """Whether a text, or any field of a JSON value, may hold a password, and must be hidden."""
    return _first_secret(_as_text(value)) is not None


def secret_field(value: Any) -> str | None:
    """Name the first password or token for which a proposal is rejected; None if there is none.

    The result is the name next to the value, or "a value" if it has none, never the value itself.
    It accepts more than ``contains_secret``, because users cannot override a rejection.
    """
    return _first_secret(_NAME_OR_COUNT.sub("-", _as_text(value)))


def _as_text(value: Any) -> str:
    return _REFERENCE.sub("-", value if isinstance(value, str) else "\n".join(_texts(value)))


def _first_secret(text: str) -> str | None:
    for pattern in _SECRETS:
        if found := pattern.search(text):
            name = _FIELD.search(text[: found.end(1)][-_LONGEST_FIELD:])
            return name[0] if name else "a value"
    return None


def _texts(value: Any, *, parse: bool = True) -> Iterator[str]:
    """Yield each field of a JSON value as ``name=value``, and the strings of each list as one text.

    With ``parse``, this includes the fields of patches and manifests.
    """
    if isinstance(value, dict):
        for field in ("name", "path"):  # An environment variable, or a step of a JSON patch.
            yield f"{value.get(field)}={value.get('value')}"
        for key, each in value.items():
            if key == "passwordSecret" and isinstance(each, dict) and "secretName" in each:
                yield from _texts({k: v for k, v in each.items() if k != "password"}, parse=parse)
                continue
            if isinstance(each, str):
                yield f"{key}={each}"
            if parse and isinstance(each, str) and key in ("patch", "manifest"):
                yield from _texts(_read(each), parse=False)
            else:
                yield from _texts(each, parse=parse)
    elif isinstance(value, (list, tuple)):
        yield " ".join(each for each in value if isinstance(each, str))
        for each in value:
            yield from _texts(each, parse=parse)


def _read(text: str) -> Any:
    """Parse a patch or manifest; None if it is invalid, which is rejected elsewhere."""
    try:
        return documents(text)
    except DocumentError:
        return None
