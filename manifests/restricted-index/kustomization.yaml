# Lets only the groups and agents of teams read the namespace index. List this folder under `components`.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: RoleBinding, name: countersign-namespace-reader}
  patch: '[{"op": "replace", "path": "/subjects", "value": []}]'
