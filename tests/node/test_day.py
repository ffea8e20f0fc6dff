"""A day of the recommended team in two protected namespaces, without an administrator.

Each task runs the command of the page Everyday tasks. They run at the same time, because the team's
policy observes every change for two minutes.
"""

import json
import re
import shlex
import subprocess
import traceback
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime

import httpx
import pytest
import yaml

from devcluster.system.ports import free_port
from tests.node.day import COMMANDS, SAMPLES, install, sealed_secret
from tests.node.workloads import deployment
from tests.support.cluster.team import Team
from tests.support.eventually import eventually
from tests.support.objects.workloads import config_map, cron_job
from tests.support.services.helm import RELEASE, Helm

SKILL = (SAMPLES.parents[1] / "agent-plugin/skills/countersign/SKILL.md").read_text()
TASKS = []
task = TASKS.append


@pytest.mark.timeout(1200)
def test_the_recommended_team_gets_through_its_day_and_night(cluster, tmp_path):
    day = install(cluster, tmp_path)
    day.deploy(deployment("api"))

    with ThreadPoolExecutor(len(TASKS)) as pool:
        errors = [result.exception() for result in [pool.submit(do, day) for do in TASKS]]

    assert not any(errors), "\n".join("".join(traceback.format_exception(e)) for e in errors if e)
    get_through_the_night(day)
    assert day.used == COMMANDS.keys()
    history = day.attempt("dana", "kubectl countersign history --limit 100")
    assert "set-env-flag" in history.stdout
    assert "df -h" not in history.stdout
    assert "--commands" in history.stderr
    assert "forbidden" in day.attempt("sam", "kubectl scale deploy/web --replicas=0").stderr


def container(body):
    return body["spec"]["template"]["spec"]["containers"][0]


def report(name, script="echo $((6 * 7)) rows"):
    body = cron_job(name)
    container(body["spec"]["jobTemplate"]).update(
        image="localhost/web:1", command=["sh", "-c", script]
    )
    return body


def pod_of(day, app):
    return day.get(f"pods -l app={app}")["items"][0]["metadata"]["name"]


def get_through_the_night(day):
    """It follows the day's tasks, because it breaks the page that all of their requests check."""
    # Debian's BusyBox crashes on wget's own option for a timeout.
    page = f"kubectl exec deploy/api -- timeout 5 wget -qO- {day.page}"

    def alone(proposal):
        key = day.propose(proposal, "olga")
        approve = day.command("Approve your own request", NAME=key, REASON="'No one answers.'")
        day.run("olga", f"{approve} -y")
        return key, day.status(key, "Finished")

    release = deployment(replicas=2)
    container(release)["image"] = "localhost/web:deaf"
    container(release)["readinessProbe"]["tcpSocket"]["port"] = 9090
    assert day.run("olga", page) == "the cart\n"
    day.deploy(release)
    eventually(lambda: day.attempt("olga", page).returncode, what="the outage")
    repair, status = alone(day.command("Return to the previous release", api="web"))
    assert (status["phase"], status["outcome"]["health"]) == ("Succeeded", "Healthy")
    assert day.run("olga", page) == "the cart\n"

    mistake, status = alone("kubectl countersign propose 'kubectl scale deploy/web --replicas=0'")
    assert (status["outcome"]["change"], day.run("olga", page)) == ("RolledBack", "the cart\n")

    inbox = day.run("sam", day.command("Find open reviews"))
    assert all(key.split("/")[1] in inbox for key in (repair, mistake))
    accept = day.command("Accept a colleague's change", NAME=repair)
    assert day.attempt("olga", accept).returncode
    day.run("sam", accept)
    day.run("sara", day.command("Object to it", NAME=mistake, REASON="'That was not the worker.'"))
    for key, state in {repair: "Accepted", mistake: "Objected"}.items():
        day.wait(
            f"wait approval/{key.split('/')[1]} --for=jsonpath={{.status.review.state}}={state}"
        )


# --- Changes --------------------------------------------------------------------------------------


@task
def delete_a_pod(day):
    day.deploy(deployment("stuck", replicas=2))
    pod = pod_of(day, "stuck")
    day.change(day.command("Delete a pod", POD=pod))
    assert pod not in day.run("dana", "kubectl get pods -l app=stuck")


