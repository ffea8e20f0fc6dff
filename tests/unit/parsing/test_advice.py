"""A rejection advises users to run something themselves only if the recommended roles allow it."""

import pytest

from countersign.client.errors import ClientError
from countersign.client.steps import read_steps, steps_body
from tests.support.for_each import for_each

ADMINISTRATOR = "ask an administrator"


@for_each(
    ("text", "instead"),
    [
        ("kubectl get secret db -o yaml", ADMINISTRATOR),
        ("kubectl describe secrets/db", ADMINISTRATOR),
        ("kubectl get secret db -o jsonpath={.data.url} | base64 -d", ADMINISTRATOR),
        ("kubectl get pods\nkubectl get secret db", ADMINISTRATOR),
        ("kubectl top nodes", ADMINISTRATOR),
        ("kubectl diff -f web.yaml", "propose -f file --dry-run"),
        ("kubectl create token default", ADMINISTRATOR),
        ("kubectl patch deploy web --subresource=status -p '{}'", ADMINISTRATOR),
        ("velero restore create --from-backup nightly", "propose a job"),
        ("kubectl exec db-0 -- pg_dump shop > shop.sql", "remove the redirection"),
    ],
)
def test_what_a_team_may_not_run_gets_advice_that_works(text: str, instead: str) -> None:
    with pytest.raises(ClientError) as error:
        steps_body(read_steps([text]), {})
    sentences = str(error.value).lower().split(". ")
    assert any(instead in each for each in sentences), error.value
    assert not any(each.startswith("run ") and "yourself" in each for each in sentences)
