# manifests/cluster for Kubernetes 1.34, where mutating admission policies are in beta. The policies
# for holds are left out, because they use functions that this version's CEL does not have.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
- ../../manifests/cluster
patches:
- target: {group: admissionregistration.k8s.io, kind: MutatingAdmissionPolicy.*, name: countersign-hold.*}
  patch: |
    $patch: delete
    kind: MutatingAdmissionPolicy
    metadata: {name: all}
- target: {group: admissionregistration.k8s.io, kind: MutatingAdmissionPolicy.*}
  patch: |
    - {op: replace, path: /apiVersion, value: admissionregistration.k8s.io/v1beta1}
