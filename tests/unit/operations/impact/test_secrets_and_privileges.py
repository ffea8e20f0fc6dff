"""Which changes give pods a Secret or a privilege. See docs/contributing/rules/defenses.md."""

from copy import deepcopy

from hypothesis import given
from hypothesis import strategies as st

from countersign.cluster.pod_spec import lasting_volume, pod_spec_of
from countersign.i18n.language import Language, Locale
from countersign.operations.model.risk import Risk
from tests.support.for_each import for_each
from tests.support.harnesses.operation import assess, on

VERSIONS = {
    "Certificate": "cert-manager.io/v1",
    "ExternalSecret": "external-secrets.io/v1",
    "Gateway": "gateway.networking.k8s.io/v1",
    "PrometheusRule": "monitoring.coreos.com/v1",
    "SealedSecret": "bitnami.com/v1alpha1",
    "Database": "example.com/v1",
}
VAULT = "vault.hashicorp.com/agent-inject-secret-"


def assessed(kind, before, after):
    change = on("Patch", kind, "x", patch={"patch": "{}"})
    change = change.on(change.one.model_copy(update={"api_version": VERSIONS.get(kind)}))
    found = assess(change, before, after=after)
    for reason in found.reasons:
        assert Language(Locale.ZH_TW).translate(reason) != reason
    return found


def web(container=None, annotations=None, **pod):
    containers = [{"name": "web", "image": "web:1", **(container or {})}]
    metadata = {"annotations": annotations} if annotations else {}
    return {"spec": {"template": {"metadata": metadata, "spec": {"containers": containers, **pod}}}}


def confined(**context):
    return web({"securityContext": context})


def mounting(**source):
    return web(volumes=[{"name": "v", **source}])


def reading_the_node(**options):
    mount = {"name": "v", "mountPath": "/v", "readOnly": True, **options}
    return web({"volumeMounts": [mount]}, volumes=[{"name": "v", "hostPath": {"path": "/mnt"}}])


def with_devices(claim="gpus", name="gpu", **use):
    claims = [{"name": name, "resourceClaimName": claim}]
    return web({"resources": {"claims": [{"name": name, **use}]}}, resourceClaims=claims)


def annotated(key):
    return {"metadata": {"annotations": {key: "x"}}}


@for_each(
    ("kind", "fields"),
    [
        ("Ingress", {"spec": {"tls": [{"hosts": ["*.example.com"], "secretName": "tls"}]}}),
        ("Ingress", {"spec": {"rules": [{"host": "*.example.com"}]}}),
        ("Ingress", annotated("nginx.ingress.kubernetes.io/auth-secret")),
        ("Gateway", {"spec": {"listeners": [{"tls": {"certificateRefs": [{"kind": "Secret"}]}}]}}),
        ("Certificate", {"spec": {"secretName": "tls"}}),
        ("SealedSecret", annotated("sealedsecrets.bitnami.com/managed")),
        ("SealedSecret", {"spec": {"template": annotated("sealedsecrets.bitnami.com/managed")}}),
        ("Deployment", annotated("secret.reloader.stakater.com/reload")),
        ("Deployment", web(annotations={"checksum/secret": "0a1b"})),
        ("PrometheusRule", {"spec": {"groups": [{"rules": [{"expr": "ratio * 100 > 5"}]}]}}),
        ("Database", {"spec": {"subjects": ["orders.*"]}}),
    ],
)
def test_a_word_in_a_name_raises_no_risk(kind, fields):
    assert assessed(kind, None, fields) == assessed(kind, None, {})


FROM_SECRET = {"secretRef": {"name": "db"}}
KEY = {"valueFrom": {"secretKeyRef": {"name": "db", "key": "password"}}}


