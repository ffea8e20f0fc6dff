"""What a run of ``propose --if-changed`` does. docs/contributing/rules/pipeline.md has the rules.

All of it happens in the client, so the operator gains no way to end a request without an approval.
"""
