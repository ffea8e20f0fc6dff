"""Each kubectl verb: what is accepted, and what is rejected."""

import pytest

from countersign.operations.model.operation import OPERATIONS, Operation
from countersign.operations.pause_rollout import ResumeRollout
from countersign.parsing import parse, verbs
from countersign.parsing.rejection import Rejection, RejectionClass
from countersign.parsing.render import describe
from tests.support.for_each import for_each
from tests.support.objects.refused_verbs import REFUSED

WEB = {"kind": "Deployment", "name": "web", "namespace": None}
POD = {"kind": "Pod", "name": "web-0", "namespace": None}
NODE = {"kind": "Node", "name": "worker-1", "namespace": None}


def _of(kind, name, **more):
    return {"kind": kind, "name": name, "namespace": None} | more


def _several(kind, *names, **more):
    targets = [{"kind": kind, "name": name} for name in names]
    return {"kind": kind, "name": None, "namespace": None, "targets": targets} | more


READ = [
    # rollouts
    ("rollout undo deploy/web", "RollbackRollout", WEB | {"revision": None}),
    (
        "rollout undo sts db --to-revision=4",
        "RollbackRollout",
        _of("StatefulSet", "db", revision=4),
    ),
    ("rollout undo deploy/web --to-revision 0", "RollbackRollout", WEB | {"revision": None}),
    ("rollout pause deploy/web", "PauseRollout", WEB),
    ("rollout resume deployments web", "ResumeRollout", WEB),
    ("rollout restart deploy web api", "RestartRollout", _several("Deployment", "web", "api")),
    (
        "rollout restart ds -l tier=edge",
        "RestartRollout",
        _of("DaemonSet", None, selector="tier=edge"),
    ),
    ("scale sts/a sts/b --replicas=0", "Scale", _several("StatefulSet", "a", "b", replicas=0)),
    # templates
    (
        "set image deploy/web web=shop/web:2",
        "SetImage",
        WEB | {"container": "web", "image": "shop/web:2"},
    ),
    (
        "set image deploy/web b=busybox a=r.io:5000/t/a@sha256:" + "0" * 64,
        "SetImage",
        WEB | {"images": {"a": "r.io:5000/t/a@sha256:" + "0" * 64, "b": "busybox"}},
    ),
    (
        "set image ds/agent *=agent:3",
        "SetImage",
        _of("DaemonSet", "agent", container="*", image="agent:3"),
    ),
    (
        "set image cj/tidy tidy=tidy:2",
        "SetImage",
        _of("CronJob", "tidy", container="tidy", image="tidy:2"),
    ),
    ("set env deploy/web A=1 B= C-", "SetEnv", WEB | {"env": {"A": "1", "B": "", "C": None}}),
    (
        "set env deploy web 'NOTE=a b;c' -c web",
        "SetEnv",
        WEB | {"env": {"NOTE": "a b;c"}, "container": "web"},
    ),
    ("set env deploy/web A=1 --overwrite", "SetEnv", WEB | {"env": {"A": "1"}}),
    (
        "set resources deploy web -c=web --limits=cpu=200m,memory=1Gi --requests cpu=0.1",
        "SetResources",
        WEB
        | {
            "limits": {"cpu": "200m", "memory": "1Gi"},
            "requests": {"cpu": "0.1"},
            "container": "web",
        },
    ),
    (
        "set resources deploy/web --limits=nvidia.com/gpu=1",
        "SetResources",
        WEB | {"limits": {"nvidia.com/gpu": "1"}},
    ),
    # metadata
    ("label no worker-1 disk=ssd zone-", "Label", NODE | {"labels": {"disk": "ssd", "zone": None}}),
    (
        "label ns shop team=a --overwrite=true",
        "Label",
        _of("Namespace", "shop", labels={"team": "a"}, overwrite=True),
    ),
    (
        "label pods -l app=web tier=edge",
        "Label",
        _of("Pod", None, selector="app=web", labels={"tier": "edge"}),
    ),
    ("label node worker-1 role/worker=", "Label", NODE | {"labels": {"role/worker": ""}}),
    (
        "annotate po web-0 note='two words' old-",
        "Annotate",
        POD | {"annotations": {"note": "two words", "old": None}},
    ),
    (
        'annotate svc/web "a.io/b={\\"c\\": 1}"',
        "Annotate",
        _of("Service", "web", annotations={"a.io/b": '{"c": 1}'}),
    ),
    (
        "annotate hr/web at=2026-11-24 --overwrite",
        "Annotate",
        _of("hr", "web", annotations={"at": "2026-11-24"}, overwrite=True),
    ),
    # patches
    ("patch svc web -p '{\"spec\": {}}'", "Patch", _of("Service", "web", patch='{"spec": {}}')),
    (
        "patch deploy/web --type=merge --patch 'spec: {paused: true}'",
        "Patch",
        WEB | {"patch": "spec: {paused: true}", "patchType": "merge"},
    ),
    ("patch deploy/web --type strategic -p '{}'", "Patch", WEB | {"patch": "{}"}),
    (
        'patch cm web -p $\'data:\\n  "a": "b"\'',
        "Patch",
        _of("ConfigMap", "web", patch='data:\n  "a": "b"'),
    ),
    (
        'patch sts db --type=json -p=\'[{"op": "remove", "path": "/a"}]\'',
        "Patch",
        _of("StatefulSet", "db", patch='[{"op": "remove", "path": "/a"}]', patchType="json"),
    ),
    # deletions
    ("delete pod web-0", "DeletePod", POD),
    ("delete po/web-0 --now", "DeletePod", POD | {"gracePeriodSeconds": 1}),
    (
        "delete pod web-0 --force --grace-period=0",
        "DeletePod",
        POD | {"force": True, "gracePeriodSeconds": 0},
    ),
    ("delete pod web-0 --grace-period=-1 --wait=false", "DeletePod", POD),
    ("--force delete pod web-0", "DeletePod", POD | {"force": True}),
    ("delete pods web-0 web-1", "DeletePod", _several("Pod", "web-0", "web-1")),
    (
        "delete pod -l 'app in (web,api),!canary'",
        "DeletePod",
        _of("Pod", None, selector="app in (web,api),!canary"),
    ),
    (
        "delete pvc data-0 --ignore-not-found",
        "DeleteResource",
        _of("PersistentVolumeClaim", "data-0"),
    ),
    (
        "delete sts/db --cascade=orphan",
        "DeleteResource",
        _of("StatefulSet", "db", cascade="orphan"),
    ),
    ("delete sts/db --cascade=false", "DeleteResource", _of("StatefulSet", "db", cascade="orphan")),
    ("delete sts/db --cascade", "DeleteResource", _of("StatefulSet", "db")),
    ("delete ns old -n shop", "DeleteResource", _of("Namespace", "old")),
    (
        "delete crd gizmos.example.com",
        "DeleteResource",
        _of("CustomResourceDefinition", "gizmos.example.com"),
    ),
    ("delete clusterrole system:old", "DeleteResource", _of("ClusterRole", "system:old")),
    ("delete vmrule slow -n mon", "DeleteResource", _of("vmrule", "slow", namespace="mon")),
    (
        "delete deploy,svc web -n shop",
        "DeleteResource",
        {
            "kind": None,
            "name": None,
            "namespace": "shop",
            "targets": [{"kind": "Deployment", "name": "web"}, {"kind": "Service", "name": "web"}],
        },
    ),
    (
        "delete pod/web-0 svc/web",
        "DeleteResource",
        {
            "kind": None,
            "name": None,
            "namespace": None,
            "targets": [{"kind": "Pod", "name": "web-0"}, {"kind": "Service", "name": "web"}],
        },
    ),
    # nodes
    ("cordon worker-1", "CordonNode", NODE),
    ("cordon node/worker-1", "CordonNode", NODE),
    ("cordon pod", "CordonNode", _of("Node", "pod")),
    ("uncordon worker-1 worker-2", "UncordonNode", _several("Node", "worker-1", "worker-2")),
    ("cordon -l pool=old", "CordonNode", _of("Node", None, selector="pool=old")),
    ("adm uncordon worker-1", "UncordonNode", NODE),
    ("drain worker-1 --ignore-daemonsets", "DrainNode", NODE | {"ignoreDaemonsets": True}),
    ("drain worker-1 --ignore-daemonsets=false --timeout=5m --chunk-size=500", "DrainNode", NODE),
    (
        "adm drain worker-1 --force --delete-local-data --grace-period 30 --pod-selector='app!=db'",
        "DrainNode",
        NODE
        | {
            "force": True,
            "deleteEmptyDirData": True,
            "gracePeriodSeconds": 30,
            "podSelector": "app!=db",
        },
    ),
    (
        "taint nodes worker-1 only=db:NoSchedule",
        "TaintNode",
        NODE | {"taints": ["only=db:NoSchedule"]},
    ),
    (
        "taint no worker-1 gone:NoExecute old-",
        "TaintNode",
        NODE | {"taints": ["gone:NoExecute", "old-"]},
    ),
    (
        "taint node worker-1 a=b:NoSchedule- c:NoExecute-",
        "TaintNode",
        NODE | {"taints": ["a=b:NoSchedule-", "c:NoExecute-"]},
    ),
    (
        "taint node -l pool=x a=b:PreferNoSchedule --overwrite",
        "TaintNode",
        _of("Node", None, selector="pool=x", taints=["a=b:PreferNoSchedule"], overwrite=True),
    ),
    # pods and jobs
    ("exec web-0 -- date", "Exec", POD | {"command": ["date"]}),
    (
        "exec -it web-0 -c app -- psql -c 'select 1; select 2'",
        "Exec",
        POD | {"command": ["psql", "-c", "select 1; select 2"], "container": "app"},
    ),
    ("exec pod/web-0 -i -- sh -c 'kill 1'", "Exec", POD | {"command": ["sh", "-c", "kill 1"]}),
    (
        "exec web-0 -n shop -- ls -n other --all",
        "Exec",
        POD | {"namespace": "shop", "command": ["ls", "-n", "other", "--all"]},
    ),
    ("evict pod web-0", "EvictPod", POD),
    ("evict po/web-0 --grace-period=10", "EvictPod", POD | {"gracePeriodSeconds": 10}),
    ("create job tidy-1 --from=cronjob/tidy", "RunJob", _of("Job", "tidy-1", fromCronJob="tidy")),
    (
        "create job --from cj/tidy tidy-1 -n shop",
        "RunJob",
        _of("Job", "tidy-1", namespace="shop", fromCronJob="tidy"),
    ),
]


