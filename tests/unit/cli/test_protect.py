"""What ``protect`` checks, writes and prints."""

import shlex
from collections.abc import Callable

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.fakes.protected_cluster import ADMISSION, EDIT, ProtectedCluster, rule
from tests.support.for_each import for_each

pytestmark = pytest.mark.slow

LABEL, WRITERS = "countersign.dev/protection", "countersign.dev/writers"
TENANT = "user:system:serviceaccount:shop:tenant"
Output = pytest.CaptureFixture[str]


@pytest.fixture
def cluster(api: StoringApi, monkeypatch: pytest.MonkeyPatch) -> ProtectedCluster:
    cluster = ProtectedCluster()
    monkeypatch.setattr(api, "get", cluster.get)
    api.rights |= {"get", "patch", "protect"}
    return cluster


@pytest.fixture
def with_database(cluster: ProtectedCluster) -> ProtectedCluster:
    cluster.grant(rule("patch", "configmaps"), "shop/patroni", within="shop")
    cluster.run("shop/patroni")
    return cluster


@pytest.mark.usefixtures("cluster")
@for_each(
    ("options", "mode", "says"),
    [
        (["a"], "refuse", "Changes in namespace a now require approval."),
        (["-n", "b", "--warn"], "warn", "Unapproved changes in namespace b now cause a warn"),
        (["a", "--audit"], "audit", "Unapproved changes in namespace a are now marked in the"),
        (["a", "b", "--off"], None, "Namespace b is no longer protected."),
    ],
)
def test_each_mode_is_a_label_of_the_namespace(
    options: list[str], mode: str | None, says: str, api: StoringApi, capsys: Output
) -> None:
    assert invoke(["protect", *options, "--writer", "argocd/controller"]) == Exit.DONE
    assert says in capsys.readouterr().out
    assert api.patches[-1]["metadata"] == {
        "labels": {LABEL: mode},
        "annotations": {WRITERS: "argocd/controller"},
        "resourceVersion": "7",
    }


@for_each(
    ("options", "annotations"),
    [
        ([], None),
        (["--writer", "a/b"], None),
        (
            ["--writer", "user:https://id.example/x#y"],
            "a/b,namespace:c,user:https://id.example/x#y",
        ),
        (["--no-writer", "a/b"], "namespace:c"),
    ],
)
def test_writers_stay_until_they_are_removed(
    options: list[str], annotations: str | None, cluster: ProtectedCluster, api: StoringApi
) -> None:
    cluster.metadata["annotations"] = {WRITERS: "a/b , namespace:c,"}
    assert invoke(["protect", "shop", *options]) == Exit.DONE
    assert api.patches[-1]["metadata"].get("annotations", {}).get(WRITERS) == annotations


@for_each(
    ("options", "says"),
    [
        (["a", "--warn", "--off"], "Specify only one of --warn, --audit and --off."),
        (["--warn"], "Specify a namespace: kubectl countersign protect NAMESPACE --warn."),
        (["a", "--no-writer", "x/y"], "x/y is not a writer of namespace a."),
        (["a", "--writer", "x/typo"], "there is no such service account"),
        (["a", "--writer", "namespace:typo", "--force"], "there is no namespace typo"),
        *(
            (["a", "--writer", each], "expected NAMESPACE/ACCOUNT")
            for each in ("ci", "/a", "a/", "a/b,c/d", "user:", "user: a", "user:a,b", "group:a")
        ),
    ],
)
def test_invalid_input_changes_nothing(
    options: list[str], says: str, cluster: ProtectedCluster, api: StoringApi, capsys: Output
) -> None:
    cluster.absent = ("/typo",)
    assert invoke(["protect", *options]) == Exit.REFUSED
    assert says in capsys.readouterr().err
    assert api.patches == []


@pytest.mark.usefixtures("with_database")
def test_protect_stops_before_it_breaks_a_controller_and_suggests_a_command(
    api: StoringApi, capsys: Output
) -> None:
    assert invoke(["protect", "empty", "shop", "--writer", "user:ci"]) == Exit.REFUSED
    out, err = capsys.readouterr()
    assert api.patches == []
    assert "Programs whose changes would be rejected:\n  shop/patroni (has pods)\n" in out
    assert "now require approval" not in out
    assert "Nothing was changed. Programs that may write in namespace shop" in err
    suggested = out.partition("as writers: kubectl countersign ")[2].splitlines()[0]
    assert invoke(shlex.split(suggested)) == Exit.DONE
    assert api.patches[-1]["metadata"]["annotations"] == {WRITERS: "user:ci,shop/patroni"}


@for_each(
    ("before", "options"),
    [("warn", ["--yes"]), ("audit", ["--warn"]), ("refuse", ["--off"]), ("refuse", [])],
)
def test_protect_proceeds_with_yes_or_if_it_does_not_start_rejecting(
    before: str, options: list[str], with_database: ProtectedCluster
) -> None:
    with_database.metadata["labels"] = {LABEL: before}
    assert invoke(["protect", "shop", *options]) == Exit.DONE


