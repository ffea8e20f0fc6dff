"""What identifies a request as a copy from a backup. tests/e2e restores real ones."""

from tests.support.objects.builders import request


def test_the_label_of_velero_identifies_a_copy_without_any_other_mark():
    original = request()
    labels = {"velero.io/restore-name": "nightly"}
    metadata = original.metadata.model_copy(update={"labels": labels})
    assert not original.is_copy
    assert original.model_copy(update={"metadata": metadata}).is_copy
