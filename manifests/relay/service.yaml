# For scraping /metrics.
apiVersion: v1
kind: Service
metadata:
  name: countersign-relay
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: relay
spec:
  clusterIP: None
  # The pod is not ready while one of its bots fails, and its metrics show which.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: countersign
    app.kubernetes.io/component: relay
  ports:
  - name: metrics
    port: 8080
    targetPort: probes
