"""Finds passwords and tokens in proposals, in objects and in the output of programs.

Anyone who can read a request can read all of it. So a proposal with a password is rejected, and
old values and output are shown without passwords. They are recognized by the name next to a value,
or by the form of a well-known token. This prevents accidents, but does not stop a user from
publishing a secret on purpose.

A requester can overrule a wrong guess with ``spec.notPasswords``, so rare cases need no rule here.
"""

import re
import shlex
from collections.abc import Iterator, Sequence
from contextlib import suppress
from itertools import takewhile
from typing import Any, NamedTuple

from countersign.operations.model.change import HIDDEN
from countersign.text.documents import DocumentError, documents

PRIVATE_KEY = "a private key"
"""The name of a ``Password`` that is recognized by its form, wherever it is."""

TOKEN_FORMS = (
    r"\b([rs]k_(live|test)|whsec|github_pat)_\w{20}",  # Stripe and GitHub
    r"\b(gh[oprsu]_|npm_|hf_|sk-)[^\W_]{32}",  # GitHub, npm, Hugging Face and OpenAI
    r"\bsk-(ant|proj|svcacct|admin)-[\w-]{40}",  # Anthropic and OpenAI
    r"\b(gl(pat|dt|rt|ptt)-|xox[abeprs]-\d|xapp-\d|GOCSPX-)[\w-]{20}",  # GitLab, Slack and Google
    r"\bAIza[\w-]{35}",  # Google
    r"\bA[KS]IA[A-Z\d]{16}\b",  # AWS
    r"\bSG\.[\w-]{22}\.[\w-]{43}",  # SendGrid
    r"\beyJ[\w-]{8,250}\.eyJ",  # A JSON Web Token
    r"hooks\.slack\.com/\w+/T[\w/]{30}",
    r"discord(app)?\.com/api/webhooks/\d+/[\w-]{40}",
    r"/IncomingWebhook/\w{32}",  # A connector of Teams
    r"\bsig=[\w%-]{40}",  # A workflow of Teams, or another signed URL of Azure
)
"""The beginnings of well-known tokens and webhook URLs. ``passwords_in`` reports every match.

The API server evaluates them too, so they must be short, and mean the same in Go's RE2 as they do
here with ``re.ASCII``.
"""
_TOKEN = re.compile(rf"(?:{'|'.join(TOKEN_FORMS)})(?:\.?[\w%+/=-])*+", re.ASCII)
_UNNAMED_TOKEN = "token"  # noqa: S105 - it is the name for spec.notPasswords

