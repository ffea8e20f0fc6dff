"""What is in `manifests/`."""

from pathlib import Path
from typing import Any

import yaml

MANIFESTS = Path(__file__).parents[3] / "manifests"


def documents(file: Path) -> list[dict[str, Any]]:
    """The objects in a file."""
    return list(yaml.load_all(file.read_text(), yaml.CSafeLoader))
