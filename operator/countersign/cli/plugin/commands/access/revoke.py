"""The command ``revoke``, which takes back what ``setup`` has allowed."""

from dataclasses import dataclass, replace
from typing import Annotated

import typer

from countersign.cli.plugin import formats
from countersign.cli.plugin.commands.access import accounts
from countersign.cli.plugin.commands.access.grants import grant_lines
from countersign.cli.plugin.options import ClusterOptions, command
from countersign.cli.plugin.output.lines import line
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.cluster.interface import JsonObject, PatchType
from countersign.cluster.objects import allowed_operations
from countersign.errors import RejectedError
from countersign.text.suggestions import suggested
lazy from countersign.cli.plugin.commands.access.grant_options import (
    find_resource,
    meanings,
    words_of,
)
lazy from countersign.cli.plugin.commands.access.granted import (
    INCOMPLETE,
    Granted,
    orphaned_readers,
    read_granted,
)
lazy from countersign.cli.plugin.commands.access.revocation import Revocation, revocation
lazy from countersign.client.api import MANAGER, Client
lazy from countersign.cluster.connection import Call


@dataclass(frozen=True)
class RevokeOptions:
    """What to revoke."""

    operations: Annotated[
        list[str] | None,
        typer.Argument(help="Operations and built-in roles, named as for setup --allow."),
    ] = None
    kinds: Annotated[
        list[str] | None,
        typer.Option("--kind", metavar="KIND[.GROUP]", help="Kinds, separated by commas."),
    ] = None
    objects: Annotated[
        list[str] | None,
        typer.Option(
            "--object", metavar="KIND/NAME", help="Cluster-scoped objects, separated by commas."
        ),
    ] = None
    everything: Annotated[
        bool, typer.Option("--all", help="Revoke all grants, also of a deleted namespace.")
    ] = False


@command
async def revoke(what: RevokeOptions, where: ClusterOptions) -> None:
    """Take back what setup has allowed in a namespace.

    \b
      kubectl countersign revoke -n shop scale,storage
      kubectl countersign revoke -n shop --kind certificates.cert-manager.io
      kubectl countersign revoke -n shop --object pv/books

    Removes the operations and the role bindings that no other grant needs, and lists what is left.
    Requests that need them then fail, and so do their rollbacks. Without access to ConfigMaps, the
    account can no longer delete the old values that earlier requests have saved.

    It does not change objects that Helm, Argo CD or Flux manages, or bindings of your own roles.
    """
    names = [word.lower() for word in words_of(what.operations or ())]
    words = words_of((*(what.kinds or ()), *(what.objects or ())))
    if what.everything == bool(names or words):
        raise ClientError("Name operations, --kind or --object, or use --all alone.")
    screen = Screen()
    async with where.connect() as client:
        granted = await read_granted(client)
        resources = [await _resource(client, granted, word) for word in words]
        for name in names:
            _check_is_granted(granted, name)
        if what.everything:
            names, resources = list(meanings()), list(granted.resources)
        changes = revocation(granted, names, resources)
        if what.everything and granted.is_complete:
            changes = replace(changes, deleted=(*changes.deleted, *await orphaned_readers(client)))
        if not (changes.annotated or changes.deleted):
            raise _not_granted(granted, f"No such grant was found in namespace {client.namespace}.")
        await _carry_out(screen, client, changes)
        left = await read_granted(client)
    screen.print_lines([line(), line(f"Left in namespace {left.namespace}:"), *grant_lines(left)])
    if "objects" in names and left.adds_kinds(left.bound_roles):
        screen.info("The operations of objects stay allowed on what the remaining grants cover.")
    if not left.is_complete:
        if what.everything:
            raise ClientError("Grants may be left. Ask a cluster administrator to repeat this.")
        if granted.adds_kinds(granted.bound_roles) and not left.adds_kinds(left.bound_roles):
            screen.info(
                "If cluster-scoped objects are granted, they may have lost their operations too. "
                "To restore those, a cluster administrator can repeat setup --allow-object."
            )


def _check_is_granted(granted: Granted, name: str) -> None:
    if (meaning := meanings().get(name)) is None:
        raise _not_granted(granted, f"{name!r} is no operation or role. For a kind, use --kind.")
    allowed = allowed_operations(granted.account)
    own = {of.__name__ for of in meaning.operations if of.role in meaning.roles}
    bound = [role for role in meaning.roles if role.cluster_role in granted.bound_roles]
    is_bound = any(allowed is None or not granted.operations_of(role) for role in bound)
    if not is_bound and own.isdisjoint(allowed or ()):
        raise _not_granted(granted, f"{name} is not granted.")


async def _resource(client: Client, granted: Granted, word: str) -> str:
    """Return the full name of the granted kind or object that ``word`` names, or raise an error.

    A full name needs no discovery, so you can still revoke a kind whose CRD is gone.
    """
    if word in granted.resources:
        return word
    kind, slash, name = word.partition("/")
    try:
        resource = f"{(await find_resource(client, kind)).full_name}{slash}{name}"
    except RejectedError as error:
        raise _not_granted(granted, f"{word!r}: {error}") from error
    if resource not in granted.resources:
        raise _not_granted(granted, f"No grant of {resource} was found.")
    return resource


def _not_granted(granted: Granted, why: str) -> ClientError:
    why = why if granted.is_complete else f"{why} {INCOMPLETE}"
    listing = suggested(f"grants -n {granted.namespace}")
    return ClientError(f"{why} Nothing was revoked. To list the grants: {listing}")


async def _carry_out(screen: Screen, client: Client, changes: Revocation) -> None:
    """Shorten the lists of allowed operations, delete the revoked objects, and print each change.

    The operations go first, so that you can repeat the command after an interruption.
    """
    for live, values in changes.annotated:
        # Only an apply lets a later setup change the annotation without a conflict.
        query = (("fieldManager", MANAGER), ("force", "true"))
        body = _with_annotations(live, values)
        call = Call("PATCH", accounts.path_of(live).url, body, PatchType.APPLY, query=query)
        await client.connection.request(call)
        screen.print(f"{formats.named(live)} configured")
    for live in changes.deleted:
        same = {key: live["metadata"][key] for key in ("uid", "resourceVersion")}
        options = {"apiVersion": "v1", "kind": "DeleteOptions", "preconditions": same}
        await client.connection.request(Call("DELETE", accounts.path_of(live).url, options))
        screen.print(f"{formats.named(live)} deleted")


def _with_annotations(live: JsonObject, annotations: dict[str, str]) -> JsonObject:
    """Return the body of a server-side apply that sets these annotations on an object.

    The body repeats the fields that ``setup`` owns, because the apply would remove them otherwise.
    """
    fields = ("apiVersion", "kind", "automountServiceAccountToken", "roleRef", "subjects")
    identity = ("name", "namespace", "resourceVersion")
    metadata = {key: value for key, value in live["metadata"].items() if key in identity}
    labels = live["metadata"].get("labels", {}).items() & accounts.labels_of("executor").items()
    metadata |= {"labels": dict(labels), "annotations": annotations}
    return {key: live[key] for key in fields if key in live} | {"metadata": metadata}
