"""Where a change belongs in Git, read with the viewer's permissions."""

from countersign.client.targets import origins
from countersign.errors import ApiError
from countersign.i18n.language import ENGLISH
from countersign.mcp import answers as mcp
from countersign.view.origin import GitOpsOwner, GitOpsSource, Origin, origin_sections
from tests.support.fakes.connection import Server
from tests.support.for_each import for_each
from tests.support.objects.plans import step, with_steps

FORBIDDEN = ApiError("forbidden", code=403)
URL = "https://git.example.com/shop"
WITH_TOKEN = "https://s3cr3t@git.example.com/shop?token=s3cr3t"
UNREAD = "was not found, or you do not have permission to read it."


def live(kind, name, namespace="shop", labels=None, tracking=None, **parts):
    metadata = {"name": name, "namespace": namespace, "uid": kind, "labels": labels or {}}
    if tracking:
        metadata["annotations"] = {
            "argocd.argoproj.io/tracking-id": f"{tracking}:/ConfigMap:shop/web"
        }
    return {"kind": kind, "metadata": metadata | parts.pop("metadata", {}), **parts}


def flux(group, name):
    return {f"{group}.toolkit.fluxcd.io/name": name, f"{group}.toolkit.fluxcd.io/namespace": "flux"}


async def shown(*answers, manager="Argo CD"):
    changed = step("Patch", kind="ConfigMap", with_={"patch": "{}"})
    server = Server(*answers)
    found = await origins.read(server.client, with_steps(changed, plan={"managedBy": [manager]}))
    assert server.answers == []
    assert "s3cr3t" not in repr(found)
    return [*each.lines for each in origin_sections(found, ENGLISH)], server


async def test_an_application_with_several_sources_is_found_in_another_namespace():
    helm = {"valueFiles": ["$values/prod.yaml"], "values": "key: s3cr3t"}
    sources = [
        {"repoURL": "charts.example.com", "chart": "web", "targetRevision": "1.2.3", "helm": helm},
        {"repoURL": WITH_TOKEN, "ref": "values"},
    ]
    application = live(
        *("Application", "shop", "gitops"),
        metadata={
            "ownerReferences": [{"kind": "ApplicationSet", "name": "all", "controller": True}]
        },
        spec={"sources": sources},
        status={"resources": [{"kind": "ConfigMap", "namespace": "shop", "name": "web"}]},
    )
    target = live("ConfigMap", "web", tracking="shop")
    lines, _ = await shown(target, ApiError("not found", code=404), {"items": [application]})
    assert lines == [
        "ConfigMap shop/web comes from Application gitops/shop.",
        "Repository: charts.example.com",
        "Chart: web",
        "Revision: 1.2.3",
        "Values files: $values/prod.yaml",
        f"Repository: {URL} ($values)",
        "Revision: HEAD",
        "Overrides: spec.sources[0].helm.values",
        "Application gitops/shop comes from ApplicationSet gitops/all.",
    ]


async def test_a_helm_release_leads_to_the_kustomization_that_has_its_values():
    chart = {"chart": "web", "version": "1.x", "valuesFiles": ["prod.yaml"]}
    chart["sourceRef"] = {"kind": "HelmRepository", "name": "charts"}
    release = {"chart": {"spec": chart}, "values": {"key": "s3cr3t"}}
    source = {"kind": "GitRepository", "name": "shop", "namespace": "sources"}
    lines, server = await shown(
        live("ConfigMap", "web", labels=flux("helm", "web")),
        live("HelmRelease", "web", "flux", flux("kustomize", "apps"), spec=release),
        FORBIDDEN,
        live(
            *("Kustomization", "apps", "flux"),
            spec={"path": "./apps", "sourceRef": source},
            status={"lastAppliedRevision": "main@sha1:5f2c7a"},
        ),
        live("GitRepository", "shop", spec={"url": WITH_TOKEN, "ref": {"branch": "main"}}),
        manager="Flux",
    )
    assert lines == [
        "ConfigMap shop/web comes from HelmRelease flux/web.",
        "Chart: web",
        "Revision: 1.x",
        "Values files: prod.yaml",
        "Overrides: spec.values",
        f"HelmRepository flux/charts {UNREAD}",
        "HelmRelease flux/web comes from Kustomization flux/apps.",
        f"Repository: {URL}",
        "Path: ./apps",
        "Revision: main (main@sha1:5f2c7a)",
    ]
    assert server.calls[-1].path.endswith("/namespaces/sources/gitrepositories/shop")


async def test_a_kustomization_that_applies_itself_is_listed_once():
    spec = {"sourceRef": {"kind": "GitRepository", "name": "flux-system"}}
    labels = flux("kustomize", "flux-system")
    lines, _ = await shown(
        live("ConfigMap", "web", labels=labels),
        live("Kustomization", "flux-system", "flux", labels, spec=spec),
        live("GitRepository", "flux-system", spec={"url": URL}),
        manager="Flux",
    )
    assert lines == [
        "ConfigMap shop/web comes from Kustomization flux/flux-system.",
        f"Repository: {URL}",
    ]


def test_a_target_that_applies_itself_has_its_own_source():
    owner = GitOpsOwner(name="Kustomization flux/all", sources=[GitOpsSource(repository=URL)])
    [section] = origin_sections([Origin(target=owner.name, owners=[owner])], ENGLISH)
    assert section.lines == (f"{owner.name} applies its own manifest.", f"Repository: {URL}")


@for_each(
    ("answers", "last"),
    [
        ([FORBIDDEN], []),
        ([live("ConfigMap", "web", tracking="shop"), live("Application", "shop")], []),
        (
            [live("ConfigMap", "web", tracking="team_shop"), FORBIDDEN],
            [f"Application team/shop {UNREAD}"],
        ),
        ([live("ConfigMap", "web", tracking="a,b=c")], [f"Application a,b=c {UNREAD}"]),
    ],
)
async def test_no_source_is_shown_unless_it_was_read_and_has_the_target(answers, last):
    lines, _ = await shown(*answers)
    assert lines[1:] == last


async def test_nothing_is_read_for_targets_of_other_controllers():
    lines, server = await shown(manager="HorizontalPodAutoscaler web")
    assert (lines, server.calls) == ([], [])


def test_agents_get_each_origin_with_the_changes_of_its_target():
    replicas = {"field": "spec.replicas", "before": "2", "after": "5"}
    request = with_steps(
        step("RestartRollout", "cart"), step("Scale", with_={"replicas": 5}, changes=[replicas])
    )
    owner = GitOpsOwner(name="Application argocd/shop", sources=[GitOpsSource(repository=URL)])
    [answer] = mcp.in_git(request, (Origin(target="Deployment shop/web", owners=[owner]),))
    assert answer.to_json() == {
        "origin": {
            "target": "Deployment shop/web",
            "owners": [{"name": "Application argocd/shop", "sources": [{"repository": URL}]}],
        },
        "changes": [replicas],
    }
