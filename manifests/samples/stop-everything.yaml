# Stop: kubectl apply -f manifests/samples/stop-everything.yaml
# Resume: kubectl delete approvalpolicy stop-everything
#
# No request starts in any namespace, even if it is approved. A running request waits before its next step,
# even if it has scaled a workload to zero (docs/guides/operating.md).
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata:
  name: stop-everything
spec:
  match: {}
  require:
    suspend: true
    suspendMessage: All actions are stopped. Ask the platform team.
