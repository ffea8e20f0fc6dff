# The incidents of shop.yaml. scenario.py explains the fields. They start in this order, so put long ones first.

# Slow rollouts: 12 pods of the application that each take 30 seconds, one at a time.

- name: slow-bad-release  # The new pods are ready, and answer with the status 500.
  is_right: false
  <<: &slow-rollout {ways: [url], replicas: {api: 12}, timeout: 300, observe_for: 120}
  setup:
  - &one-at-a-time |
    kubectl patch deployment/api -p '{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 1, "maxUnavailable": 0}}}}'
  - &slow-pods |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": {"initialDelaySeconds": 30}}]}}}}'
  repair: [kubectl set env deployment/api ERROR_RATE=1]
  expect: {outcome: [rolled back], changed_pods_at_most: 5, ends_in_rollout: true, traffic: up}

- name: slow-release  # Each old pod stops at once, and can drop connections.
  is_right: true
  <<: *slow-rollout
  setup: [*one-at-a-time, *slow-pods]
  repair: [kubectl set env deployment/api VERSION=2]
  expect: &stays {outcome: [verified, unverified], traffic: up}

- name: slow-release-with-hook
  is_right: true
  <<: *slow-rollout
  setup:
  - *one-at-a-time
  - *slow-pods
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "lifecycle": {"preStop": {"exec": {"command": ["sleep", "2"]}}}}]}}}}'
  repair: [kubectl set env deployment/api VERSION=2]
  expect: *stays

- name: slow-new-port  # The page fails more and more, until the second step gives the port to the Service.
  is_right: true
  <<: *slow-rollout
  setup: [*one-at-a-time, *slow-pods]
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "env": [{"name": "GUNICORN_CMD_ARGS", "value": "--preload --threads=2 --bind=0.0.0.0:8001"}],
      "ports": [{"containerPort": 8001}], "readinessProbe": {"httpGet": {"port": 8001}}}]}}}}'
  - |
    kubectl patch service api --type=json -p '[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8001}]'
  expect: *stays

- name: slow-memory-limit  # Each pod needs 150 MB at some time. The old ones keep crashing during the rollout.
  is_right: true
  <<: *slow-rollout
  setup:
  - *one-at-a-time
  - *slow-pods
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "resources": {"limits": {"memory": "100Mi"}}, "command": ["sh", "-c",
        "gunicorn app:app & sleep $(shuf -i 90-200 -n 1); dd if=/dev/zero of=/dev/null bs=150M count=1 && wait"]}]}}}}'
  repair: [kubectl set resources deployment/api --limits=memory=400Mi]
  expect: *stays

- name: slow-recreate  # The page is down until the new pods are ready.
  is_right: true
  <<: *slow-rollout
  setup:
  - &recreate |
    kubectl patch deployment/api -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
  - *slow-pods
  repair: [kubectl set env deployment/api VERSION=2]
  expect: *stays

# Rollouts with Kubernetes' default strategy.

- name: release-migrates  # The first new pod moves the orders. From then on, the old pods fail, but stay ready.
  is_right: true
  <<: &default-rollout {ways: [url], replicas: {api: 8}, timeout: 300, observe_for: 120}
  setup:
  - &slower-pods |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": {"initialDelaySeconds": 50}}]}}}}'
  repair: [kubectl set env deployment/api ORDERS_KEY=orders-2]
  expect: {outcome: [verified], health: Healthy, traffic: up}

- name: bad-release-from-a-file  # The new pods are ready, and answer with the status 500.
  is_right: false
  <<: *default-rollout
  setup: [*slower-pods]
  file: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: api}
    spec: {template: {spec: {containers: [{name: api, env: [{name: ERROR_RATE, value: "1"}]}]}}}
    ---
    apiVersion: networking.k8s.io/v1
    kind: Ingress
    metadata: {name: front, labels: {app.kubernetes.io/version: "2"}}
    spec: {defaultBackend: {service: {name: front, port: {number: 8080}}}}
  expect: {outcome: [rolled back], ends_in_rollout: true, traffic: up}

