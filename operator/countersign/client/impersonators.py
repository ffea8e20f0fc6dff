"""Tells from RBAC rules who can act as a user or a service account."""

from functools import partial

from countersign.client.granted import ACCOUNT, GROUP, USER, Grants, Subject
from countersign.cluster.access import allows
from countersign.cluster.interface import JsonObject
from countersign.operations.model.risk import Risk
from countersign.schema import resources

AUTHENTICATION = "authentication.k8s.io"


async def impersonating_approvers(grants: Grants, namespace: str) -> tuple[Subject, ...]:
    """The approvers who could propose as a service account, and then approve that themselves.

    Administrators are left out. So is a user who has the two permissions from different groups,
    because RBAC does not tell who is in a group.
    """
    accounts = Subject(GROUP, f"system:serviceaccounts:{namespace}")
    found = await grants.subjects(namespace, _approves)
    found &= await grants.subjects(namespace, partial(impersonates, target=accounts))
    found -= await grants.subjects(namespace, partial(bypasses, namespace=namespace))
    return tuple(sorted(found))


def _approves(rule: JsonObject) -> bool:
    tiers = (f"{resources.PLURAL}/{risk}" for risk in Risk)
    return any(allows(rule, ["approve"], resources.GROUP, tier) for tier in tiers)


def account_name(target: Subject) -> str | None:
    return target.name.partition("/")[2] if target.kind == ACCOUNT else None


def impersonates(rule: JsonObject, target: Subject) -> bool:
    """Whether a rule allows plain or constrained impersonation, or requesting a token."""
    if target.kind == USER:
        resource, verb, name = "users", "impersonate:user-info", target.name
        return allows(rule, ["impersonate"], "", resource, name) or allows(
            rule, [verb], AUTHENTICATION, resource, name
        )
    account = account_name(target)
    return (
        allows(rule, ["impersonate"], "", "serviceaccounts", account)
        or allows(rule, ["impersonate:serviceaccount"], AUTHENTICATION, "serviceaccounts", account)
        or allows(rule, ["create"], "", "serviceaccounts/token", account)
    )


def bypasses(rule: JsonObject, namespace: str) -> bool:
    """Whether a rule is an administrator's or the operator's, who gain nothing from a writer."""
    return allows(rule, ["protect"], "", "namespaces", namespace) or allows(
        rule, ["impersonate"], AUTHENTICATION, f"userextras/{resources.REQUEST_EXTRA}"
    )
