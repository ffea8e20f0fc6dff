"""The value `archive`: its objects, and the limits of its account on a real API server."""

import json
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from countersign.cli.plugin.commands.access.accounts import group_binding
from devcluster import Options, start
from tests.support.cluster.caller import Caller, place, request_object
from tests.support.cluster.recommended_team import UPGRADE
from tests.support.eventually import eventually
from tests.support.objects.manifests import MANIFESTS, documents
from tests.support.objects.workloads import config_map
from tests.support.releases import released
from tests.support.services.helm import (
    NAMESPACE,
    RELEASE,
    Helm,
    JsonObject,
    by_name,
    wait_for_release,
)

SYSTEM, NAME = "countersign-system", "countersign-archive"
DATABASE = {"COUNTERSIGN_STORE_URL": {"secretKeyRef": {"name": "countersign-store", "key": "url"}}}


@pytest.fixture
def helm(tmp_path: Path) -> Helm:
    return Helm(tmp_path, {"KUBECONFIG": str(tmp_path / "none")})


def archive(
    helm: Helm, values: JsonObject, *arguments: str, **own: object
) -> dict[str, JsonObject]:
    values = values | {"archive": {"enabled": True, **own}}
    return by_name(helm.template("--show-only=templates/archive.yaml", *arguments, values=values))


def pod(cron_job: JsonObject) -> JsonObject:
    return cron_job["spec"]["jobTemplate"]["spec"]["template"]["spec"]


def test_with_a_database_the_chart_has_the_objects_of_the_sample(helm: Helm) -> None:
    objects = archive(helm, {"operator": {"env": DATABASE}})
    del objects[f"CronJob {NAME}"]["metadata"]["labels"]["app.kubernetes.io/part-of"]
    assert objects == by_name(documents(MANIFESTS / "samples" / "archive.yaml"))


def test_a_volume_is_writable_and_can_be_your_own(helm: Helm) -> None:
    objects = archive(helm, {}, to="volume", othersAfterDays=30, claim={"existing": "mine"})
    spec = pod(objects[f"CronJob {NAME}"])
    assert spec["containers"][0]["args"][2:] == ["--older-than=30d", "--to=/archive/requests.jsonl"]
    assert spec["volumes"] == [{"name": "archive", "persistentVolumeClaim": {"claimName": "mine"}}]
    assert spec["securityContext"]["fsGroup"] == 65532
    assert f"PersistentVolumeClaim {NAME}" not in objects
    on_openshift = archive(helm, {}, "--api-versions=security.openshift.io/v1", to="volume")
    assert "fsGroup" not in pod(on_openshift[f"CronJob {NAME}"])["securityContext"]


@pytest.mark.parametrize(
    ("own", "message"),
    [
        ({}, "requires a PostgreSQL URL"),
        ({"env": {"COUNTERSIGN_STORE_URL": "sqlite:////data/a.db"}}, "requires a PostgreSQL URL"),
        ({"to": "discard", "commandsAfterDays": 6}, "/archive/commandsAfterDays"),
    ],
)
def test_values_that_would_lose_requests_are_rejected(
    helm: Helm, own: JsonObject, message: str
) -> None:
    answer = helm.run(
        "template", *RELEASE, values={"archive": {"enabled": True, **own}}, check=False
    )
    assert answer.returncode
    assert message in answer.stderr


