"""The numbers of the stored formats of a plan, and the limits of its fields."""

FORMAT = 2
"""The format of a plain plan, whose steps are the objects of one action."""
SEQUENCE_FORMAT = 9
"""The format of a sequence, whose steps build on each other or have safeguards."""
SPARING_FORMAT = 5
"""The approvers of a stored plan with a lower format have not seen that a rollback spares steps."""
CAREFUL_FORMAT = 9
"""The approvers of a stored plan with a lower format have seen other responses to a failure."""
MAX_STEPS = 32
MAX_NAMES = 32
MAX_AFFECTED = 2 * MAX_NAMES
MAX_WARNINGS = 8
MAX_CARRIED = 4
VALUE_LIMIT = 1024
MAX_SERVER_WARNINGS, SERVER_WARNING_LIMIT = 128, 4096
"""More does not fit: the API server sends 4,096 characters of warnings at most."""
