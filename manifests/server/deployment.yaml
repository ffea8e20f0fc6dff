apiVersion: apps/v1
kind: Deployment
metadata:
  name: countersign-server
  namespace: countersign-system
  labels:
    app.kubernetes.io/component: server
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: countersign
      app.kubernetes.io/component: server
  template:
    metadata:
      labels:
        app.kubernetes.io/name: countersign
        app.kubernetes.io/component: server
    spec:
      serviceAccountName: countersign-server
      # With service links, Kubernetes would set COUNTERSIGN_SERVER_PORT to the URL of the Service.
      enableServiceLinks: false
      securityContext:
        # No user ID is set: the image has one, and OpenShift accepts only IDs in the namespace's range.
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: ScheduleAnyway
        # During a rollout, do not count the old pods, which are about to be deleted.
        matchLabelKeys: [pod-template-hash]
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: countersign
            app.kubernetes.io/component: server
      containers:
      - name: server
        image: countersign
        args: [server]
        env:
        # An empty host selects all addresses, of IPv4 and IPv6. With value: "", each apply would be a change.
        - name: COUNTERSIGN_SERVER_HOST
        envFrom:
        # COUNTERSIGN_SERVER_URL, _ISSUER, _CLIENT_ID, _CLIENT_SECRET and _SESSION_KEY: docs/guides/web-ui.md.
        - secretRef:
            name: countersign-server
        volumeMounts:
        - name: ca
          mountPath: /etc/countersign
          readOnly: true
        ports:
        - name: http
          containerPort: 8080
        lifecycle:
          # Keep serving until the nodes have removed this pod from the Service.
          preStop:
            sleep:
              seconds: 5
        # With little CPU, starting can take longer than the liveness probe allows.
        startupProbe:
          httpGet:
            path: /healthz
            port: http
          periodSeconds: 2
          failureThreshold: 60
        livenessProbe:
          httpGet:
            path: /healthz
            port: http
        readinessProbe:
          httpGet:
            path: /healthz
            port: http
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
      # The identity provider's CA certificate, if it uses a private CA (docs/guides/web-ui.md).
      - name: ca
        secret:
          secretName: countersign-server
          optional: true
          items:
          - key: ca.crt
            path: ca.crt
