"""Changes objects exactly once, even if an attempt is interrupted."""
