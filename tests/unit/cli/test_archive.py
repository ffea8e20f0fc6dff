"""``countersign archive``: what it rejects, and what it keeps."""

import json
from pathlib import Path

from typer.testing import CliRunner

from countersign.cli.app import app
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.for_each import for_each
from tests.support.objects.archives import REPORT
from tests.support.objects.builders import item


def archive(*options: str) -> tuple[int, str]:
    """Return the exit status and all output."""
    environment = {"COUNTERSIGN_WATCH_NAMESPACES": '["shop"]'}
    result = CliRunner().invoke(app, ["archive", "--older-than", *options], env=environment)
    return result.exit_code, result.output


def test_requests_that_are_left_are_counted(api: StoringApi, tmp_path: Path) -> None:
    api.put("approvalrequests", item())
    api.objects[REPORT] = {"metadata": {"resourceVersion": "1"}}
    path = f"{tmp_path}/old.jsonl"
    left = f"0 requests moved to {path}.\n1 left: not complete.\n"
    assert archive("7d", "--to", path) == (0, left)
    assert json.loads(api.patches[-1]["data"]["report"])["lastSuccess"]["managed"] == 0


@for_each(
    ("options", "says"),
    [
        (["90d", "--to", "/dev/null"], "is forbidden"),
        (
            ["6d", "--to", "/dev/null"],
            "policies look back 7 days, so requests must be kept that long",
        ),
        (["90d", "--commands-older-than", "6d"], "--commands-older-than 6d: policies look back"),
        (["90d", "--commands-older-than", "7d", "--discard"], "deletes only listed commands"),
        (["90d", "--discard"], "deletes only listed commands"),
        (
            ["90d"],
            "No archive is configured. Add --to FILE, or set COUNTERSIGN_STORE=sql and COUNTERSIGN_STORE_URL",
        ),
    ],
)
def test_archiving_requires_permission_an_age_and_a_destination(
    options: list[str], says: str, api: StoringApi
) -> None:
    api.refuses = (GROUP,)
    status, said = archive(*options)
    assert status == 2
    assert says in said


def test_archiving_requires_an_age() -> None:
    result = CliRunner().invoke(app, ["archive", "--discard"])
    assert (result.exit_code, "Add --older-than AGE" in result.output) == (2, True)
