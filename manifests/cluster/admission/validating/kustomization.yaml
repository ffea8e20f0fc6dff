apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- signatures.yaml
- chat-links.yaml
- status.yaml
- deletion.yaml
- incidents.yaml
- incident-links.yaml
- keeping.yaml
- playbooks.yaml
- policies.yaml
- protection.yaml
- holds.yaml
- hints.yaml
