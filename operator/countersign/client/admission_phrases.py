"""The phrases of our admission policies that the client looks for in errors.

The API server returns only a message for a denied request, so these cannot be fields. Released
plugins match them too: do not reword them in ``manifests/cluster/admission``.
"""

MISSING_USER_FIELDS = {
    "requestedBy": "spec.requestedBy is empty",
    "submittedBy": "spec.submittedBy says who created",
}
"""Fields for the user's name, each with the error of API servers that do not fill it in."""
MISSING_PERMISSION = "requires the get and update verbs"
"""A policy's authorization check has failed. The other policies that a command of the plugin can
fail use the API server's own sentence: ``User "NAME" cannot VERB resource …``."""
