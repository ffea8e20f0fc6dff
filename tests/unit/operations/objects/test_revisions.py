"""The templates of a workload's revisions."""

from countersign.operations.objects.revisions import template_of


def test_a_template_is_the_same_in_the_workload_and_in_its_revisions() -> None:
    labels, containers = {"app": "web"}, [{"name": "main", "image": "web:1"}]
    kept = {
        "$patch": "replace",
        "metadata": {"creationTimestamp": None, "labels": labels | {"pod-template-hash": "abc"}},
        "spec": {"containers": [{**containers[0], "env": None}]},
    }
    assert template_of(kept) == {"metadata": {"labels": labels}, "spec": {"containers": containers}}