@for_each(("command", "operation", "expected"), READ)
def test_commands_become_operations_with_all_parameters(command, operation, expected):
    outcome = parse(f"kubectl {command}")
    assert isinstance(outcome, Operation), outcome
    assert describe(outcome) == {"operation": operation} | expected


@for_each(("command", "rejected", "hint"), REFUSED)
def test_missing_additional_and_unsupported_arguments_are_rejected(command, rejected, hint):
    outcome = parse(f"kubectl {command}")
    assert isinstance(outcome, Rejection), outcome
    assert (outcome.rejected, hint in outcome.message) == (RejectionClass(rejected), True), outcome


def test_a_rejected_patch_of_a_secret_does_not_reveal_it():
    outcome = parse("kubectl patch secret db -p 'stringData: {pin: 0648}'")
    assert isinstance(outcome, Rejection)
    assert "0648" not in outcome.message


def test_the_kind_decides_between_operations_that_share_a_verb(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    class ResumeCronJob(ResumeRollout):
        kinds = ("CronJob",)

    resume = ("kubectl", "rollout", "resume")
    monkeypatch.setitem(OPERATIONS, "ResumeCronJob", ResumeCronJob)
    monkeypatch.setitem(verbs.COMMANDS, resume, verbs._operation_verbs()[resume])
    both = parse("kubectl rollout resume deploy/web cj/report")
    assert isinstance(both, Rejection)
    assert both.rejected is RejectionClass.AMBIGUOUS
    for target, type_ in {"deploy/web": "ResumeRollout", "cj/report": "ResumeCronJob"}.items():
        found = parse(f"kubectl rollout resume {target}")
        assert isinstance(found, Operation)
        assert found.type == type_