def test_protect_says_that_it_has_changed_the_mode(
    cluster: ProtectedCluster, capsys: Output
) -> None:
    cluster.metadata["labels"] = {LABEL: "warn"}
    assert invoke(["protect", "shop", "--yes"]) == Exit.DONE
    assert "Its protection mode has changed from warn to refuse." in capsys.readouterr().out


@pytest.mark.usefixtures("cluster")
def test_a_dry_run_changes_nothing(api: StoringApi, capsys: Output) -> None:
    assert invoke(["protect", "shop", "--dry-run"]) == Exit.DONE
    assert capsys.readouterr().out.startswith("Namespace shop is unchanged.\n")
    assert api.patches == []


@for_each(
    ("options", "says"),
    [
        ([], "would change from warn to refuse."),
        (["--off"], "would change from warn to off."),
        (["--warn"], "is already warn."),
    ],
)
def test_a_dry_run_shows_the_current_and_the_new_mode(
    options: list[str], says: str, cluster: ProtectedCluster, capsys: Output
) -> None:
    cluster.metadata["labels"] = {LABEL: "warn"}
    assert invoke(["protect", "shop", "--dry-run", *options]) == Exit.DONE
    assert f"Its protection mode {says}" in capsys.readouterr().out


@for_each("mode", [[], ["--warn"], ["--off"]])
def test_a_writer_that_others_can_impersonate_needs_force(
    mode: list[str], cluster: ProtectedCluster, api: StoringApi, capsys: Output
) -> None:
    api.patches.clear()
    cluster.grant(rule("impersonate", "serviceaccounts"), "User:dave", within="shop")
    command = ["protect", "shop", *mode, "--writer", TENANT]
    assert invoke([*command, "--yes"]) == Exit.REFUSED
    assert "without an approval: user dave." in capsys.readouterr().err
    assert api.patches == []
    assert invoke([*command, "--force"]) == Exit.DONE


def test_protect_does_not_act_on_what_it_cannot_read(
    cluster: ProtectedCluster, api: StoringApi, capsys: Output
) -> None:
    cluster.forbidden = ("/clusterrolebindings",)
    command = ["protect", "shop", "--writer", TENANT]
    assert invoke(command) == Exit.REFUSED
    out, err = capsys.readouterr()
    assert "These lists may be incomplete.\n  You may not read the roles and bindings" in out
    assert "It is not known who can act as" in err
    assert "It is not known which programs write" in err
    assert api.patches == []
    assert invoke([*command, "--yes", "--force"]) == Exit.DONE


def test_without_the_admission_policy_protection_can_only_be_ended(
    cluster: ProtectedCluster, api: StoringApi, capsys: Output
) -> None:
    cluster.lists[f"{ADMISSION}/validatingadmissionpolicybindings"] = []
    assert invoke(["protect", "shop", "--yes", "--force"]) == Exit.MISSING
    assert "binding/countersign-protection-refuse" in capsys.readouterr().err
    assert api.patches == []
    assert invoke(["protect", "shop", "--off"]) == Exit.DONE


def test_an_effect_that_cannot_be_checked_is_not_claimed(
    cluster: ProtectedCluster, capsys: Output
) -> None:
    cluster.forbidden = ("/validatingadmissionpolicies",)
    assert invoke(["protect", "shop"]) == Exit.DONE
    out = capsys.readouterr().out
    assert "It is not known whether that has an effect" in out
    assert "now require approval" not in out


def test_the_whole_report_fits_a_terminal(
    with_database: ProtectedCluster, at_terminal: Callable[..., tuple[int, str]]
) -> None:
    cluster = with_database
    cluster.absent = ("/countersign-executor",)
    cluster.grant(EDIT, "kube-system/ci", "ops/countersign-executor", "User:alice", within="shop")
    cluster.grant(EDIT, "Group:platform", within="argocd")
    cluster.run("argocd/controller")
    status, out = at_terminal("protect", "shop", "-y", "--writer=argocd/controller", "--writer=a/b")
    assert status == Exit.DONE
    assert out == (
        """\
Changes in namespace shop now require approval.
! Nothing can be approved there yet:
kubectl countersign setup -n shop --allow restart,scale

Can write without an approval:
  Kubernetes itself: control plane, kubelets and built-in controllers
  argocd/controller (writer, only from its pods)
    Can act as it: group platform
  kube-system/ci (in kube-system, with any token)

Can write for requests that are approved in their own namespace:
  ops/countersign-executor

Programs whose changes are rejected:
  shop/patroni (has pods)

Writers whose changes are rejected unless they come from a pod:
  a/b (no pod found)
  For other credentials, name user:system:serviceaccount:NAMESPACE:NAME.

Others whose changes are rejected:
  user alice

Access that is granted outside RBAC, such as by cloud IAM, is not listed.
To name all these programs as writers:
kubectl countersign protect shop --writer argocd/controller --writer a/b --writer shop/patroni
To see recent direct changes: kubectl countersign changes -n shop
"""
    )
