"""The sources of evidence that the watch runs: pods, URLs, metrics and controllers."""
