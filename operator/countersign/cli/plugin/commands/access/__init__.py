"""The commands that grant, list and revoke the permissions of a namespace."""