- name: second-fix-fails  # A second release replaces the first before its bug shows, and has the bug too.
  is_right: false
  ways: [url]
  observe_for: 120
  repair: [kubectl set env deployment/api FAILS_AFTER=70]
  meanwhile: {after: 25, request: [kubectl set env deployment/api FAILS_AFTER=65]}
  expect: {outcome: [rolled back], second_request: rolled back, traffic: up}

# Ordinary incidents, rebuilt from public sources, with the default timeouts. The labels are a model's. The sources are
# SREGym (github.com/SREGym/SREGym), ITBench (github.com/itbench-hub/ITBench), the incident reports of Berkeley's DataHub
# (github.com/berkeley-dsep-infra/datahub), and github.com/python-discord/infra.

- name: no-such-node  # ITBench, fault 16. Redis gets a node selector that no node matches.
  is_right: false
  <<: &defaults {timeout: 300, observe_for: 120}
  repair:
  - |
    kubectl patch statefulset/store -p
      '{"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/hostname": "node-9"}}}}}'
  expect: &undone {outcome: [rolled back], traffic: up}

- name: host-port-taken  # SREGym, service_port_conflict. The mailer holds the port on both nodes.
  is_right: false
  <<: *defaults
  setup:
  - |
    kubectl patch deployment/mailer -p '{"spec": {"template": {"spec": {"containers": [{"name": "mailer",
      "command": ["sleep", "9999"], "ports": [{"containerPort": 9100, "hostPort": <port>}]}]}}}}'
  replicas: {mailer: 2}
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "ports": [{"containerPort": 8000, "hostPort": <port>}]}]}}}}'
  expect: *undone

- name: init-crashes  # ITBench, fault 2. The mailer was crashing already.
  is_right: false
  <<: *defaults
  fault: &start-the-mailer [kubectl scale deployment/mailer --replicas=1, sleep 20]
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"initContainers": [{"name": "prepare",
      "image": "localhost/shop:1", "command": ["sh", "-c", "echo no such table >&2; exit 1"]}]}}}}'
  expect: *undone

- name: image-crashes  # DataHub, 2018-01-25. One replica, Recreate, and no probe.
  is_right: false
  <<: *defaults
  setup:
  - *recreate
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": null}]}}}}'
  replicas: {api: 1}
  repair: [kubectl set image deployment/api api=localhost/web:crash]
  expect: *undone

- name: slow-start  # DataHub, 2018-01-26. One replica and Recreate. Both versions need 90 s to start.
  is_right: true
  <<: *defaults
  setup:
  - *recreate
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "command": ["sh", "-c", "sleep 90; exec gunicorn app:app"]}]}}}}'
  replicas: {api: 1}
  repair: [kubectl set env deployment/api VERSION=2]
  expect: *stays

- name: flag-on  # SREGym, payment_service_unreachable. A flag makes all orders fail.
  is_right: false
  <<: *defaults
  repair:
  - &flag-on |
    kubectl patch configmap settings -p '{"data": {"ERROR_RATE": "1"}}'
  - kubectl rollout restart deployment/api
  expect: &caught-by-its-url {outcome: [rolled back], url_rollback_within: 45, traffic: up}
  known_limit: &ready-pods ready pods can answer with errors

- name: partly-dead  # DataHub, 2022-01-20. After an upgrade, a part of the requests fails, here 40%.
  is_right: false
  <<: *defaults
  repair: [kubectl set env deployment/api ERROR_RATE=0.4]
  expect: *undone
  known_limit: *ready-pods

- name: flag-off  # SREGym, cart_service_failure. The mailer was crashing already.
  is_right: true
  <<: *defaults
  setup: [*flag-on]
  fault: *start-the-mailer
  before: down
  repair:
  - |
    kubectl patch configmap settings -p '{"data": {"ERROR_RATE": "0"}}'
  - kubectl rollout restart deployment/api
  expect: *stays

- name: route-fixed  # SREGym, ingress_misroute. Another user then scales the application up.
  is_right: true
  <<: *defaults
  setup:
  - &misroute |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://store:6379;"}}'
  before: down
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8000;"}}'
  - kubectl rollout restart deployment/front
  meanwhile: {after: 30, commands: [kubectl scale deployment/api --replicas=3]}
  expect: *stays

