# Rolls the Helm release shop back to revision 1. It requires helm-account.yaml (docs/guides/everyday.md).
apiVersion: batch/v1
kind: Job
metadata:
  # Keep the prefix countersign-helm-. Protection admits no shell into pods with such a name.
  name: countersign-helm-shop-1
  namespace: shop  # That of the release, so that its policies apply.
spec:
  backoffLimit: 0  # A second attempt can leave stray objects.
  ttlSecondsAfterFinished: 86400  # Helm's output is deleted with the Job.
  template:
    spec:
      serviceAccountName: countersign-helm
      restartPolicy: Never
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
      - name: helm
        image: registry.example.com/helm:4  # An image that you trust, with your pipeline's version of Helm.
        # Always name the revision. Without it, a second run restores the bad one. If the image has Helm 3, omit
        # --server-side and --force-conflicts. Helm 4 needs both for a release that Helm 3 has installed.
        command: [helm, rollback, shop, "1", --namespace=shop, --server-side=true, --force-conflicts, --wait, --timeout=4m]
        securityContext:
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL]}
