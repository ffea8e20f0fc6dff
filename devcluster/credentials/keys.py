"""Creates private keys without a cryptography library."""

import base64
import secrets
import textwrap

_P256_ORDER = 0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551
_P256_OID = bytes.fromhex("06082a8648ce3d030107")


def signing_key() -> str:
    """Create a P-256 private key in PEM format (RFC 5915), without the optional public key."""
    scalar = secrets.randbelow(_P256_ORDER - 1) + 1
    der = _tag(0x30, _tag(0x02, b"\x01") + _tag(0x04, scalar.to_bytes(32)) + _tag(0xA0, _P256_OID))
    body = "\n".join(textwrap.wrap(base64.b64encode(der).decode(), 64))
    return f"-----BEGIN EC PRIVATE KEY-----\n{body}\n-----END EC PRIVATE KEY-----\n"


def _tag(tag: int, content: bytes) -> bytes:
    """Encode a DER value of less than 128 bytes."""
    return bytes((tag, len(content))) + content
