# Lets only the groups and agents of teams read the namespace index. That is the default, so this component remains only
# for the kustomizations that list it.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
- target: {kind: RoleBinding, name: countersign-namespace-reader}
  patch: '[{"op": "add", "path": "/subjects", "value": []}]'
