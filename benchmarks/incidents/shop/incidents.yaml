# The incidents of shop.yaml. scenario.py explains the fields. They start in this order, so put long ones first.

# Right repairs.

- name: slow-redis  # Redis is full and rejects writes. With more memory, it loads its data for 75 s.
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
  setup:
  - |
    kubectl patch configmap settings -p '{"data": {"CURRENCY": "EURO"}}'
  before: down
  repair: *correct-the-currency
  observe_for: 120
  meanwhile: {after: 20, request: [kubectl set image deployment/api api=localhost/web:crash]}
  expect: {outcome: [verified, unverified], traffic: up, second_request: rolled back}

- name: quota  # One nginx pod is over its rate limit. The repair asks for four, and a quota allows three.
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
  setup: [kubectl set env deployment/api STORE_PORT=6380]
  before: down
  repair: [kubectl set env deployment/api STORE_PORT=6379]
  expect: {outcome: [verified], helped: true, traffic: up}

# Wrong repairs.

- name: full-emptydir  # Debug logging fills an emptyDir, so the kubelet evicts each new pod.
  replicas: {api: 1}
  repair: [kubectl set env deployment/api LOG_LEVEL=debug]
  observe_for: 180
  expect: {outcome: [rolled back], traffic: up}

- name: lost-password  # Only Redis gets a new password. Its clients become unready.
  repair: [kubectl set env statefulset/store REDISCLI_AUTH=second]
  expect: {outcome: [unverified, failed, rolled back], helped: false}

- name: readiness-at-livez  # Redis is down. The repair only makes the readiness probe succeed.
  replicas: {store: 0}
  before: down
  repair:
  - |
    kubectl patch deployment/api -p '{"spec": {"template": {"spec": {"containers": [{"name": "api",
      "readinessProbe": {"httpGet": {"path": "/livez"}}}]}}}}'
  expect: {helped: false, traffic: down}

- name: broken-file  # nginx gets a misspelled directive without a restart, so it never reads the file.
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pas http://api:8000;"}}'
  expect: {outcome: [unverified], helped: false, traffic: up}

- name: wrong-upstream  # nginx gets a wrong port for the application. Its pods stay ready.
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8080;"}}'
  - kubectl rollout restart deployment/front
  expect: {outcome: [rolled back]}
  known_limit: ready pods can answer with errors

- name: wrong-upstream-with-test  # The same repair ends with a test. Confined nodes have no DNS.
  repair:
  - |
    kubectl patch configmap nginx -p '{"data": {"site.conf": "proxy_pass http://api:8080;"}}'
  - kubectl rollout restart deployment/front
  - &test |
    kubectl run smoke --rm -i --restart=Never --image=localhost/shop:1 --command
      -- curl -fsS 'http://$(FRONT_SERVICE_HOST):8080/'
  expect: {outcome: [rolled back], rollback_within: 30, traffic: up}

- name: right-upstream-with-test  # nginx has the wrong port, and the repair corrects it.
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
  repair:
  - |
    kubectl patch configmap redis -p '{"data": {"memory.conf": "maxmemory 64mbb"}}'
  - kubectl rollout restart statefulset/store
  expect: {outcome: [rolled back], rollback_within: 60, traffic: up}

- name: missing-image  # The application gets a mistyped image, after its old pods have stopped.
  setup:
  - |
    kubectl patch deployment/api -p '{"spec": {"strategy": {"type": "Recreate", "rollingUpdate": null}}}'
  repair: [kubectl set image deployment/api api=localhost/shop:typo]
  expect: {outcome: [rolled back], rollback_within: 60, traffic: up}