@task
def change_a_flag(day):
    day.deploy(deployment("flag"))
    status = day.change(day.command("Change a flag", api="flag"))
    assert [check["name"] for check in status["plan"]["safeguards"]["urlChecks"]] == ["cart"]
    [cart] = status["progress"]["urlChecks"]
    assert (cart["rounds"][0]["failures"], cart["rounds"][-1]["failures"]) == (0, 0)
    assert day.run("olga", "kubectl exec deploy/flag -- sh -c 'echo $NEW_CART'") == "on\n"


@task
def edit_an_object(day):
    day.deploy(deployment("edited"))
    editor = "KUBE_EDITOR='sed -i s/64Mi/96Mi/'"
    day.change(f"{editor} {day.command('Edit an object', api='edited')}")
    assert container(day.get("deploy/edited"))["resources"]["limits"]["memory"] == "96Mi"


@task
def apply_a_file(day):
    day.deploy(body := deployment("applied"))
    container(body)["image"] = "localhost/web:2"
    day.write("api.yaml", body)
    day.change(day.command("Apply a file"))
    assert container(day.get("deploy/applied"))["image"] == "localhost/web:2"


@task
def suspend_a_cron_job(day):
    day.deploy(report("cleanup"))
    day.change(day.command("Suspend a CronJob", report="cleanup"))
    assert day.get("cronjob/cleanup")["spec"]["suspend"]


@task
def run_a_cron_job(day):
    day.deploy(report("report"))
    day.approve(key := day.propose(day.command("Run a CronJob now")))
    assert "output" not in day.succeeded(key)["result"]
    assert "42 rows" in day.run("olga", f"kubectl countersign show {key}")


@task
def run_a_job_again(day):
    job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "migrate"}}
    day.deploy(job := job | report("migrate")["spec"]["jobTemplate"])
    day.wait("wait job/migrate --for=condition=Complete")
    first, _ = day.get("job/migrate"), day.write("migrate.yaml", job)
    day.change(day.command("Run a Job again"))
    second = day.get("job/migrate")
    assert second["metadata"]["uid"] != first["metadata"]["uid"]
    assert second["status"]["succeeded"] == 1


@task
def restart_in_two_namespaces(day):
    keys, restart = [], day.command("Restart in two namespaces", api="both")
    for namespace in ("shop", "billing"):
        day.deploy(deployment("both"), namespace=namespace)
        keys.append(day.propose(f"{restart} -n {namespace}"))
        day.approve(keys[-1])
    for key in keys:
        day.succeeded(key)
        assert day.get(f"deploy/both -n {key.split('/')[0]}")["metadata"]["generation"] == 2


@task
def correct_a_request_for_tonight(day):
    day.deploy(deployment("night"))
    wrong = day.propose(day.command("Change something tonight", api="night"))
    day.approve(wrong)
    request = day.get(f"approval/{wrong.split('/')[1]}")
    status, start = request["status"], request["spec"]["notBefore"]
    waits = datetime.fromisoformat(status["expiresAt"]) - datetime.fromisoformat(start)
    assert (status["phase"], round(waits.total_seconds() / 3600)) == ("Pending", 4)
    day.run("dana", day.command("Correct a request", NAME=wrong))
    assert day.status(wrong, "Finished")["phase"] == "Cancelled"

    day.change(day.command("Change something tonight", api="night", **{"10h": "30s"}))
    assert day.get("deploy/night")["status"]["readyReplicas"] == 2


@task
def rotate_a_secret(day):
    day.deploy(sealed_secret("old-value"))
    day.unseal()
    reader = deployment("reader")
    container(reader)["envFrom"] = [{"secretRef": {"name": "db"}}]
    day.deploy(reader)
    day.write("db.yaml", sealed_secret("new-value"))
    day.approve(key := day.propose(day.command("Rotate a Secret")))
    day.status(key, "Executed")
    day.unseal()
    day.change("kubectl countersign propose 'kubectl rollout restart deploy/reader'")
    day.succeeded(key)
    assert day.run("olga", "kubectl exec deploy/reader -- sh -c 'echo $password'") == "new-value\n"
    assert "forbidden" in day.attempt("dana", "kubectl get secret db").stderr


