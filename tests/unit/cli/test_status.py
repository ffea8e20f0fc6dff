"""``status``: what needs attention, each with a command, and what is known."""

import json
from collections.abc import Callable
from importlib.metadata import version
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import GROUP, StoringApi
from tests.support.fakes.installed_admission import admission_lists
from tests.support.objects.archives import REPORT, reported
from tests.support.objects.namespace_index import INDEX, census

ADMISSION = "/apis/admissionregistration.k8s.io/v1"
LEASE = "/apis/coordination.k8s.io/v1/namespaces/countersign-system/leases/countersign-operator"


def items(*found: dict[str, Any]) -> dict[str, Any]:
    return {"items": list(found)}


@pytest.fixture
def cluster(api: StoringApi) -> StoringApi:
    """An operator is at work, and namespaces are protected and ready for actions."""
    modes = {"shop": "refuse", "test": "warn"}
    people = [{"kind": "Group", "name": "leads"}, {"kind": "User", "name": "dave"}]
    api.objects = {
        LEASE: {"spec": {"holderIdentity": "a", "renewTime": "9999-01-01T00:00:00.000000Z"}},
        REPORT: reported(lastSuccess={"at": "2026-11-27T03:17:09Z", "managed": 3}),
        INDEX: {
            "data": {"knowledgeStore": "configmap", "knowledgeSince": "2026-11-17", **census()}
        },
        ADMISSION: {"resources": [{"name": "mutatingadmissionpolicies"}]},
        **{f"{ADMISSION}/{plural}": found for plural, found in admission_lists().items()},
        "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings": items(
            *(
                {"roleRef": {"name": f"countersign-approver-{risk}"}, "subjects": subjects}
                for risk, subjects in {"low": people, "medium": people, "high": people[:1]}.items()
            )
        ),
        "/api/v1/serviceaccounts": items(
            *({"metadata": {"namespace": f"team-{number:02}"}} for number in range(11))
        ),
        "/api/v1/namespaces": items(
            *(
                {"metadata": {"name": name, "labels": {"countersign.dev/protection": mode}}}
                for name, mode in modes.items()
            )
        ),
    }
    return api


KNOWN = f"""\
Versions     plugin {version("countersign-operator")}, operator unknown, manifests unknown
Approvers    low and medium: group leads, user dave; high: group leads
Actions in   team-00, team-01, team-02, team-03, team-04, team-05, team-06,
             team-07, team-08, team-09 and 1 more
Protected    shop; test (warn only)
Requests     0 stored
Storage      1.5 MiB of requests in the cluster at 2026-11-27 11:50:00Z
Archive      last succeeded 2026-11-27 03:17:09Z, and left 3 managed requests
Knowledge    reaches back to 2026-11-17
"""
ONLY_WARNS = """
Namespace test only warns of direct changes. To reject them, set the chart value
protection.mode to refuse, or run protect without --warn.
"""
IDLE = """\
! No operator has run yet: requests are not planned, approved or executed.
  kubectl get pods -n countersign-system

! Until then, changes in protected namespace shop cannot be approved. Repair
  through Git. If you cannot, a cluster administrator can lower protection, and
  then give you write access (docs/guides/protection.md):
  kubectl countersign protect shop --warn

"""


@pytest.mark.slow
def test_problems_come_first_and_make_status_1(
    cluster: StoringApi, at_terminal: Callable[..., tuple[int, str]]
) -> None:
    assert at_terminal("status") == (
        Exit.DONE,
        f"No problems found.\n{KNOWN}{ONLY_WARNS}",
    )
    cluster.refuses = (f"{GROUP}/approvalpolicies",)
    unseen = "You may not read ApprovalPolicies.\n"
    assert at_terminal("status") == (
        Exit.DONE,
        f"No problems found in what you can read.\n{KNOWN}{unseen}{ONLY_WARNS}",
    )
    cluster.objects[LEASE] = {}
    assert at_terminal("status") == (Exit.UNSUCCESSFUL, f"{IDLE}{KNOWN}{unseen}{ONLY_WARNS}")


def test_programs_get_the_same_as_json(
    cluster: StoringApi, capsys: pytest.CaptureFixture[str]
) -> None:
    assert invoke(["status", "-o", "json"]) == Exit.DONE
    found = json.loads(capsys.readouterr().out)
    assert (found["healthy"], found["protected"]["refuse"]) == (True, ["shop"])
    assert invoke(["status", "-o", "name"]) == Exit.REFUSED
