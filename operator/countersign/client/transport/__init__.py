"""How the client reads from the API server: in pages, concurrently, and as models."""