COMMON_NAMES = r"passw(?:or)?d|passphrase|token|(?:access|api|secret)[-_]?key"
"""At the end of a name, these need no look at what precedes them. Admission knows them too."""
_NAME = (
    r"(?=[acemprst])"  # The first letters of all names. This makes the search three times faster.
    rf"(?:{COMMON_NAMES}|(?<![a-z])pass|requirepass|(?<=[_-])pwd|credentials?"
    r"|(?<!existing)(?<!\d:)secret"  # The ARN of a secret has the number of an account before it.
    r"|(?:access|account|api|auth|encryption|master|private|secret|shared|signing)[-_]?key(?:_base)?)"
)
_GAP = r"[ \t]{0,40}+"  # Configuration files align their values.
_IS = rf"""(?:\\?["'])?{_GAP}(?:=>?+|:(?!\?|-\}})){_GAP}"""  # Not ${TOKEN:?} or ${TOKEN:-}.
_ABOUT = (
    r"alg|annotation|arn|attribute|audience|backend|class|cmd|command|dir|enc(?:od|rypt)|endpoint"
    r"|env|expir|field|file|format|hash(?:er|ing)|header|hint|host|ids?(?![a-z])|issuer|label|length"
    r"|location|message|method|mode|mount|name|path|pattern|policy|prefix|project|prompt|provider"
    r"|ref|regex|region|reset|scheme|selector|source|store|suffix|template|ttl|type|ur[il]|user|version"
)
"""After a telling word, these begin a word that makes the value a fact about a secret."""
_NEXT_WORD = r"(?:[_.-]|(?-i:(?<=[a-z])(?=[A-Z])))"
_MORE_WORDS = (
    rf"(?=[\d_.-]|(?-i:(?<=[a-z])[A-Z]))(?![\w.-]{{0,40}}?{_NEXT_WORD}(?:{_ABOUT}))[\w.-]{{1,40}}+"
)
"""The rest of a name such as DB_PASSWORD_REPLICA, but not of PASSWORD_FILE or TOKENIZER."""
_END = r"""(?![^\s"',;&|\\])"""
_NO_SETTING = (
    r"""(?!\\?["']?(?-i:"""
    rf"(?:[\d.]{{1,9}}+[a-zA-Z%]{{0,2}}+){{1,3}}+{_END}"  # A number, a quantity or a duration.
    r"|[a-z][a-z\d./_-]{0,200}+[:@][\w/]|[.~]{0,2}/))"  # A URL, an image or a path.
)
_NO_WORDS = (
    rf"""(?!\\?["']?(?-i:[A-Z]?[a-z]{{2,16}}+|[A-Z]{{1,12}}+(?![a-z])|[-_./:]){{1,12}}+{_END})"""
)
SETTING = r"(?:true|false|yes|no|none|null|required|\d{1,5})"
_VALUE = (
    rf"((?!{SETTING}\b)"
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
        rf"(?:^|\s)--?+(?!no-)[\w.-]{{0,40}}{_NAME}[ \t](?!-)",  # --password …
        # Inside a name, a word tells less: token-service:3f2a9c1 is an image. So the value counts.
        rf"passw(?:or)?d(?=_){_MORE_WORDS}(?!:\w){_IS}{_NO_SETTING}",
        rf"{_NAME}{_MORE_WORDS}(?!:\w){_IS}{_NO_SETTING}{_NO_WORDS}",
        rf"(?:^|\s)--(?!no-)[\w.-]{{0,40}}{_NAME}{_MORE_WORDS}[ \t](?!-){_NO_SETTING}{_NO_WORDS}",
        rf"""\b(?:requirepass|masterauth)[ \t]{_GAP}(?=["']|\S{{1,256}}+{_GAP}\r?(?m:$))""",
        rf"(?:authorization|cookie){_IS}(?:(?:apikey|basic|bearer|token)[ \t])?+",
        r"\bbearer[ \t](?=[\w.~+/=-]{20})",
        # postgres://web:…@db, but not the port in http://web:80/a@b.
        r"://[^/\s:@\[]{0,64}:(?!\d{1,5}[/?\"',])/?(?=[^\s@]{1,256}@)",
        r"\w:(?=[^\s:@]{1,256}@tcp\()",  # Go's MySQL driver: web:…@tcp(db)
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
_ELEMENT = re.compile(rf"({_NAME}>)([^\s<][^<\n]{{0,256}}+)(?=</)", re.IGNORECASE)  # XML
_PRIVATE_KEY = re.compile(
    r"(-----BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----"
    r"|LS0tLS1CRUdJTiB(?:QUklWQVRF|SU0EgUFJJ|FQyBQUklW|PUEVOU1NI))"  # The same in base64.
    r"((?:[^-]|-(?!----))+)"
)
_NO_LITERAL = re.compile(
    r"[\w.]++(?:[(\[]|\(\))$"  # A function call, up to its first quote.
    # A variable, a template, a reference to a store, a setting, a path or a placeholder.
    r"""|[\s\\"']*+(?:(?i:basic|bearer|token) )?(?:"""
    r"""(?:\$\w++)++(?![^\s"'\\/:.])|\$[{(]|`cat\b|\{\{|<%|arn:|op:/|vault:"""
    rf"""|(?:(?i:{SETTING})|/[a-z._][\w./-]*|[*{{}}\[\]]*|\(hidden\))[\s\\"']*$)"""
)
_QUOTES = "\\\"'"
_OBJECT_NAME = r"[a-z]{1,30}|[a-z0-9]{1,20}(?:[-._/][a-z0-9]{1,20})+"
_REFERENCES = tuple(
    (re.compile(name), re.compile(value))
    for name, value in (
        (r"(?i:(?<![a-z])(?:ca|ca-from|cert|existing|pull|ssl|tls)[-_]?secret)$", _OBJECT_NAME),
        (r"[a-z](?:CA|Cert|Pull|SSL|TLS)Secret$|[.a-z]/auth-secret$|-by-cookie$", _OBJECT_NAME),
        (r"passwordSecret/password$", _OBJECT_NAME),  # Strimzi
        (r"[sS]pec/data/(?:match/)?secretKey$", r"[\w.-]+"),  # External Secrets
        (r"encryptedData/", r"[A-Za-z0-9+/]{300,}=*"),  # Sealed Secrets
        (r"checksum/", r"[0-9a-f]{40}|[0-9a-f]{64}"),  # With this, Helm charts restart pods.
        (r"(?<![A-Za-z])(?i:max|min|num)(?:[-_]|[A-Z][a-z])", r"[0-9]{1,9}"),
    )
)
"""The names or paths of fields, and their values, that only refer to a secret or count tokens."""
_SECRET_KEY = re.compile(
    rf"(?:{_NAME}(?:{_MORE_WORDS})?|^pwd|authorization|cookie)$", re.IGNORECASE
)
_WORD = re.compile(r"[\w./-]*", re.ASCII)
_URL_HOLDER = re.compile(r"""([\w./-]+)["']?[ \t]?[:=][ \t]?["']?[\w+:]+$""", re.ASCII)
_TOKEN_HOLDER = re.compile(
    r"""(?<![\w./-])([\w./-]++)["']?[ \t]?[:=][ \t]?["']?(?:\w++://\S*+)?\Z""", re.ASCII
)
_QUOTED_OR_COMMENT = re.compile(r"""'[^'\n]*+'?|"(?:[^"\\\n]|\\.)*+"?|(#[^\n\\]*)""")
LONGEST_NAME, _LONGEST_PATH, _LONGEST_URL = 100, 300, 500
_DOCUMENT_LEVELS = 2
"""A manifest, and a JSON text in it."""


class Password(NamedTuple):
    """A value that looks secret, and the name next to it, such as a field, a flag or a program."""

    name: str
    value: str


def without_secrets(text: str) -> str:
    """Replace each password or token by ``(hidden)``. In doubt, it hides a value."""
    for pattern in (*_VALUES, _ELEMENT, _PRIVATE_KEY):
        text = pattern.sub(rf"\1{HIDDEN}", text)
    return _TOKEN.sub(HIDDEN, text)


def passwords_in(value: Any, path: Sequence[str] = ()) -> Iterator[Password]:
    """Yield the passwords in a text or a JSON value, which is at ``path`` in its object."""
    text = "\n".join(_texts(value, _joined("", path), _DOCUMENT_LEVELS))
    for match in _PRIVATE_KEY.finditer(text):
        if not _NO_LITERAL.match(match[2]):
            yield Password(PRIVATE_KEY, match[2])
    reported: set[str] = set()
    for password in _named_passwords(text):
        reported.update(match[0] for match in _TOKEN.finditer(password.value))
        yield password
    # The fields have the better names, but they lack references and the keys of nested maps.
    for match in _TOKEN.finditer("\n".join((text, *_strings(value)))):
        if match[0] not in reported:
            reported.add(match[0])
            yield Password(_holder_of(match), match[0])


def contains_secret(value: Any, path: Sequence[str] = ()) -> bool:
    return any(passwords_in(value, path))


def comments_in(text: str) -> str:
    """Return the comments of a command or of YAML, which are stored although they mean nothing."""
    return "\n".join(filter(None, _QUOTED_OR_COMMENT.findall(text)))


def _named_passwords(text: str) -> Iterator[Password]:
    for pattern in (*_VALUES, _ELEMENT):
        for match in pattern.finditer(text):
            password = Password(_showable(_name_of(match)), match[2].strip(_QUOTES))
            if not (_NO_LITERAL.match(match[2]) or _is_reference(*password)):
                yield password


def _holder_of(token: re.Match[str]) -> str:
    """Return the field or variable whose value is a token, or a URL with it."""
    before = token.string[max(token.start() - _LONGEST_URL, 0) : token.start()]
    holder = _TOKEN_HOLDER.search(before)
    return _showable(holder[1])[-LONGEST_NAME:] if holder else _UNNAMED_TOKEN


def _showable(name: str) -> str:
    """Errors repeat the name, so it must not be a token itself."""
    return _UNNAMED_TOKEN if _TOKEN.search(name) else name


def _strings(value: Any) -> Iterator[str]:
    """Yield the keys and texts of a JSON value as they are written."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, (dict, list, tuple)):
        for item in value.items() if isinstance(value, dict) else value:
            yield from _strings(item)


def _is_reference(name: str, value: str) -> bool:
    return any(names.search(name) and values.fullmatch(value) for names, values in _REFERENCES)


def _name_of(match: re.Match[str]) -> str:
    """Return the whole first word of a match, or the field that holds its URL."""
    start = match.end(1) - len(match[1].lstrip(" \t\n;"))
    before = match.string[max(start - LONGEST_NAME, 0) : start]
    if match[1].startswith("://"):
        return holder[1] if (holder := _URL_HOLDER.search(before)) else "URL"
    left, right = (_WORD.findall(part)[0] for part in (before[::-1], match[1].lstrip(" \t\n;")))
    return f"{left[::-1]}{right}"[-LONGEST_NAME:]


def _joined(path: str, keys: Sequence[Any]) -> str:
    """Append keys to a path, without the indexes of lists and the ``value`` of a variable."""
    names = (key for key in map(str, keys) if not key.isdecimal() and key not in ("", "-", "value"))
    return "\0".join((*filter(None, [path]), *names))[-_LONGEST_PATH:]


def _texts(value: Any, path: str, levels: int) -> Iterator[str]:
    """Yield each field of a JSON value as ``name=value``, and the words of each list as one text.

    ``levels`` is how many documents within documents are parsed.
    """
    if isinstance(value, dict):
        for key, item in value.items():
            yield from _texts(item, _joined(path, _keys_of(key, value)), levels)
    elif isinstance(value, (list, tuple)):
        words = [str(item) for item in value if _is_word(item)]
        # In quotes, any word can be a value.
        yield from dict.fromkeys((" ".join(words), shlex.join(words)))
        for item in (item for item in value if not _is_word(item)):
            yield from _texts(item, path, levels)
    elif not _is_reference(path.replace("\0", "/"), str(value)):
        yield from _field_texts(path, str(value), levels)


def _keys_of(key: str, entry: dict[str, Any]) -> Sequence[Any]:
    """Return the field that a member of a map is about: usually its own key.

    The ``value`` of a variable, of a JSON patch or of a reverse patch belongs to another field.
    """
    path = entry.get("path")
    if key == "value" and "name" in entry:
        return [entry["name"]]
    if key == "value" and isinstance(path, str):
        return [part.replace("~1", "/") for part in path.split("/")]
    if not isinstance(path, list) or key not in ("path", "value", "was", "after"):
        return [key]
    if key == "path":  # It selects elements of the list at its beginning.
        return list(takewhile(lambda part: isinstance(part, str), path))
    return [part.get("name", "") if isinstance(part, dict) else part for part in path]


def _is_word(item: Any) -> bool:
    return isinstance(item, int) or (isinstance(item, str) and not _is_document(item))


def _is_document(text: str) -> bool:
    return text.startswith(("{", "[")) and text.rstrip().endswith(("}", "]"))


def _field_texts(path: str, text: str, levels: int) -> Iterator[str]:
    key = path.rpartition("\0")[2]
    if _SECRET_KEY.search(key) and "\n" not in text.strip():  # It can start with any character.
        yield '{}="{}"'.format(key, text.strip().replace('"', "'"))
    if levels and (_is_document(text) or key in ("patch", "manifest")):
        with suppress(DocumentError):
            parsed = documents(text)
            yield comments_in(text)
            yield from _texts(parsed, "", levels - 1)
            return
    yield f"{key}={text}" if key else text
