"""The phrases that the client looks for are in the admission policies."""

import pytest

from countersign.client.admission_phrases import MISSING_PERMISSION, MISSING_USER_FIELDS
from tests.support.objects.manifests import MANIFESTS, documents


@pytest.mark.parametrize("phrase", [*MISSING_USER_FIELDS.values(), MISSING_PERMISSION])
def test_a_policy_has_the_phrase_in_a_message(phrase: str) -> None:
    messages = [
        validation.get("message") or validation["messageExpression"]
        for file in (MANIFESTS / "cluster/admission/validating").glob("*.yaml")
        for each in documents(file)
        for validation in each.get("spec", {}).get("validations", ())
    ]
    assert any(phrase in each for each in messages)
