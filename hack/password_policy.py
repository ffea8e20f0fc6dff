"""Writes the admission policy that keeps passwords out of requests, from the detector's patterns.

The API server has Go's regular expressions, which cannot look around, and limits their cost by
their length. So the policy has only the commonest forms, and must reject nothing that the detector
accepts. The operator finds the rest, and deletes those requests.
"""

import json
from pathlib import Path

import jinja2

from countersign.api.metadata import ORIGINAL
from countersign.operations.objects.secrets import COMMON_NAMES, SETTING, TOKEN_FORMS
from countersign.parsing.secret_data import NO_SECRETS

POLICY = "manifests/cluster/admission/validating/passwords.yaml"
SEARCHED = 65_536
"""How many characters of a request are searched. With more, an expression would cost too much."""

# NAME=value, or the name and the value of a variable in YAML or JSON.
_NAME = rf"""(?i)(?:{COMMON_NAMES})(?:=|["']?,?\s+"?value"?: ?|","value":)["']?"""
_ENTRY = r"""["']?[\w.-]+["']?: ?["']?[^\s"',}]"""
PATTERNS = {
    "token": "|".join(TOKEN_FORMS),
    "private_key": r"-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\s|\\n)+[A-Za-z0-9+/]{40}",
    "in_url": r"://[\w.-]{1,64}:[A-Za-z][\w.+-]{7,200}@",
    "named": rf"""{_NAME}[A-Za-z0-9][\w+-]{{5,38}}(?:[\s"',}}]|$)""",
    "setting": rf"{_NAME}(?:{SETTING}|\d+)\b",
    "create_secret": r"\bcreate +secret .*--(?:from-literal|docker-password)\b",
    "patch_secret": r"\bpatch +secrets?[ /]",
    # The kind must be the object's own. That of a reference is indented, or is in a nested map.
    "secret": r"""(?m:^kind: ["']?Secret["']?\r?$)"""
    r"""|^\s*\{[^{}]*(?:"data": ?\{[^{}]*\},\s*)?"?\bkind"?: ?"?Secret\b""",
    "data": rf"""(?:^|[\s{{,'])"?(?:data|stringData)"?:\s*\{{?\s*{_ENTRY}""",
    "removed_key": r"\bnull\b|: ?~",
}


def password_policy(root: Path) -> str:
    template = jinja2.Template(
        (root / f"{POLICY}.j2").read_text(), trim_blocks=True, keep_trailing_newline=True
    )
    literals = {name: json.dumps(pattern) for name, pattern in PATTERNS.items()}
    return str(
        template.render(**literals, searched=SEARCHED, original=ORIGINAL, no_secrets=NO_SECRETS)
    )
