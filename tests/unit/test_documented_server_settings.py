"""The reference lists the settings that the server has."""

import re
from pathlib import Path

from pydantic.fields import FieldInfo

from countersign.server.settings import ServerSettings

PAGE = Path(__file__).parents[2] / "docs/reference/settings.md"
ROW = re.compile(r"^\| `COUNTERSIGN_SERVER_(\w+)` \| ([^|]*) \|", re.MULTILINE)


def default(field: FieldInfo) -> str:
    if field.is_required():
        return "required"
    return "none" if field.default in (None, "") else f"`{str(field.default).lower()}`"


def test_every_setting_of_the_server_is_documented_with_its_default() -> None:
    expected = {name.upper(): default(field) for name, field in ServerSettings.model_fields.items()}
    assert dict(ROW.findall(PAGE.read_text())) == expected
