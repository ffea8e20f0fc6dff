# The optional web UI. See docs/guides/web-ui.md for the required settings.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
labels:
- pairs:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/part-of: countersign
# The same image as in ../operator.
images:
- name: countersign
  newTag: 0.13.0
resources:
- deployment.yaml
- service.yaml
- disruption-budget.yaml
- service-account.yaml