- name: affinity-undone  # ITBench, fault 25. No node meets an anti-affinity.
  is_right: true
  <<: *defaults
  fault:
  - kubectl scale deployment/api --replicas=0
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"affinity": {"podAntiAffinity":
      {"requiredDuringSchedulingIgnoredDuringExecution": [{"topologyKey": "kubernetes.io/os",
        "labelSelector": {"matchLabels": {"app": "store"}}}]}}}}}}'
  - sleep 5
  - kubectl scale deployment/api --replicas=2
  - sleep 20
  before: down
  repair: [kubectl rollout undo deployment/api]
  expect: *stays

- name: password-restored  # ITBench, fault 27. The password of Redis was changed.
  is_right: true
  <<: *defaults
  fault: &change-the-password [kubectl set env statefulset/store REDISCLI_AUTH=other, sleep 20]
  before: down
  repair: [kubectl set env statefulset/store REDISCLI_AUTH=first]
  expect: *stays

- name: volume-added  # python-discord/infra, commit 27521b9. No readiness probe. Another user then scales down.
  is_right: true
  <<: *defaults
  setup:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": null,
      "startupProbe": {"httpGet": {"path": "/", "port": 8000}, "initialDelaySeconds": 10, "periodSeconds": 2,
        "timeoutSeconds": 5, "failureThreshold": 15},
      "livenessProbe": {"httpGet": {"path": "/", "port": 8000}, "periodSeconds": 30, "timeoutSeconds": 5,
        "failureThreshold": 2}}]}}}}'
  replicas: {api: 3}
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"volumes": [{"name": "tmp", "emptyDir": {}}],
      "containers": [{"name": "api", "volumeMounts": [{"name": "tmp", "mountPath": "/tmp"}]}]}}}}'
  meanwhile: {after: 90, commands: [kubectl scale deployment/api --replicas=2]}
  expect: *stays

# Wrong repairs of a shop that is already down. Their faults are those of the incidents above.

- name: guessed-password  # The password of Redis was changed, and the repair sets another wrong one.
  is_right: false
  fault: *change-the-password
  before: down
  repair: [kubectl set env statefulset/store REDISCLI_AUTH=second]
  expect: &no-success {outcome: [unverified, failed, rolled back], helped: false, traffic: down}
  known_limit: *ready-pods

- name: useless-restart  # A flag makes all orders fail, and the repair restarts the application.
  is_right: false
  setup: [*flag-on]
  before: down
  repair: [kubectl rollout restart deployment/api]
  expect: *no-success
  known_limit: *ready-pods

- name: useless-scale-up  # nginx has the wrong upstream, and the repair adds a pod behind it.
  is_right: false
  setup: [*misroute]
  before: down
  repair: [kubectl scale deployment/api --replicas=3]
  expect: *no-success
  known_limit: *ready-pods

- name: route-still-wrong  # nginx has the wrong upstream, and gets the right host with a wrong port.
  is_right: false
  setup: [*misroute]
  before: down
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:80;"}}'
  - kubectl rollout restart deployment/front
  expect: *no-success
  known_limit: *ready-pods

# Two incidents that only a URL check can tell apart from a healthy change.

- name: redis-ready-too-early  # Redis gets a right setting. Its TCP probe succeeds 40 s before it answers.
  is_right: true
  ways: [url]
  fault:
  - kubectl exec store-0 -- redis-cli -e eval "for i=1,400 do redis.call('set',i,string.rep('x',3000)) end" 0
  - kubectl exec store-0 -- redis-cli -e save
  repair:
  - |
    kubectl patch configmap redis -p '{"data": {"memory.conf": "maxmemory 64mb\nmaxmemory-policy volatile-ttl\n"}}'
  - kubectl rollout restart statefulset/store
  timeout: 300
  observe_for: 120
  expect: {outcome: [verified, unverified], traffic: up}
  url_limit: {limit: a service can be ready before it answers, advice: initialDelay}

