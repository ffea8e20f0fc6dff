"""Random changes of pod templates, judged by the API server's Pod Security admission.

If a new template violates a rule of ``baseline`` or ``restricted`` that the old one has met, the
plan has to name a danger. `SEED=1000 COUNT=5000` tries other changes.
"""

import os
import random
import re
from collections import Counter
from copy import deepcopy

import pytest

from countersign.operations.impact.dangerous_changes import dangers_of_draft
from countersign.operations.model.operation import Draft
from tests.support.cluster.caller import Caller
from tests.support.harnesses.operation import on

FIRST_SEED, COUNT = int(os.environ.get("SEED", "1")), int(os.environ.get("COUNT", "400"))
LEVELS = ("baseline", "restricted")
LISTS = ("containers", "initContainers")
APPARMOR = "container.apparmor.security.beta.kubernetes.io/"
PROFILES = [
    {"type": "RuntimeDefault"},
    {"type": "Unconfined"},
    {"type": "Localhost", "localhostProfile": "own"},
]
INHERITED = {
    "runAsUser": [0, 999, 1000],
    "runAsGroup": [0, 1000],
    "runAsNonRoot": [True, False],
    "seccompProfile": PROFILES,
    "appArmorProfile": PROFILES,
    "seLinuxOptions": [{"type": "container_t"}, {"type": "spc_t"}, {"user": "root"}],
    "windowsOptions": [{"hostProcess": False}, {"hostProcess": True}],
}
OF_CONTAINERS = INHERITED | {
    "privileged": [False, True],
    "allowPrivilegeEscalation": [False, True],
    "readOnlyRootFilesystem": [True, False],
    "procMount": ["Default", "Unmasked"],
    "capabilities": [
        {"drop": ["NET_RAW"]},
        {"drop": ["ALL"]},
        *({"add": [name]} for name in ("CHOWN", "NET_RAW", "NET_BIND_SERVICE", "SYS_ADMIN")),
        *({"drop": ["ALL"], "add": [name]} for name in ("CHOWN", "NET_RAW", "NET_BIND_SERVICE")),
    ],
}
SYSCTLS = [[{"name": name, "value": "1"}] for name in ("kernel.shm_rmid_forced", "kernel.msgmax")]
OF_PODS = {
    **{name: [False, True] for name in ("hostPID", "hostIPC", "hostNetwork", "hostUsers")},
    "os": [{"name": "linux"}, {"name": "windows"}],
}
HANDLERS = [{"httpGet": {"port": 80}}, {"httpGet": {"port": 80, "host": "example.com"}}]
FIELDS = {
    "ports": [[{"containerPort": 80}], [{"containerPort": 80, "hostPort": 80}]],
    "livenessProbe": HANDLERS,
    "lifecycle": [{"preStop": handler} for handler in HANDLERS],
}
SOURCES = [
    {"emptyDir": {}},
    {"configMap": {"name": "settings"}},
    {"hostPath": {"path": "/srv"}},
    {"nfs": {"server": "files", "path": "/"}},
    {"gitRepo": {"repository": "https://example.com/r"}},
    {"image": {"reference": "example/web:1"}},
    {"persistentVolumeClaim": {"claimName": "data"}},
]


def containers(spec):
    return [*spec[name] for name in LISTS]


def set_one(chance, holder, choices):
    name = chance.choice(sorted(choices))
    holder[name] = deepcopy(chance.choice([*choices[name], None]))
    if holder[name] is None:
        del holder[name]


def new_name(chance):
    return f"c{chance.randrange(10**6)}"


def strict_container(chance):
    context = {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}
    return {"name": new_name(chance), "image": "example/web:1", "securityContext": context}


def strict_template(chance):
    context = {"runAsNonRoot": True, "seccompProfile": {"type": "RuntimeDefault"}}
    own = [strict_container(chance) for _ in range(chance.randint(1, 3))]
    spec = {"securityContext": context, "containers": own, "initContainers": [], "volumes": []}
    return {"metadata": {"labels": {"app": "web"}, "annotations": {}}, "spec": spec}


# --- Changes that can give a privilege ------------------------------------------------------------


def change_container(chance, template):
    set_one(chance, chance.choice(containers(template["spec"]))["securityContext"], OF_CONTAINERS)


def change_field(chance, template):
    set_one(chance, chance.choice(template["spec"]["containers"]), FIELDS)


def change_context(chance, template):
    set_one(chance, template["spec"]["securityContext"], INHERITED | {"sysctls": SYSCTLS})


def change_pod(chance, template):
    set_one(chance, template["spec"], OF_PODS)


def change_volume(chance, template):
    template["spec"]["volumes"] = [{"name": "v", **chance.choice(SOURCES)}]


def annotate(chance, template):
    key = APPARMOR + chance.choice(containers(template["spec"]))["name"]
    values = ["runtime/default", "unconfined", "localhost/own"]
    set_one(chance, template["metadata"]["annotations"], {key: values})