def test_nothing_can_delete_until_the_archive_is_on_and_then_only_what_it_should(
    tmp_path: Path,
) -> None:
    values: JsonObject = {"teams": {"shop": {"protection": {"mode": "refuse"}}}}
    with start(Options(install=False, controllers=False)) as cluster:
        helm, admin = Helm(tmp_path, cluster.env), Caller(cluster)
        helm.run(*UPGRADE, values=values)
        wait_for_release(cluster)
        done = {"phase": "Succeeded", "completedOn": "2026-01-01"}
        listed = {"approval": {"mode": "Automatic", "listedCommand": True}}
        for name, status in {"change": done, "df": done | listed, "open": listed}.items():
            kind = {"apiVersion": "countersign.dev/v1alpha1", "kind": "ApprovalRequest"}
            body = {"metadata": {"name": name}, "spec": {"action": "kubectl exec web -- df"}}
            admin.create(kind | body, "shop").accepted()
            patch = ("--subresource=status", "--type=merge", "-p", json.dumps({"status": status}))
            cluster.kubectl("patch", "approval", name, "-n", "shop", *patch)

        def left() -> set[str]:
            return {body["metadata"]["name"] for body in admin.every("ApprovalRequest", "shop")}

        job, operator = (
            admin.acting_as(f"system:serviceaccount:{SYSTEM}:{name}")
            for name in (NAME, "countersign-operator")
        )
        helm.run(*UPGRADE, "--reuse-values")
        assert not cluster.kubectl("get", "cronjobs", "-A", "-o=name").stdout
        assert not job.may("delete", "approvalrequests", namespace="shop")
        assert left() == {"change", "df", "open"}

        helm.run(*UPGRADE, "--reuse-values", "--set=archive.enabled=true,archive.to=discard")

        def is_rejected(name: str) -> bool:
            answer = job.ask("DELETE", place("ApprovalRequest", "shop", name), dryRun="All")
            return "deletes only listed commands that are complete" in answer.message

        eventually(lambda: is_rejected("change"), what="the admission policy")
        assert is_rejected("open")
        for name in left():
            answer = operator.ask("DELETE", place("ApprovalRequest", "shop", name), dryRun="All")
            assert answer.is_refusal, name
        assert not job.may("list", "incidents", namespace="shop")
        assert job.create(config_map(), SYSTEM).is_refusal
        index = ("create", "configmap", "countersign-namespaces", *NAMESPACE)
        cluster.kubectl(*index)
        kubeconfig = {"KUBECONFIG": str(cluster.service_account_kubeconfig(SYSTEM, NAME))}
        for name in ("countersign-namespaces", "other"):
            applied = cluster.kubectl(
                *(
                    "apply",
                    "--server-side",
                    "-f-",
                    *NAMESPACE,
                    f"--kubeconfig={kubeconfig['KUBECONFIG']}",
                ),
                input=yaml.safe_dump(config_map() | {"metadata": {"name": name}}),
                check=False,
            )
            assert "forbidden" in applied.stderr

        cron_job = yaml.safe_load(
            cluster.kubectl("get", "cronjob", NAME, "-oyaml", *NAMESPACE).stdout
        )
        command = [sys.executable, "-m", "countersign", *pod(cron_job)["containers"][0]["args"]]
        ran = subprocess.run(
            command, env=cluster.env | kubeconfig, capture_output=True, text=True, check=False
        )
        assert (ran.returncode, ran.stderr) == (0, "")
        assert ran.stdout.startswith("1 listed commands discarded.")
        assert left() == {"change", "open"}


@pytest.mark.extended
def test_an_upgrade_from_0_7_0_deletes_nothing_and_grants_nothing_new(tmp_path: Path) -> None:
    older = released.check_out(tmp_path / "released", "0.7.0") / "charts/countersign"
    team = {"proposers": ["on-call"], "protection": {"mode": "refuse"}}
    with start(Options(install=False, controllers=False)) as cluster:
        helm, admin = Helm(tmp_path, cluster.env), Caller(cluster)
        install = ("install", "countersign", str(older), *NAMESPACE, "--create-namespace")
        helm.run(*install, values={"teams": {"shop": team}})
        wait_for_release(cluster)
        admin.create(request_object("old", action="kubectl exec web -- df"), "shop").accepted()
        job = admin.acting_as(f"system:serviceaccount:{SYSTEM}:{NAME}")
        olga = admin.acting_as("olga", "on-call")

        def may_approve_own() -> bool:
            return olga.may("break-glass-own", "approvalrequests", sub="low", namespace="shop")

        helm.run("upgrade", *RELEASE, "--reset-then-reuse-values")
        assert not cluster.kubectl("get", "cronjobs", "-A", "-o=name").stdout
        assert not job.may("delete", "approvalrequests", namespace="shop")
        assert (bool(admin.find("ApprovalRequest", "shop", "old")), may_approve_own()) == (
            True,
            False,
        )

        binding = group_binding("shop", "countersign-break-glass-own", "on-call")
        eventually(
            lambda: not admin.create(binding, "shop", dryRun="All").is_refusal,
            what="the new admission policy",
        )
        own = "--set=teams.shop.ownRequests={on-call}"
        helm.run("upgrade", *RELEASE, "--reset-then-reuse-values", own)
        eventually(may_approve_own, what="the role of the group on call")