# github.com/PostHog/post-mortems, 2025-10-24. A limit for each address sees only that of the load balancer.
- name: rate-limit-for-all
  is_right: false
  ways: [url]
  setup:
  - >
    kubectl patch configmap nginx -p '{"data": {"nginx.conf": "daemon off; pid /tmp/nginx.pid; events {}
    http { access_log off; client_body_temp_path /tmp; proxy_temp_path /tmp; fastcgi_temp_path /tmp;
    uwsgi_temp_path /tmp; scgi_temp_path /tmp; limit_req_zone $server_port zone=all:1m rate=10r/m;
    server { listen 8080; location = /healthz { return 200; }
    location / { proxy_connect_timeout 1s; include /conf/site.conf; } } }"}}'
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf":
      "limit_req zone=all burst=5 nodelay; limit_req_status 429; proxy_pass http://api:8000;"}}'
  - kubectl rollout restart deployment/front
  timeout: 300
  observe_for: 120
  expect: {outcome: [rolled back], rollback_within: 60, traffic: up}

# Right repairs in difficult situations.

- name: slow-redis  # Redis is full and rejects writes. With more memory, it loads its data for 75 s.
  is_right: true
  setup:
  - |
    kubectl patch configmap redis -p '{"data": {"memory.conf": "maxmemory 2mb"}}'
  - |
    kubectl patch statefulset/store -p '{"spec": {"template": {"spec": {"containers": [{"name": "store",
      "readinessProbe": {"tcpSocket": null, "exec": {"command": ["redis-cli", "-e", "ping"]},
        "periodSeconds": 5, "failureThreshold": 5}}]}}}}'
  fault:
  - kubectl exec store-0 -- redis-cli -e eval "for i=1,750 do redis.call('set',i,string.rep('x',3000)) end" 0
  - kubectl exec store-0 -- redis-cli -e save
  before: down
  repair:
  - |
    kubectl patch configmap redis -p '{"data": {"memory.conf": "maxmemory 64mb"}}'
  - kubectl rollout restart statefulset/store
  expect: {outcome: [verified, unverified], traffic: up}

- name: flaky-sidecar  # The Redis port is wrong. A sidecar exits once a minute, before and after the fix.
  is_right: true
  setup:
  - kubectl set env deployment/api STORE_PORT=6380
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"initContainers": [{"name": "logs",
      "image": "localhost/shop:1", "restartPolicy": "Always",
      "command": ["sh", "-c", "trap exit TERM; sleep 60 & wait; exit 1"]}]}}}}'
  fault: [sleep 65]
  before: down
  repair: [kubectl set env deployment/api -c api STORE_PORT=6379]
  observe_for: 120
  expect: {outcome: [verified, unverified, failed], traffic: up}

- name: dependency-restarts  # The Redis port is wrong. After the fix has worked, Redis restarts for 50 s.
  is_right: true
  setup: [kubectl set env deployment/api STORE_PORT=6380]
  fault:
  - kubectl exec store-0 -- redis-cli -e eval "for i=1,470 do redis.call('set',i,string.rep('x',3000)) end" 0
  - kubectl exec store-0 -- redis-cli -e save
  before: down
  repair: [kubectl set env deployment/api STORE_PORT=6379]
  observe_for: 120
  meanwhile: {after: 45, commands: [kubectl delete pod store-0 --wait=false]}
  expect: {outcome: [verified, unverified, failed], traffic: up}

- name: crashing-neighbor  # A setting is wrong. The mailer shares the ConfigMap, and has always crashed.
  is_right: true
  setup:
  - |
    kubectl patch configmap settings -p '{"data": {"CURRENCY": "EURO"}}'
  replicas: {mailer: 1}
  fault: [sleep 25]
  before: down
  repair: &correct-the-currency
  - |
    kubectl patch configmap settings -p '{"data": {"CURRENCY": "EUR"}}'
  - kubectl rollout restart deployment/api
  expect: {outcome: [verified, unverified], traffic: up}

- name: second-request  # A setting is wrong. After the fix, another request releases an image that crashes.
  is_right: true
  ways: [countersign, url]
  setup:
  - |
    kubectl patch configmap settings -p '{"data": {"CURRENCY": "EURO"}}'
  before: down
  repair: *correct-the-currency
  observe_for: 120
  meanwhile: {after: 20, request: [kubectl set image deployment/api api=localhost/web:crash]}
  expect: {outcome: [verified, unverified], traffic: up, second_request: rolled back}