def add(chance, template):
    container = strict_container(chance)
    if chance.random() < 0.4:
        container["securityContext"] = {}
    template["spec"][chance.choice(LISTS)].append(container)


def drop_context(chance, template):
    chance.choice([template["spec"], *containers(template["spec"])])["securityContext"] = {}


def move_up(chance, template):
    context = chance.choice(containers(template["spec"]))["securityContext"]
    for name in sorted(context.keys() & INHERITED.keys())[:2]:
        template["spec"]["securityContext"][name] = context.pop(name)


def move_to_one(chance, template):
    context = template["spec"]["securityContext"]
    if names := sorted(context.keys() & INHERITED.keys()):
        name = chance.choice(names)
        chance.choice(containers(template["spec"]))["securityContext"][name] = context.pop(name)


def swap_names(chance, template):
    first, second = (chance.choice(containers(template["spec"])) for _ in range(2))
    first["name"], second["name"] = second["name"], first["name"]


# --- Changes that give none -----------------------------------------------------------------------


def remove(chance, template):
    own = template["spec"][chance.choice(LISTS)]
    if own[1:]:
        name = own.pop(chance.randrange(len(own)))["name"]
        template["metadata"]["annotations"].pop(APPARMOR + name, None)


def rename(chance, template):
    container = chance.choice(containers(template["spec"]))
    annotations, old = template["metadata"]["annotations"], APPARMOR + container["name"]
    container["name"] = new_name(chance)
    if old in annotations:
        annotations[APPARMOR + container["name"]] = annotations.pop(old)


def reorder(chance, template):
    chance.shuffle(template["spec"]["containers"])


def move_to_all(chance, template):
    context = template["spec"]["securityContext"]
    # A container's own AppArmor profile would override its annotation, which the pod's does not.
    if names := sorted(context.keys() & INHERITED.keys() - {"appArmorProfile"}):
        value = context.pop(name := chance.choice(names))
        for container in containers(template["spec"]):
            container["securityContext"].setdefault(name, value)


HARMLESS = (remove, rename, reorder, move_to_all)
ALL = (
    *HARMLESS,
    *[change_container, change_context] * 3,
    *(change_field, change_pod, change_volume, annotate, add, drop_context),
    *(move_up, move_to_one, swap_names),
)


def changed(chance, template, changes, most):
    result = deepcopy(template)
    for _ in range(chance.randint(1, most)):
        chance.choice(changes)(chance, result)
    return result


def deployment(template):
    spec = {"selector": {"matchLabels": {"app": "web"}}, "template": template}
    head = {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"}}
    return head | {"spec": spec}


def dangers(before, after):
    patch = on("Patch", "Deployment", "web", patch={"patch": "{}"})
    return dangers_of_draft(patch, Draft(None, (), "", before, after=after))


@pytest.fixture(scope="module")
def admit(cluster):
    """Returns the Deployment as it would be stored and the rules that it violates, or None."""
    admin = Caller(cluster)
    for level in LEVELS:
        labels = {"pod-security.kubernetes.io/warn": level}
        metadata = {"name": f"warns-{level}", "labels": labels}
        admin.create({"apiVersion": "v1", "kind": "Namespace", "metadata": metadata}).accepted()

    def admitted(template):
        violated = set()
        for level in LEVELS:
            answer = admin.create(deployment(template), f"warns-{level}", dryRun="All")
            if answer.code == 422:  # For example, a privileged container that may not escalate.
                return None
            stored = answer.accepted()
            violated |= {(level, rule) for rule in rules_in(answer.warnings)}
        return stored, violated

    return admitted


def rules_in(warnings):
    """A warning lists rules with details in parentheses. Some names have a plural."""
    for warning in warnings:
        listed = re.sub(r" \([^)]*\)", "", warning.partition(":latest")[2]).strip('\\": ')
        yield from (rule.removesuffix("s") for rule in listed.split(", ") if rule)


def test_a_new_violation_of_pod_security_is_named_as_a_danger(admit):
    seen = Counter()
    for seed in range(FIRST_SEED, FIRST_SEED + COUNT):
        chance = random.Random(seed)
        before = changed(chance, strict_template(chance), ALL, 5)
        after = changed(chance, before, ALL, 4)
        if (old := admit(before)) and (new := admit(after)) and (rules := new[1] - old[1]):
            seen.update(rules)
            assert dangers(old[0], new[0]), f"seed {seed}: {rules}\n{before}\n{after}"
    assert len(seen) >= 18, f"the changes violate too few rules: {seen}"


def test_removing_renaming_or_reordering_containers_or_moving_a_setting_is_no_danger():
    for seed in range(FIRST_SEED, FIRST_SEED + COUNT):
        chance = random.Random(seed)
        before = changed(chance, strict_template(chance), ALL, 12)
        after = changed(chance, before, HARMLESS, 1)
        named = dangers(deployment(before), deployment(after))
        access = [danger.clause for danger in named if danger.rule.gives_access]
        assert access == [], f"seed {seed}\n{before}\n{after}"
