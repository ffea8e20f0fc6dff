apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
labels:
- pairs:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
# To use your registry, add newName: REGISTRY/countersign.
images:
- name: countersign
  newTag: 0.13.0
resources:
- deployment.yaml
- service.yaml
- disruption-budget.yaml
