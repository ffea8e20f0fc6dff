"""Login with OpenID Connect, and the sessions of the web UI."""
