"""Targets that are looked up for the plan, and the next steps that rejections offer."""

from countersign.operations.model.lookup import needs_lookup
from countersign.operations.model.operation import Operation
from countersign.parsing import Rejection, parse
from countersign.parsing.render import describe, render
from tests.support.for_each import for_each


@for_each(
    ("text", "command"),
    [
        ("restart web", "rollout restart web"),
        ("restart web in namespace shop", "rollout restart web --namespace=shop"),
        ("scale web to 3", "scale web --replicas=3"),
        ("roll back web to revision 2", "rollout undo web --to-revision=2"),
        ("kubectl set image web app=app:2", "set image web app=app:2"),
        ("重啟 shop-api", "rollout restart shop-api"),
        ("重新啟動 shop-api 服務", "rollout restart shop-api"),
        ("擴容 shop-api 到 5 個副本", "scale shop-api --replicas=5"),
        ("重启 shop 命名空间的 web", "rollout restart web --namespace=shop"),
        ("kubectl exec deploy/web -c app -- date", "exec deployment/web --container=app -- date"),
        ("kubectl -n shop exec svc/db -- date", "exec service/db --namespace=shop -- date"),
    ],
)
def test_a_target_that_is_looked_up_is_kept_as_written(text: str, command: str) -> None:
    operation = parse(text)
    assert isinstance(operation, Operation), operation
    assert needs_lookup(operation)
    assert render(operation) == f"kubectl {command}"
    assert parse(render(operation)) == operation


def test_a_name_without_a_kind_is_described_without_one() -> None:
    operation = parse("restart web")
    assert isinstance(operation, Operation)
    assert (describe(operation)["kind"], operation.short) == (None, "RestartRollout web")


@for_each(
    "text",
    [
        "delete web",
        "kubectl delete web",
        "kubectl patch web -p '{a: 1}'",
        "evict web",
        "排空 web 服務",
        "restart it",
        "restart all",
        "restart web api",
        "kubectl rollout restart web,api",
        "kubectl rollout undo deploy",
        "kubectl rollout restart deploy/web -n $(INC-1)",
    ],
)
def test_only_one_name_of_a_workload_can_lack_its_kind(text: str) -> None:
    assert isinstance(parse(text), Rejection)


@for_each(
    "text",
    [
        "重啟 web 部署 (INC-20260414-ABC123)",
        "重啟 web 部署（INC-20260414-ABC123）",
        "[INC-7] restart deployment web",
        "INC-7: kubectl rollout restart deploy/web",
        "kubectl rollout restart deploy/web (INC-7)",
    ],
)
def test_the_id_of_an_incident_is_not_part_of_the_action(text: str) -> None:
    assert parse(text) == parse("restart deployment web")


@for_each(
    ("text", "step"),
    [
        ("restart web api", '"restart deployment web in'),
        ("drain all nodes", '"drain node worker-1"'),
        ("cmctl renew web-tls", "Write a kubectl command"),
        ("kubectl cnpg promote db 2", "kubectl patch or kubectl annotate"),
        ("kubectl cp a web-0:/a", "propose kubectl exec POD -- sh -c"),
        ("kubectl edit deploy/web", "kubectl patch KIND/NAME"),
        ("kubectl debug web-0 --image=busybox", "kubectl run smoke"),
        ("kubectl apply -f web.yaml", "kubectl countersign propose -f FILE"),
        ("kubectl create configmap a --from-literal=b=c", "--dry-run=client -o yaml"),
        ("kubectl run a -it --rm --image=busybox -- sh", "--restart=Never --image="),
        ("kubectl run a --image=busybox", "--dry-run=client -o yaml"),
        ("kubectl create cm a --dry-run=client -o yaml | kubectl apply -f -", "propose -f FILE"),
        ("kubectl get pods -o name | xargs kubectl delete", "write their names"),
        ("kubectl delete pods --field-selector=status.phase=Failed", "kubectl get"),
    ],
)
def test_a_rejection_offers_a_related_next_step(text: str, step: str) -> None:
    outcome = parse(text)
    assert not isinstance(outcome, Operation)
    assert step in outcome.message
    assert not outcome.message.endswith("…")
