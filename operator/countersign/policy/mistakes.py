"""Finds what is valid in a policy, but probably does not do what its author meant."""

import json
from collections.abc import Iterator

from countersign.cluster.kinds import built_in
from countersign.operations.model.field_path import FieldPath
from countersign.operations.model.operation import OPERATIONS
from countersign.policy.approval_policy import ParsedPolicy
from countersign.policy.own_changes import can_have_entry
from countersign.text.untrusted import clip


def likely_mistakes(policy: ParsedPolicy) -> list[str]:
    """Return a warning for each mistake, for the policy's status and for ``policy test``."""
    checks = (_names_with_commas, _unknown_chat_operations, _programs_with_spaces, _useless_entries)
    return [clip(warning) for check in checks for warning in check(policy)]


def _names_with_commas(policy: ParsedPolicy) -> Iterator[str]:
    """Warn of user names that are probably lists. Distinguished names (CN=alice,O=shop) are not."""
    requesters = policy.match.requesters if policy.match else None
    names = [*each.users for each in policy.require.thresholds]
    for name in (*names, *(requesters.users if requesters else ())):
        if "," in name and "=" not in name:
            yield f'"{name}" is read as one user name. List each user separately.'


def _unknown_chat_operations(policy: ParsedPolicy) -> Iterator[str]:
    known = {name.lower(): name for name in OPERATIONS}
    for name in policy.require.chat_operations or ():
        if name not in OPERATIONS:
            hint = f" Did you mean {known[name.lower()]}?" if name.lower() in known else ""
            yield f'chatOperations: "{name}" is not an operation, and has no effect.{hint}'


def _programs_with_spaces(policy: ParsedPolicy) -> Iterator[str]:
    """Warn of ``[df -h]``, which is one word in YAML. Arguments often have spaces on purpose."""
    for words in filter(None, policy.require.approved_commands):
        program, *arguments = words
        if len(program.split()) > 1:
            meant = json.dumps([*program.split(), *arguments], ensure_ascii=False)
            yield (
                f'approvedCommands: "{program}" is read as the name of one program. List each '
                f"word separately: {meant}."
            )


def _useless_entries(policy: ParsedPolicy) -> Iterator[str]:
    for entry in policy.require.own_fields:
        for field in entry.fields:
            if not FieldPath.parse(field).is_within("spec|metadata.*"):  # Summaries leave that out.
                yield f"ownRequests.also: {field} may lack its start. Did you mean spec.{field}?"
        if not can_have_entry(entry.kind):
            yield f"ownRequests.also: no entry covers {entry.kind}, so this one has no effect."
        elif "." not in entry.kind and built_in(entry.kind, None) is None:
            yield (
                f"ownRequests.also: {entry.kind} is not a built-in kind, so its entry has no "
                f"effect. Add its API group, as in {entry.kind}.example.com."
            )
