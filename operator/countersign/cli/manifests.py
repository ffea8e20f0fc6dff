"""The command ``countersign manifests``."""

import re
from typing import Annotated

import typer

from countersign.cli.plugin.options import ClusterOptions, Context, Kubeconfig, command
from countersign.cli.plugin.output.screen import Screen
from countersign.client.errors import ClientError
from countersign.manifests import bundle
lazy from countersign.client.installation.bindings import index_readers
lazy from countersign.client.installation.enforcement import has_mutating_policies
lazy from countersign.cluster.connection import Call

_VERSION = re.compile(r"v?([0-9]{1,3})\.([0-9]{1,3})(?:[.+-]\S*)?")
_GROUP = {"apiGroup": "rbac.authorization.k8s.io", "kind": "Group"}
_IMAGE = re.compile(r"[A-Za-z0-9][A-Za-z0-9._/:@-]{0,511}")


@command
async def manifests(
    image: Annotated[
        str | None,
        typer.Option(
            "--image",
            metavar="IMAGE",
            help="Also print the operator's Deployment, with this image and tag.",
        ),
    ] = None,
    kube_version: Annotated[
        str | None,
        typer.Option(
            metavar="VERSION",
            help="Print for this Kubernetes version, for example 1.35, without "
            "contacting a cluster.",
        ),
    ] = None,
    namespace_readers: Annotated[
        str | None,
        typer.Option(
            metavar="GROUPS",
            help="Who can read the namespace index besides the teams, separated by commas, or "
            "empty for no one. The default is the cluster's list, or else no one.",
        ),
    ] = None,
    context: Context = None,
    kubeconfig: Kubeconfig = None,
    # `status` repeats these two in the commands that it suggests.
    user: Annotated[str | None, typer.Option("--as", hidden=True)] = None,
    groups: Annotated[list[str] | None, typer.Option("--as-group", hidden=True)] = None,
) -> None:
    """Print the objects that install Countersign in your cluster.

    \b
      countersign manifests | kubectl apply --server-side -f -

    Prints the namespace, CRDs, roles and admission policies that the cluster's Kubernetes version
    supports. Then start the operator with countersign run, or add --image to run it in the cluster.
    """
    if image is not None and not _IMAGE.fullmatch(image):
        raise typer.BadParameter("expected REGISTRY/countersign:TAG.", param_hint="--image")
    readers = None
    try:
        if kube_version is None:
            mutating, readers = await _ask(ClusterOptions(None, context, kubeconfig, user, groups))
        else:
            mutating = _supported(kube_version) >= bundle.MUTATING_POLICIES_SINCE
    except ClientError as error:
        Screen().error(str(error))
        raise typer.Exit(2) from error
    if namespace_readers is not None:
        names = filter(None, map(str.strip, namespace_readers.split(",")))
        readers = [_GROUP | {"name": name} for name in names]
    objects = bundle.objects(mutating_policies=mutating, image=image, index_readers=readers)
    print(bundle.as_yaml(objects), end="")


async def _ask(where: ClusterOptions) -> tuple[bool, list[bundle.JsonObject] | None]:
    """Return whether the cluster has MutatingAdmissionPolicy, and who reads its namespace index.

    Raises ``ClientError``.
    """
    try:
        async with where.connect() as client:
            found = await client.connection.request(Call("GET", "/version"))
            mutating = await has_mutating_policies(client)
            readers = await index_readers(client)
    except ClientError as error:
        raise ClientError(
            f"The cluster's Kubernetes version is unknown. {error} To print the manifests without "
            "a cluster, add --kube-version."
        ) from error
    _supported(str(found.get("gitVersion")))
    return mutating, readers


def _supported(version: str) -> tuple[int, int]:
    """The major and minor number of ``1.35`` or ``v1.35.9-gke.1``. Raises ``ClientError``."""
    found = _VERSION.fullmatch(version)
    if found is None:
        raise ClientError(f"{version[:40]!r} is not a Kubernetes version. Use --kube-version 1.35.")
    numbers = (int(found[1]), int(found[2]))
    if numbers < bundle.OLDEST_KUBERNETES:
        oldest = ".".join(map(str, bundle.OLDEST_KUBERNETES))
        raise ClientError(f"Countersign requires Kubernetes {oldest} or newer, not {version}.")
    return numbers
