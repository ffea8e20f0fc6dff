"""What a request has measured, and its outcome, from its stored status."""
