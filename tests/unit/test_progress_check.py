"""The check of `make lint` that no client reads the raw field `status.progress`."""

from hack.check_progress_reads import lines_that_read_the_field
from tests.support.for_each import for_each


@for_each(
    ("source", "lines"),
    [
        ("request.status.progress", [1]),
        ("pass\nstatus.progress.steps", [2]),
        ('part(item, "status", "progress")', [1]),
        ('item["status"].get("progress")', [1]),
        ("request.progress", []),
        ('"""Reports the progress."""', []),
    ],
)
def test_only_reads_of_the_stored_field_are_found(source, lines):
    assert list(lines_that_read_the_field(source)) == lines
