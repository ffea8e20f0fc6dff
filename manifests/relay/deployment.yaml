apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-relay
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: relay
spec:
  # Only one process may poll a Telegram bot.
  replicas: 1
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app.kubernetes.io/name: countersign
      app.kubernetes.io/component: relay
  template:
    metadata:
      labels:
        app.kubernetes.io/name: countersign
        app.kubernetes.io/component: relay
    spec:
      serviceAccountName: countersign-relay
      enableServiceLinks: false
      securityContext:
        # No user ID is set: the image has one, and OpenShift accepts only IDs in the namespace's range.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      containers:
      - name: relay
        image: countersign
        args: [relay]
        env:
        - name: COUNTERSIGN_NOTIFICATIONS
          value: /etc/countersign/notifications/notifications.yaml
        # An empty host selects all addresses, of IPv4 and IPv6. With value: "", each apply would be a change.
        - name: COUNTERSIGN_PROBE_HOST
        ports:
        - name: probes
          containerPort: 8080
        startupProbe:
          httpGet:
            path: /healthz
            port: probes
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: probes
        # Ready while every bot can receive clicks.
        readinessProbe:
          httpGet:
            path: /readyz
            port: probes
        volumeMounts:
        - name: notifications
          mountPath: /etc/countersign/notifications
          readOnly: true
        - name: tokens
          mountPath: /etc/countersign/secrets
          readOnly: true
        resources:
          requests:
            cpu: 20m
            memory: 96Mi
          limits:
            memory: 256Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop: [ALL]
      volumes:
      - name: notifications
        configMap:
          name: countersign-notifications
      # Not the operator's Secret, which has the URLs and keys of other channels.
      - name: tokens
        secret:
          secretName: countersign-relay
