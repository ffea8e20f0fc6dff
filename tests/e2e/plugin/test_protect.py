"""The permissions that ``kubectl countersign protect`` requires."""

from countersign.cli.plugin.exits import Exit
from tests.support.cluster.plugin import People
from tests.support.eventually import eventually


def test_protect_names_the_verbs_that_the_user_does_not_have(people: People) -> None:
    team = people.team

    def error(*options: str) -> str:
        said = people.run("admin", "protect", team.namespace, "--as=zoe", *options)
        assert said.status == Exit.REFUSED, said
        return said.err

    assert "You do not have: get, patch, protect." in error("--warn")
    team.kubectl("create", "role", "labels", "--verb=get,patch", "--resource=namespaces")
    team.kubectl("create", "rolebinding", "labels", "--role=labels", "--user=zoe")
    # With --warn, admission rejects the change. Without it, the command stops before writing.
    eventually(lambda: "You do not have: protect." in error("--warn"), what="RBAC")
    assert "You do not have: protect." in error()