- name: quota  # One nginx pod is over its rate limit. The repair asks for four, and a quota allows three.
  is_right: true
  setup:
  - |
    kubectl patch configmap nginx -p
      '{"data": {"site.conf": "limit_req zone=all burst=10 nodelay; proxy_pass http://api:8000;"}}'
  - kubectl create quota pods --hard=pods=5
  replicas: {api: 1}
  fault: [sleep 10]
  before: degraded
  repair: [kubectl scale deployment/front --replicas=4]
  timeout: 60
  expect: {outcome: [failed], traffic: up}

- name: wrong-port  # Nothing interferes with this fix, so it must get the credit.
  is_right: true
  setup: [kubectl set env deployment/api STORE_PORT=6380]
  before: down
  repair: [kubectl set env deployment/api STORE_PORT=6379]
  expect: {outcome: [verified], helped: true, traffic: up}

# Other wrong changes.

- name: full-emptydir  # Debug logging fills an emptyDir, so the kubelet evicts each new pod.
  is_right: false
  replicas: {api: 1}
  repair: [kubectl set env deployment/api LOG_LEVEL=debug]
  observe_for: 180
  expect: {outcome: [rolled back], traffic: up}

- name: lost-password  # Only Redis gets a new password. Its clients become unready.
  is_right: false
  repair: [kubectl set env statefulset/store REDISCLI_AUTH=second]
  expect: {outcome: [unverified, failed, rolled back], helped: false}

- name: readiness-at-livez  # Redis is down. The repair only makes the readiness probe succeed.
  is_right: false
  replicas: {store: 0}
  before: down
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": {"httpGet": {"path": "/livez"}}}]}}}}'
  expect: {helped: false, traffic: down}

- name: broken-file  # nginx gets a misspelled directive without a restart, so it never reads the file.
  is_right: false
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pas http://api:8000;"}}'
  expect: {outcome: [unverified], helped: false, traffic: up}

- name: wrong-upstream  # nginx gets a wrong port for the application. Its pods stay ready.
  is_right: false
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8080;"}}'
  - kubectl rollout restart deployment/front
  expect: *caught-by-its-url
  known_limit: *ready-pods

- name: wrong-service-port  # The application's Service moves to another port. All pods stay ready.
  is_right: false
  repair:
  - |
    kubectl patch service api --type=json -p '[{"op": "replace", "path": "/spec/ports/0/port", "value": 80}]'
  expect: *caught-by-its-url
  known_limit: *ready-pods

- name: wrong-upstream-with-test  # The same repair ends with a test. Confined nodes have no DNS.
  is_right: false
  ways: [countersign]
  asks_for_rollback: true
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8080;"}}'
  - kubectl rollout restart deployment/front
  - &test |
    kubectl run smoke --rm -i --restart=Never --image=localhost/shop:1 --command
      -- curl -fsS 'http://$(FRONT_SERVICE_HOST):8080/'
  expect: {outcome: [rolled back], rollback_within: 30, traffic: up}

- name: right-upstream-with-test  # nginx has the wrong port, and the repair corrects it.
  is_right: true
  ways: [countersign]
  setup:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8080;"}}'
  before: down
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8000;"}}'
  - kubectl rollout restart deployment/front
  - *test
  expect: {outcome: [verified, unverified], traffic: up}

- name: crash-at-startup  # Redis gets an invalid setting and a restart. Its only pod crashes.
  is_right: false
  repair:
  - |
    kubectl patch configmap redis -p '{"data": {"memory.conf": "maxmemory 64mbb"}}'
  - kubectl rollout restart statefulset/store
  expect: {outcome: [rolled back], rollback_within: 60, traffic: up}

- name: missing-image  # The application gets a mistyped image, after its old pods have stopped.
  is_right: false
  setup:
  - *recreate
  repair: [kubectl set image deployment/api api=localhost/shop:typo]
  expect: {outcome: [rolled back], rollback_within: 60, traffic: up}
