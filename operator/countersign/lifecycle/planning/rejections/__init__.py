"""Rejects plans that must not be approved, and explains missing permissions."""
