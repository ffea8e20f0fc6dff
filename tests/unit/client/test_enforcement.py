"""Whether the admission policies that protect a namespace are installed."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from countersign.client.api import Client
from countersign.client.installation.enforcement import missing_enforcement
from countersign.cluster.connection import Call
from countersign.errors import ApiError
from tests.support.fakes.connection import Server
from tests.support.objects.builders import NOW
from tests.support.virtual_time import FakeClock

PROTECTION = Path(__file__).parents[3] / "manifests/cluster/admission/validating/protection.yaml"
POLICY = "validatingadmissionpolicy/countersign-protection"
REFUSE = "validatingadmissionpolicybinding/countersign-protection-refuse"
LABEL = "validatingadmissionpolicybinding/countersign-protection-label"


def installed() -> dict[str, Any]:
    documents = yaml.safe_load_all(PROTECTION.read_text())
    return {f"{each['kind'].lower()}/{each['metadata']['name']}": each for each in documents}


async def missing(objects: dict[str, Any], mode: str = "refuse") -> tuple[str, ...] | None:
    def answer(call: Call) -> Any:
        bindings = call.path.endswith("bindings")
        return {"items": [v for k, v in objects.items() if ("binding/" in k) == bindings]}

    server: Any = Server(answer, answer)
    return await missing_enforcement(Client(server, "shop", None, FakeClock(NOW)), mode)


@pytest.mark.parametrize("mode", ["refuse", "warn", "audit"])
async def test_the_manifests_have_all_that_a_mode_needs(mode: str) -> None:
    assert await missing(installed(), mode) == ()


@pytest.mark.parametrize("name", [POLICY, REFUSE, LABEL])
async def test_a_deleted_policy_or_binding_is_named(name: str) -> None:
    objects = installed()
    del objects[name]
    assert await missing(objects) == (name,)


@pytest.mark.parametrize(
    "change",
    [
        {"validationActions": ["Audit"]},
        {"policyName": "other"},
        {"matchResources": {"namespaceSelector": {"matchLabels": {"no": "namespace"}}}},
    ],
)
async def test_an_ineffective_binding_is_named_only_for_its_mode(change: dict[str, Any]) -> None:
    objects = installed()
    objects[REFUSE]["spec"] |= change
    assert await missing(objects) == (REFUSE,)
    assert await missing(objects, "warn") == ()


async def test_without_permission_to_read_them_the_answer_is_unknown() -> None:
    server: Any = Server(*[ApiError("forbidden", code=403, reason="Forbidden")] * 2)
    assert await missing_enforcement(Client(server, "shop", None, FakeClock(NOW)), "warn") is None
