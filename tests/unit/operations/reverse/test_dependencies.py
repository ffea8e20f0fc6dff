"""What a rollback keeps, because a step that stays applied needs it."""

from countersign.operations.model.change import Change
from countersign.operations.model.operation import OPERATIONS
from countersign.operations.model.target import ObjectReference, Target
from countersign.operations.objects.hiding import differences
from countersign.operations.reverse.dependencies import needed_steps, restarts, reversible
from tests.support.for_each import for_each
from tests.support.objects.builders import operation, plan_of, step


def on(kind, name, after, *, uid=None, undo=True, namespace="shop"):
    target = ObjectReference(api_version="v1", kind=kind, name=name, namespace=namespace, uid=uid)
    changes = differences({}, after) or (Change(field="(new object)", after=name),)
    fields = {"target": target, "changes": changes, "undo": operation() if undo else None}
    return step().model_copy(update=fields)


def pod(**spec):
    return {"spec": {"template": {"spec": spec}}}


def container(**fields):
    return pod(containers=[{"name": "main", **fields}])


@for_each(
    ("kind", "change", "is_needed"),
    [
        ("ConfigMap", container(envFrom=[{"configMapRef": {"name": "new"}}]), True),
        ("ConfigMap", pod(volumes=[{"name": "new", "configMap": {"name": "new"}}]), True),
        ("Secret", pod(imagePullSecrets=[{"name": "new"}]), True),
        ("ServiceAccount", pod(serviceAccountName="new"), True),
        (
            "PersistentVolumeClaim",
            pod(volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "new"}}]),
            True,
        ),
        ("Service", {"spec": {"defaultBackend": {"service": {"name": "new"}}}}, True),
        ("Role", {"roleRef": {"kind": "Role", "name": "new"}}, True),
        ("ServiceAccount", {"subjects": [{"kind": "ServiceAccount", "name": "new"}]}, True),
        ("ConfigMap", {"roleRef": {"kind": "Role", "name": "new"}}, False),
        ("ServiceAccount", {"subjects": [{"kind": "User", "name": "new"}]}, False),
        ("Service", container(envFrom=[{"configMapRef": {"name": "new"}}]), False),
        ("NetworkPolicy", container(env=[{"name": "MODE", "value": "new"}]), False),
        ("ConfigMap", container(envFrom=[{"configMapRef": {"name": "other"}}]), False),
    ],
)
def test_an_object_stays_with_the_step_that_refers_to_it(kind, change, is_needed):
    plan = plan_of(on(kind, "new", {}), on("Deployment", "web", change, uid="1"))
    assert reversible(plan, [0, 1]) == [1, 0]
    assert needed_steps(plan, [0, 1], failed=[1]) == ([0] if is_needed else [])
    assert reversible(plan, [0]) == [0]


def test_a_new_key_stays_and_so_does_what_a_kept_step_needs():
    reads = container(env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"key": "pool"}}}])
    key = on("ConfigMap", "settings", {"data": {"pool": "9"}}, uid="1")
    assert needed_steps(plan_of(key, on("Deployment", "web", reads, undo=False)), [0, 1]) == [0]
    namespace = on("Namespace", "shop", {}, namespace=None)
    account, web = on("ServiceAccount", "web", {}), pod(serviceAccountName="web")
    plan = plan_of(namespace, account, on("Deployment", "web", web, undo=False))
    assert needed_steps(plan, [0, 1, 2]) == [0, 1]


def test_what_a_kept_object_needs_stays_too():
    account = on("ServiceAccount", "web", {"imagePullSecrets": [{"name": "registry"}]})
    web = on("Deployment", "web", pod(serviceAccountName="web"), undo=False)
    plan = plan_of(on("Secret", "registry", {}), account, web)
    assert needed_steps(plan, [0, 1, 2]) == [0, 1]


def test_an_object_of_another_namespace_with_the_same_name_is_not_needed():
    web = on("Deployment", "web", pod(serviceAccountName="web"), undo=False, namespace="other")
    assert needed_steps(plan_of(on("ServiceAccount", "web", {}), web), [0, 1]) == []


def test_data_cannot_be_restored_after_it_has_become_immutable():
    data = on("ConfigMap", "settings", {"data": {"pool": "9"}}, uid="1")
    plan = plan_of(data, on("ConfigMap", "settings", {"immutable": True}, uid="1", undo=False))
    assert (reversible(plan, [0]), reversible(plan, [0, 1])) == ([0], [])


def test_a_cluster_scoped_object_that_stays_keeps_the_service_account_that_it_refers_to():
    subjects = {"subjects": [{"kind": "ServiceAccount", "name": "web", "namespace": "shop"}]}
    binding = on("ClusterRoleBinding", "view", subjects, undo=False, namespace=None)
    assert needed_steps(plan_of(on("ServiceAccount", "web", {}), binding), [0, 1]) == [0]


def test_a_role_binding_that_stays_keeps_its_cluster_role():
    role = on("ClusterRole", "view", {}, namespace=None)
    binding = on("RoleBinding", "web", {"roleRef": {"name": "view"}}, undo=False)
    assert needed_steps(plan_of(role, binding), [0, 1]) == [0]


@for_each(("name", "uid"), [("shop", "1"), ("other", None)])
def test_an_object_keeps_only_its_own_namespace_and_only_if_that_is_new(name, uid):
    namespace = on("Namespace", name, {}, uid=uid, namespace=None)
    assert reversible(plan_of(namespace, on("Secret", "db", {}, undo=False)), [0, 1]) == [0]


@for_each(
    ("name", "has_changes", "expected"),
    [("web", True, [0]), ("other", True, []), ("web", False, [])],
)
def test_a_step_whose_target_is_deleted_later_needs_nothing(name, has_changes, expected):
    web = on("Deployment", "web", pod(serviceAccountName="web"), uid="1", undo=False)
    plan = plan_of(on("ServiceAccount", "web", {}), web, deletion("Deployment", name, has_changes))
    assert reversible(plan, [0, 1, 2]) == expected


def deletion(kind, name, has_changes=True):
    delete = OPERATIONS["DeleteResource"](target=Target(kind=kind, name=name))
    fields = {"operation": delete} | ({} if has_changes else {"changes": ()})
    return on(kind, name, {}, uid="1", undo=False).model_copy(update=fields)


@for_each(("name", "expected"), [("shop", []), ("other", [0])])
def test_a_change_cannot_be_reversed_after_its_namespace_is_deleted(name, expected):
    plan = plan_of(on("Deployment", "web", {}, uid="1"), deletion("Namespace", name))
    assert reversible(plan, [0, 1]) == expected


@for_each(
    ("name", "change", "uid"),
    [("other", {"data": {"a": "1"}}, "1"), ("app", {}, "1"), ("app", {"data": {"a": "1"}}, None)],
)
def test_an_immutable_config_map_prevents_only_the_reverse_of_its_own_data(name, change, uid):
    frozen = on("ConfigMap", "app", {"immutable": True}, uid="1", undo=False)
    assert reversible(plan_of(on("ConfigMap", name, change, uid=uid), frozen), [0, 1]) == [0]


def test_a_workload_is_restarted_once_and_only_if_its_config_map_is_restored():
    web = on("Deployment", "web", {}, uid="1").model_copy(update={"restart_after": (0,)})
    plan = plan_of(on("ConfigMap", "settings", {}, uid="1"), web, web)
    assert restarts(plan, [0, 1, 2], restored=[0]) == {1: operation()}
    assert restarts(plan, [0, 1, 2], restored=[1, 2]) == restarts(plan, [0], restored=[0]) == {}
