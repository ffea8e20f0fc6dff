"""Encodes the bodies of requests. The API server reads that of a server-side apply as YAML."""

import json
import re
from typing import Any


def as_yaml(body: Any) -> bytes:
    """JSON that is also YAML, which has no surrogate pairs and no raw control characters."""
    text = json.dumps(body, ensure_ascii=False)
    return re.sub(r"[\x7f-\uffff]", lambda match: f"\\u{ord(match[0]):04x}", text).encode()