@for_each(
    ("kind", "fields", "reason"),
    [
        ("Deployment", web({"env": [{"name": "A", **KEY}]}), "container web reads Secret db"),
        (
            "Deployment",
            web({"envFrom": [{"secretRef": {"name": "db"}}]}),
            "container web reads Secret db",
        ),
        ("Deployment", mounting(secret={"secretName": "db"}), "its pods read Secret db"),
        (
            "Deployment",
            web(imagePullSecrets=[{"name": "hub"}]),
            "images are pulled with Secret hub",
        ),
        (
            "Deployment",
            web(annotations={f"{VAULT}db": "x"}),
            f"{VAULT}db may make a controller inject a secret",
        ),
        # An injector reads these too, although they look like a checksum or have no pod template.
        (
            "Deployment",
            web(annotations={f"{VAULT}checksum": "0a"}),
            f"{VAULT}checksum may make a controller inject a secret",
        ),
        ("Pod", annotated(f"{VAULT}db"), f"{VAULT}db may make a controller inject a secret"),
        (
            "ExternalSecret",
            {"spec": {"data": [{"remoteRef": {"key": "db"}}]}},
            "it copies secrets from an external store",
        ),
        (
            "Certificate",
            {"spec": {"keystores": {"passwordSecretRef": {"name": "db"}}}},
            "it refers to Secret db",
        ),
        (
            "Certificate",
            {"spec": {"secretTemplate": annotated("reflect")["metadata"]}},
            "its field secretTemplate may give access to a secret",
        ),
        ("Database", {"spec": {"tls": [{"secretName": "db"}]}}, "it refers to Secret db"),
        (
            "Database",
            {"spec": {"clientSecret": "hunter2"}},
            "its field clientSecret may give access to a secret",
        ),
    ],
)
def test_a_new_reference_to_a_secret_adds_a_level_and_is_named(kind, fields, reason):
    plain, referring = assessed(kind, None, {}), assessed(kind, None, fields)
    assert (referring.risk.rank, referring.reasons[0]) == (plain.risk.rank + 1, reason)


@for_each(
    ("before", "after"),
    [
        (web(), confined(allowPrivilegeEscalation=False, readOnlyRootFilesystem=True)),
        (web(), confined(appArmorProfile={"type": "RuntimeDefault"})),
        (confined(privileged=True), confined(privileged=False)),
        (confined(privileged=True), web()),
        tuple(mounting(secret={"secretName": "db", "defaultMode": m}) for m in (0o644, 0o400)),
        (web({"envFrom": [FROM_SECRET]}), web({"envFrom": [{"configMapRef": {}}, FROM_SECRET]})),
        (web(), confined(capabilities={"drop": ["ALL"], "add": ["NET_BIND_SERVICE"]})),
        (web(), confined(capabilities={"drop": ["ALL"], "add": ["CHOWN", "SYS_CHROOT"]})),
        (web(), web(serviceAccountName="default")),
        (reading_the_node(), reading_the_node(recursiveReadOnly="Enabled")),
        (reading_the_node(), reading_the_node(mountPropagation="None")),
        (reading_the_node(mountPropagation="HostToContainer"), reading_the_node()),
        (with_devices(), with_devices(name="renamed", request="one")),
        (confined(runAsUser=0), confined(runAsUser=1000)),
        (confined(runAsNonRoot=False), confined(runAsNonRoot=True)),
        (
            confined(capabilities={"add": ["NET_RAW", "SYS_ADMIN"]}),
            confined(capabilities={"add": ["SYS_ADMIN"]}),
        ),
        (confined(capabilities={"drop": ["NET_RAW"]}), confined(capabilities={"drop": ["ALL"]})),
        (
            confined(seccompProfile={"type": "Unconfined"}),
            confined(seccompProfile={"type": "RuntimeDefault"}),
        ),
        (web(automountServiceAccountToken=True), web(automountServiceAccountToken=False)),
        (web(hostPID=True, hostNetwork=True), web()),
        (mounting(hostPath={"path": "/", "type": ""}), mounting(emptyDir={})),
        (
            web(imagePullSecrets=[{"name": "a"}, {"name": "b"}]),
            web(imagePullSecrets=[{"name": "a"}]),
        ),
        (web({"env": [{"name": "A", **KEY}]}), web({"env": [{"name": "A", "value": "none"}]})),
        (web(initContainers=[{"name": "old", "securityContext": {"runAsNonRoot": True}}]), web()),
    ],
)
def test_a_change_that_only_tightens_or_reorders_is_not_dangerous(before, after):
    ordinary = (Risk.MEDIUM, ("a Deployment is changed",))
    with_files = (Risk.HIGH, ("its pods mount a volume of the type hostPath",))
    has_files = lasting_volume(pod_spec_of(before))
    assert assessed("Deployment", before, after) == (with_files if has_files else ordinary)


def test_the_template_of_a_sealed_secret_can_read_its_values():
    rendering = {"spec": {"template": {"data": {"x": "{{ .dsn }}"}}}}
    reason = "its template can reveal the values that it unseals"
    assert assessed("SealedSecret", {"spec": {}}, rendering)[:1] == (Risk.CRITICAL,)
    assert assessed("SealedSecret", {"spec": {}}, rendering).reasons[0] == reason


