"""Steps wait for real containers, and the verdict rests on them."""

import re
from datetime import datetime, timedelta

from tests.node.workloads import deployment
from tests.support.cluster.results import evidence, health_and_change
from tests.support.cluster.steps import states, steps
from tests.support.objects.workloads import config_map, cron_job


def test_a_job_starts_only_after_the_containers_of_a_scale_down_have_exited(team):
    web, migration = deployment(), cron_job("migrate")
    web["spec"]["template"]["spec"]["containers"][0]["image"] = "localhost/web:slow"
    web["spec"]["template"]["spec"]["terminationGracePeriodSeconds"] = 60
    team.add(web)
    address = team.every("Pod")[0]["status"]["podIP"]
    # The old container serves for eight more seconds. The Job succeeds only if it gets no answer.
    is_stopped = f"! busybox timeout 5 wget -O /dev/null http://{address}:8080/busybox"
    job_pod = migration["spec"]["jobTemplate"]["spec"]["template"]["spec"]
    job_pod["containers"][0] |= {"image": "localhost/web:1", "command": ["sh", "-c", is_stopped]}
    team.create(migration)
    migrate = "kubectl create job {} --from=cronjob/migrate".format
    assert team.executed("too-early", action=migrate("too-early"))["phase"] == "Failed"

    scale = "kubectl scale deployment/web --replicas={}".format
    status = team.executed("migrate", **steps(scale(0), migrate("migration"), scale(1)))

    assert status["phase"] == "Succeeded", status["message"]
    stop, job, _ = (datetime.fromisoformat(s["startedAt"]) for s in status["progress"]["steps"])
    assert job - stop >= timedelta(seconds=8)


def test_a_crash_is_found_although_another_client_has_annotated_the_template(team):
    team.add(deployment())
    release = "kubectl set image deployment/web main=localhost/web:late"
    team.propose("release", **steps(release, observeFor="2m"))
    team.planned("release")
    team.approve("release")
    team.when("release", lambda status: status.get("progress", {}).get("observedSince"))

    annotated = {"spec": {"template": {"metadata": {"annotations": {"example.com/config": "2"}}}}}
    team.patch("Deployment", "web", annotated, manager="reloader")

    status = team.ended("release")
    assert health_and_change(status) == ("Healthy", "RolledBack"), status["message"]
    assert re.search(r"pods ready(, but \d+ crashed recently)? \(crashing", evidence(status))


def test_pods_serve_with_the_old_value_again_after_a_bad_one_has_crashed_them(team):
    web = deployment()
    web["spec"]["strategy"] = {"type": "Recreate"}  # No old pod is left to serve.
    serve = "[ $PORT -gt 0 ] || exit 3; trap 'exit 0' TERM; httpd -f -p $PORT -h /bin & wait"
    web["spec"]["template"]["spec"]["containers"][0] |= {
        "command": ["sh", "-c", serve],
        "envFrom": [{"configMapRef": {"name": "settings"}}],
    }
    team.create(config_map(PORT="8080"))
    team.add(web)
    typo = """kubectl patch configmap/settings -p '{"data": {"PORT": "80 80"}}'"""
    restart = "kubectl rollout restart deployment/web"
    team.propose("port", **steps(typo, restart, observeFor="2m"))
    team.planned("port")
    team.approve("port")
    team.when("port", lambda status: status.get("progress", {}).get("failure"))

    status = team.ended("port")

    assert health_and_change(status) == ("Healthy", "RolledBack"), status["message"]
    assert sorted(states(status, "rollback")) == [(0, "Succeeded"), (1, "Succeeded")]
    [pod] = team.every("Pod")
    fetch = "wget -q -O /dev/null http://127.0.0.1:$PORT/busybox && echo $PORT"
    served = team.kubectl("exec", pod["metadata"]["name"], "--", "sh", "-c", fetch)
    assert served.stdout.strip() == "8080"
