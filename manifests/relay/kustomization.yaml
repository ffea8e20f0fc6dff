# The optional chat relay. See docs/guides/chat.md.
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
- links.yaml
- roles.yaml
- deployment.yaml
- service.yaml
