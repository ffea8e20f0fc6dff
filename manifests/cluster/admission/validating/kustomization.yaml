# These policies refer to their variables as dyn(variables).NAME. On Kubernetes 1.31 to 1.33, evaluating the plain form
# reads a map that the compilation of any other policy writes to, which crashes the API server:
# https://github.com/kubernetes/kubernetes/issues/135757. With dyn, the API server checks neither the name nor the type
# in advance. A unit test checks the names, and an expression whose value is a variable needs a cast.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- signatures.yaml
- chat-links.yaml
- status.yaml
- deletion.yaml
- passwords.yaml
- incidents.yaml
- incident-links.yaml
- keeping.yaml
- review.yaml
- playbooks.yaml
- policies.yaml
- protection.yaml
- holds.yaml
- hints.yaml
