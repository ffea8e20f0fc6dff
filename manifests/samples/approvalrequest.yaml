# kubectl apply -f manifests/samples/approvalrequest.yaml
apiVersion: countersign.dev/v1alpha1
kind: ApprovalRequest
metadata:
  name: restart-web  # A request runs once. To repeat the action, use a new name.
spec:
  action: kubectl rollout restart deployment/web
  description: Connections have been piling up since the last deployment. A restart clears them.
  # The API server sets requestedBy to your user name. Before Kubernetes 1.36, set it here.
  # The operator assesses the risk level.
  expiresAfter: 24h
