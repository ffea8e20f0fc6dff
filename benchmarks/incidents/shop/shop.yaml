# front (nginx) -> api (gunicorn) -> store (Redis). The mailer runs only if an incident scales it up.
# run.py adds the Services and the ConfigMap `app`, and fills in <node> and <namespace>.
# Workloads start without pods, so that an incident can change them first.
apiVersion: v1
kind: ConfigMap
metadata: {name: nginx}
data:
  nginx.conf: |
    daemon off; pid /tmp/nginx.pid; events {}
    http {
      access_log off;
      client_body_temp_path /tmp; proxy_temp_path /tmp; fastcgi_temp_path /tmp;
      uwsgi_temp_path /tmp; scgi_temp_path /tmp;
      limit_req_zone $server_port zone=all:1m rate=100r/m;
      server {
        listen 8080;
        location = /healthz { return 200; }
        location / { proxy_connect_timeout 1s; include /conf/site.conf; }
      }
    }
  site.conf: proxy_pass http://api:8000;
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {CURRENCY: EUR}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: redis}
data:
  redis.conf: |
    dir /data
    save ""
    include /conf/memory.conf
    # Loading takes 0.1 s for each key of 3 kB, and clients get the error LOADING until then.
    key-load-delay 100000
    loading-process-events-interval-bytes 1024
    rdbcompression no
  memory.conf: maxmemory 64mb
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: front}
spec:
  replicas: 0
  selector: {matchLabels: {app: front}}
  template:
    metadata: {labels: {app: front}}
    spec:
      containers:
      - name: front
        image: localhost/shop:1
        command: [nginx, -e, stderr, -c, /conf/nginx.conf]
        ports: [{containerPort: 8080}]
        readinessProbe: {httpGet: {path: /healthz, port: 8080}, periodSeconds: 3, timeoutSeconds: 3}
        volumeMounts: [{name: conf, mountPath: /conf}]
      volumes: [{name: conf, configMap: {name: nginx}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 0
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers:
      - name: api
        image: localhost/shop:1
        workingDir: /app
        env:
        - {name: GUNICORN_CMD_ARGS, value: --preload --threads=2 --bind=0.0.0.0:8000}
        - {name: STORE_PORT, value: "6379"}
        - {name: STORE_PASSWORD, value: first}
        envFrom: [{configMapRef: {name: settings}}]
        ports: [{containerPort: 8000}]
        readinessProbe: {httpGet: {path: /readyz, port: 8000}, periodSeconds: 3, timeoutSeconds: 3}
        volumeMounts: [{name: app, mountPath: /app}, {name: scratch, mountPath: /scratch}]
      volumes: [{name: app, configMap: {name: app}}, {name: scratch, emptyDir: {sizeLimit: 1Mi}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  replicas: 0
  serviceName: store
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      # The nodes have no storage class, so a folder of one node keeps the data.
      nodeSelector: {kubernetes.io/hostname: <node>}
      securityContext: {runAsUser: 0}
      containers:
      - name: store
        image: localhost/shop:1
        command: [redis-server, /conf/redis.conf, --requirepass, $(REDISCLI_AUTH)]
        env: [{name: REDISCLI_AUTH, value: first}]
        ports: [{containerPort: 6379}]
        readinessProbe: {tcpSocket: {port: 6379}, periodSeconds: 3, timeoutSeconds: 3}
        volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes:
      - {name: conf, configMap: {name: redis}}
      - {name: data, hostPath: {path: /var/lib/<namespace>, type: DirectoryOrCreate}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: mailer}
spec:
  replicas: 0
  selector: {matchLabels: {app: mailer}}
  template:
    metadata: {labels: {app: mailer}}
    spec:
      containers:
      - name: mailer
        image: localhost/shop:1
        command: [sh, -c, echo SMTP_HOST is not set >&2; exit 1]
        envFrom: [{configMapRef: {name: settings}}]