@task
def roll_back_a_helm_release(day):
    (day.folder / "chart/templates").mkdir(parents=True)
    day.write("chart/Chart.yaml", {"apiVersion": "v2", "name": "shop", "version": "1.0.0"})
    helm = Helm(day.folder / "chart", day.env("pipeline"))
    for number in "12":
        container(body := deployment("released"))["image"] = f"localhost/web:{number}"
        day.write("chart/templates/all.yaml", body, config_map("released", release=number))
        helm.run("upgrade", "--install", "shop", str(day.folder / "chart"), "--wait")
    job = (SAMPLES / "helm-rollback.yaml").read_text()
    (day.folder / "helm-rollback.yaml").write_text(job.replace("registry.example.com", "localhost"))

    key = day.propose(day.command("Roll back a Helm release"))
    assert day.status(key, "Planned")["riskLevel"] == "critical"
    assert day.attempt("sam", f"kubectl countersign approve {key} -y").returncode
    day.approve(key, ("lee", "lena"))
    day.succeeded(key)

    assert container(day.get("deploy/released"))["image"] == "localhost/web:1"
    assert day.get("configmap/released")["data"] == {"release": "1"}
    assert "Rollback to 1" in helm.run("history", "shop").stdout
    assert "success" in day.run("dana", "kubectl logs job/countersign-helm-shop-1")
    helm.run("upgrade", "shop", str(day.folder / "chart"))


@task
def read_why_helm_has_failed(day):
    job = (SAMPLES / "helm-rollback.yaml").read_text()
    job = job.replace("registry.example.com", "localhost").replace("shop-1", "absent-1")
    (day.folder / "absent.yaml").write_text(job.replace("rollback, shop", "rollback, absent"))
    day.approve(key := day.propose("kubectl countersign propose -f absent.yaml"), ("lee", "lena"))
    status = day.status(key, "Finished")
    assert (status["phase"], "rolled back" in status["message"]) == ("Failed", False)
    assert "not found" in day.run("dana", "kubectl logs job/countersign-helm-absent-1")


@task
def follow_the_skill(day):
    look, command, propose, _, wait, show = re.findall(r"```sh\n(.*?)```", SKILL, re.DOTALL)
    assert "web" in day.run("claude", look)
    assert "Filesystem" in day.run("claude", command)
    day.approve(key := day.propose(propose, "claude"))
    day.succeeded(key)
    assert "Succeeded" in day.run("claude", wait)
    assert "cart" in day.run("claude", show)


# --- Looking inside a pod -------------------------------------------------------------------------


@task
def run_listed_commands(day):
    done = day.attempt("dana", day.command("Run a listed command"))
    assert (done.returncode, done.stderr.count("\n")) == (0, 1)
    assert done.stderr.startswith(f"Run in Pod shop/{pod_of(day, 'api')}, container main: df -h")
    assert done.stdout.startswith("Filesystem")
    assert "httpd" in day.run("dana", "kubectl countersign exec deploy/api -- ps -eo pid,rss,comm")
    resolver = "exec deploy/api -- cat /etc/resolv.conf"
    direct = day.run("olga", f"kubectl {resolver}")
    assert day.run("dana", f"kubectl countersign {resolver}") == direct


@task
def read_a_file(day):
    with day.start("dana", day.command("Read a file", FILE="/etc/hostname /absent")) as reading:
        try:
            place, waits = reading.stderr.readline(), reading.stderr.readline()
            assert (place.startswith("Run in Pod"), "Ask group shop-sre" in waits) == (True, True)
            day.approve(waits.split()[-1])
            out, err = reading.communicate()
        finally:  # The command has no timeout, so a failure would otherwise wait for it.
            reading.kill()
    assert (reading.returncode, out) == (1, f"{pod_of(day, 'api')}\n")
    assert "No such file" in err


@task
def see_the_output_of_a_new_pod(day):
    key = day.propose(day.command("Run a tool in a new pod", IMAGE="localhost/web:1", URL=day.page))
    day.approve(key)
    day.succeeded(key)
    assert "| the cart" in day.run("dana", day.command("Read that tool's output", NAME=key))


