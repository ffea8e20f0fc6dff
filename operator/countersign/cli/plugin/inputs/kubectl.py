"""Runs the user's kubectl to get a manifest from it."""

import io
import os
import shutil
import subprocess
from collections.abc import Mapping, Sequence

from countersign.client.errors import ClientError
from countersign.errors import ConfigError
from countersign.text.files import read_stream
from countersign.text.untrusted import clip

_TIMEOUT = 60


def output_of(
    arguments: Sequence[str],
    purpose: str,
    *,
    stdin: str = "",
    environment: Mapping[str, str] | None = None,
) -> str:
    """Run kubectl without a shell or a terminal, and return its output. Raises ``ClientError``.

    ``purpose`` completes the message "Cannot …". ``environment`` is added to that of this process.
    """
    kubectl = shutil.which("kubectl")
    if kubectl is None:
        raise ClientError(f"Cannot {purpose}: kubectl is not on the PATH. Install it.")
    try:
        done = subprocess.run(
            [kubectl, *arguments],
            input=stdin.encode(),
            capture_output=True,
            env={**os.environ, **(environment or {})},
            timeout=_TIMEOUT,
            check=False,
        )
        text = read_stream(io.BytesIO(done.stdout))
    except subprocess.TimeoutExpired as error:
        raise ClientError(
            f"Cannot {purpose}: kubectl did not finish within {_TIMEOUT} seconds. Try again."
        ) from error
    except (OSError, ConfigError) as error:
        raise ClientError(f"Cannot {purpose}: {error}.") from error
    if done.returncode:
        why = done.stderr.decode("utf-8", "replace").strip().rpartition("error: ")[2]
        raise ClientError(f"Cannot {purpose}: {clip(why)}")
    return text
