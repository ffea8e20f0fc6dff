"""What ``changes`` makes of ``managedFields``."""

import json
from typing import Any

import pytest

from countersign.cli.plugin.app import invoke
from countersign.cli.plugin.exits import Exit
from tests.support.fakes.api_over_http import StoringApi
from tests.support.fakes.protected_cluster import ProtectedCluster

Output = pytest.CaptureFixture[str]
DATA = {"f:data": {".": {}, "f:a": {}, "f:b": {}, "f:c": {}, "f:nginx.conf": {}}}
PORT = {"f:spec": {"f:ports": {'k:{"port":80,"protocol":"TCP"}': {"f:name": {}}}}}
FINALIZER = {"f:metadata": {"f:finalizers": {'v:"x.io/y"': {}}}}


def written(name: str, *entries: tuple[str, str, dict[str, Any]], **more: str) -> dict[str, Any]:
    managed = [
        {
            "manager": manager,
            "time": f"{day}T00:00:00Z" if day else None,
            "fieldsV1": fields,
            **more,
        }
        for manager, day, fields in entries
    ]
    return {"metadata": {"name": name, "managedFields": managed}}


@pytest.fixture
def cluster(api: StoringApi, monkeypatch: pytest.MonkeyPatch) -> ProtectedCluster:
    cluster, core = ProtectedCluster(), "/api/v1/namespaces/shop"
    own = [(each, "2020-01-09", DATA) for each in ("countersign", "kube-controller-manager")]
    cluster.lists[f"{core}/configmaps"] = [written("conf", ("helm", "2020-01-01", DATA), *own)]
    cluster.lists[f"{core}/services"] = [
        written("web", ("kubectl-edit", "2020-01-05", PORT), ("kube-green", "", FINALIZER)),
        written("db", ("balancer", "2020-01-09", PORT), subresource="status"),
    ]
    monkeypatch.setattr(api, "get", cluster.get)
    return cluster


@pytest.mark.usefixtures("cluster")
def test_changes_are_listed_newest_first_without_those_of_kubernetes_and_requests(
    api: StoringApi, capsys: Output
) -> None:
    assert invoke(["changes", "-o", "json"]) == Exit.DONE
    assert [tuple(each.values()) for each in json.loads(capsys.readouterr().out)["changes"]] == [
        ("service/web", "kube-green", None, ["metadata.finalizers[x.io/y]"]),
        ("service/web", "kubectl-edit", "2020-01-05T00:00:00Z", ["spec.ports[80,TCP].name"]),
        (
            "configmap/conf",
            "helm",
            "2020-01-01T00:00:00Z",
            ["data.a", "data.b", "data.c", "data[nginx.conf]"],
        ),
    ]
    assert (api.patches, api.created) == ([], [])


@pytest.mark.usefixtures("cluster")
def test_filters_keep_a_change_whose_time_is_unknown(capsys: Output) -> None:
    assert invoke(["changes", "--since", "2020-01-03", "--ignore", "kubectl-edit"]) == Exit.DONE
    assert capsys.readouterr().out.splitlines() == [
        "OBJECT        PROGRAM      AGE",
        "service/web   kube-green   unknown",
        "  metadata.finalizers[x.io/y]",
    ]


def test_a_long_name_does_not_widen_the_table(cluster: ProtectedCluster, capsys: Output) -> None:
    name = "a" * 60
    cluster.lists["/api/v1/namespaces/shop/secrets"] = [written(name, ("helm", "", DATA))]
    assert invoke(["changes"]) == Exit.DONE
    lines = capsys.readouterr().out.splitlines()
    assert max(map(len, lines)) <= 80
    assert lines[lines.index(f"secret/{name}") + 1].split() == ["helm", "unknown"]
    assert invoke(["changes", "-o", "wide"]) == Exit.DONE
    assert f"secret/{name}   helm" in capsys.readouterr().out


def test_changes_reports_what_it_omits(cluster: ProtectedCluster, capsys: Output) -> None:
    cluster.forbidden = ("/secrets",)
    assert invoke(["changes"]) == Exit.DONE
    out, err = capsys.readouterr()
    assert "  data.c\n  and 1 more (-o wide)\n" in out
    for words in ("Could not list: secrets.", "deleted objects", "overwritten", "audit log"):
        assert words in err


def test_a_misspelled_namespace_is_an_error_and_not_an_empty_list(
    cluster: ProtectedCluster,
) -> None:
    cluster.absent = ("/shpo",)
    assert invoke(["changes", "-n", "shpo"]) == Exit.MISSING
