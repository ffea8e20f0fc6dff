"""Texts as keys of a database."""

from countersign.stores.records import key_of
from tests.support.for_each import for_each


@for_each("text", ["shop/Deployment/web", "記憶體", "", "x" * 253])
def test_an_ordinary_text_is_its_own_key(text: str) -> None:
    assert key_of(text) == text


@for_each("text", ["x" * 254, "a\nb", "sha256:abc", "\ud800"])
def test_other_texts_have_a_short_key_of_their_own(text: str) -> None:
    key = key_of(text)
    assert key.startswith("sha256:")
    assert len(key) == 71
    assert key not in (text, key_of(f"{text}."))