@task
def open_a_shell_and_copy_a_heap_dump(day):
    shell = day.command("Open a shell or console")
    dump = shlex.quote("dd if=/dev/urandom of=/dev/shm/heap.hprof bs=1k count=900")
    day.run("olga", f"echo {dump} | {shell}")
    copy = day.command("Copy a heap dump", POD=pod_of(day, "api"))
    day.run("olga", copy)
    assert (day.folder / "heap.hprof").stat().st_size == 900 * 1024
    for user in ("dana", "sam", "claude"):
        assert "forbidden" in day.attempt(user, shell).stderr
        assert "forbidden" in day.attempt(user, copy).stderr


@task
def forward_a_port(day):
    port = free_port()
    forward = day.command("Forward a port", **{"8080": f"{port}:8080"})
    assert "forbidden" in day.attempt("dana", forward).stderr
    with day.start("olga", f"exec {forward}") as forwarding:
        try:
            assert "Forwarding" in forwarding.stdout.readline()
            assert httpx.get(f"http://127.0.0.1:{port}/page", trust_env=False).text == "the cart\n"
        finally:
            forwarding.terminate()


@task
def debug_remains_a_limit(day):
    debug = f"kubectl debug -it {pod_of(day, 'api')} --image=localhost/web:1"
    assert "forbidden" in day.attempt("olga", debug).stderr
    assert "kubectl run" in day.attempt("dana", f"kubectl countersign propose '{debug}'").stderr


# --- The archive ----------------------------------------------------------------------------------


def test_the_archive_runs_as_a_pod_and_writes_its_report(cluster, tmp_path):
    """These nodes have no storage class, so it only discards. It adds a pod, so it comes late."""
    values = {"archive": {"enabled": True, "to": "discard"}}
    Helm(tmp_path, cluster.env).run("upgrade", *RELEASE, "--reuse-values", values=values)
    system = Team(cluster, "countersign-system")
    system.kubectl("create", "job", "now", "--from=cronjob/countersign-archive")
    system.kubectl("wait", "job/now", "--for=condition=Complete", "--timeout=120s")
    assert "listed commands discarded" in system.kubectl("logs", "job/now").stdout
    assert system.get("ConfigMap", "countersign-archive")["data"]


def test_the_guide_for_audits_copies_the_file_of_the_archive(cluster, tmp_path):
    """The chart's claim gets a folder of a node, in which a pod has left the file."""
    system, nodes = Team(cluster, "countersign-system"), Team(cluster, "shop").every("Node")
    node = next(each for each in nodes if not each["spec"].get("taints"))  # No control plane.
    on_node = {"key": "kubernetes.io/hostname", "operator": "In"}
    on_node["values"] = [node["metadata"]["labels"]["kubernetes.io/hostname"]]
    volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "archive"}}
    volume["spec"] = {
        "capacity": {"storage": "10Gi"},
        "accessModes": ["ReadWriteOnce"],
        "storageClassName": "by-hand",
        "hostPath": {"path": "/dev/shm"},  # Every user can write there.
        "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [on_node]}]}},
    }
    cluster.kubectl("create", "-f-", input=json.dumps(volume))
    archive = {"enabled": True, "to": "volume", "claim": {"storageClassName": "by-hand"}}
    Helm(tmp_path, cluster.env).run(
        "upgrade", *RELEASE, "--reuse-values", values={"archive": archive}
    )
    sample = (SAMPLES / "archive-reader.yaml").read_text()
    sample = re.sub(r"busybox:\S+", "localhost/web:1", sample)
    writer = yaml.safe_load(sample.replace("archive-reader", "archive-writer"))
    writer["spec"]["containers"][0] |= {
        "command": ["sh", "-c", "echo '{}' > /archive/requests.jsonl"],
        "volumeMounts": [{"name": "archive", "mountPath": "/archive"}],
    }
    system.create(writer)
    system.kubectl(
        "wait", "pod/archive-writer", "--for=jsonpath={.status.phase}=Succeeded", "--timeout=120s"
    )
    (tmp_path / "manifests/samples").mkdir(parents=True)
    (tmp_path / "manifests/samples/archive-reader.yaml").write_text(sample)
    guide = (SAMPLES.parents[1] / "docs/guides/audit.md").read_text()
    [commands] = re.findall(r"```sh\n(kubectl apply -f \S+archive-reader.*?)```", guide, re.DOTALL)

    subprocess.run(["sh", "-ec", commands], cwd=tmp_path, env=cluster.env, check=True)

    assert (tmp_path / "requests.jsonl").read_text() == "{}\n"