def test_a_custom_kind_is_still_judged_by_the_paths_of_its_fields():
    found = assessed("Database", web(), confined(privileged=True))
    assert (found.risk, found.reasons[0]) == (
        Risk.CRITICAL,
        "a privileged container controls its node",
    )


# --- No path of medium changes leads to more than the pod had ---------------------------------------

LOOSEST_LAST = {
    ("hostPID",): (None, False, True),
    ("hostNetwork",): (None, False, True),
    ("automountServiceAccountToken",): (False, None, True),
    ("container", "privileged"): (None, False, True),
    ("container", "allowPrivilegeEscalation"): (False, None, True),
    ("container", "runAsNonRoot"): (True, None, False),
    ("container", "readOnlyRootFilesystem"): (True, None, False),
    ("container", "runAsUser"): (1000, None, 0),
}
PODS = st.fixed_dictionaries(
    {
        **{setting: st.sampled_from(values) for setting, values in LOOSEST_LAST.items()},
        "added": st.sets(st.sampled_from(["NET_BIND_SERVICE", "NET_RAW", "SYS_ADMIN"])),
        "dropped": st.sets(st.sampled_from(["ALL", "NET_BIND_SERVICE"])),
        "paths": st.sets(st.sampled_from(["/", "/srv"])),
        "mounted": st.sampled_from([None, "all keys", "one key"]),
        "variables": st.lists(st.sampled_from(["db", "api"]), unique=True),
    }
)


def manifest_of(pod):
    spec = {key[0]: value for key, value in pod.items() if len(key) == 1 and value is not None}
    context = {key[1]: value for key, value in pod.items() if len(key) == 2 and value is not None}
    capabilities = {"add": sorted(pod["added"]), "drop": sorted(pod["dropped"])}
    context["capabilities"] = {key: names for key, names in capabilities.items() if names}
    volumes = [
        {"name": f"v{len(path)}", "hostPath": {"path": path}} for path in sorted(pod["paths"])
    ]
    if pod["mounted"]:
        items = {"items": [{"key": "ca"}]} if pod["mounted"] == "one key" else {}
        volumes.append({"name": "s", "secret": {"secretName": "tls", **items}})
    sources = [{"secretRef": {"name": name}} for name in pod["variables"]]
    return web({"securityContext": context, "envFrom": sources}, volumes=volumes, **spec)


def powers_of(pod):
    """What a pod can do, written without the rules under test. None is Kubernetes' default."""
    context = {key[-1]: value for key, value in pod.items() if isinstance(key, tuple)}
    powers = {
        **{name: bool(context[name]) for name in ("hostPID", "hostNetwork", "privileged")},
        "token": context["automountServiceAccountToken"] is not False,
        "escalation": context["allowPrivilegeEscalation"] is not False,
        "root": not context["runAsNonRoot"] and context["runAsUser"] != 1000,
        "writing": not context["readOnlyRootFilesystem"],
        "NET_BIND_SERVICE": not pod["dropped"],
        "default capabilities": "ALL" not in pod["dropped"],
        "ca": pod["mounted"] is not None,
        "private key": pod["mounted"] == "all keys",
    }
    return {*filter(powers.get, powers), *pod["added"], *pod["paths"], *pod["variables"]}


@given(PODS, PODS, st.data())
def test_a_medium_change_gives_a_pod_nothing_new(before, other, data):
    changed = data.draw(st.sets(st.sampled_from(list(other)), min_size=1, max_size=2))
    after = deepcopy(before) | {key: other[key] for key in changed}
    risk = assessed("Deployment", manifest_of(before), manifest_of(after)).risk
    gained = powers_of(after) - powers_of(before)
    assert not gained or risk is not Risk.MEDIUM
    assert not gained & {"hostPID", "privileged", "SYS_ADMIN", "/"} or risk is Risk.CRITICAL


@for_each("kind", ["Role", "ClusterRole", "ValidatingWebhookConfiguration"])
def test_a_wildcard_is_named_in_the_rules_of_roles_and_webhooks(kind):
    reasons = assessed(kind, None, {"rules": [{"resources": ["*"]}]}).reasons
    assert reasons[0] == "a rule contains a wildcard"


def test_the_reasons_name_several_secrets_and_say_if_there_are_more():
    sources = [{"secretRef": {"name": name}} for name in "abcd"]
    named = [f"container web reads Secret {name}" for name in "abc"]
    risk, reasons = assessed("Deployment", web(), web({"envFrom": sources}))
    more = "further changes can give privileges or secrets"
    assert (risk, reasons) == (Risk.HIGH, (named[0], "a Deployment is changed", *named[1:], more))
