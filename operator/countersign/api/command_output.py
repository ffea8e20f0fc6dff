"""The output and exit code of a command in a container."""

from pydantic import Field

from countersign.cluster.interface import OUTPUT_LIMIT, Printed
from countersign.operations.objects.output import printable
from countersign.schema.models import LeanModel
from countersign.text.untrusted import ending


class CommandOutput(LeanModel):
    """What the last command in a container has printed, and how it ended."""

    exit_code: int | None = Field(default=None, description="Absent if it is unknown.")
    stdout: str = Field(
        default="", description="The end of its standard output.", max_length=OUTPUT_LIMIT
    )
    stderr: str = Field(
        default="", description="The end of its standard error.", max_length=OUTPUT_LIMIT
    )
    truncated: bool = Field(default=False, description="True if the start of either is missing.")
    altered: bool = Field(
        default=False,
        description="True if passwords, control characters or binary data were replaced, or lines "
        "that look like a request's status were marked.",
    )

    @classmethod
    def of(cls, printed: Printed) -> CommandOutput:
        """Convert a command's raw output to the stored form, which is sanitized and shortened."""
        stdout, stderr = printable(printed.stdout), printable(printed.stderr)
        is_binary = "\N{REPLACEMENT CHARACTER}" in stdout + stderr
        return cls(
            exit_code=printed.exit_code,
            stdout=ending(stdout, OUTPUT_LIMIT),
            stderr=ending(stderr, OUTPUT_LIMIT),
            truncated=printed.is_truncated or max(len(stdout), len(stderr)) > OUTPUT_LIMIT,
            altered=is_binary or (stdout, stderr) != (printed.stdout, printed.stderr),
        )
