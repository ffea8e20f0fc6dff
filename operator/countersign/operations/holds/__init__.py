"""What a hold keeps on an object (docs/contributing/decisions/0021-holds.md)."""
