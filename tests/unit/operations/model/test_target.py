"""The targets of operations."""

import pytest

from countersign.errors import RejectedError
from countersign.i18n.language import Language, Locale
from countersign.operations.model.operation import Operation
from countersign.operations.model.target import Target, with_article
from tests.support.for_each import for_each


def test_a_name_from_an_alert_has_253_characters_at_most() -> None:
    target = Target(kind="Deployment", name="$(app)")
    longest = "a" * 253
    assert target.filled({"app": longest}).name == longest
    with pytest.raises(RejectedError, match="no label app with the name of a Deployment"):
        target.filled({"app": f"{longest}a"})


@for_each("words", ["a Service", "a User", "a CSIDriver", "an Ingress", "an HTTPRoute"])
def test_the_article_fits_the_sound_of_the_kind(words: str) -> None:
    assert with_article(words.partition(" ")[2]) == words


def test_a_reason_is_translated_with_its_article_and_with_that_of_older_releases() -> None:
    deletion = Operation.model_validate(
        {"type": "DeleteResource", "target": {"kind": "Ingress", "name": "web"}}
    )
    _, reason = deletion.risk(None)
    assert reason == "an Ingress is deleted"
    translate = Language(Locale.ZH_TW).translate
    assert translate(reason) == translate("a Ingress is deleted") == "刪除 Ingress"
