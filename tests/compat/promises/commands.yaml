exit statuses: {DONE: 0, UNSUCCESSFUL: 1, REFUSED: 2, TIMEOUT: 3, MISSING: 4, UNREACHABLE: 5, INTERRUPTED: 130}
countersign:
  options:
    --version: {type: bool}
    --no-version: {type: bool}
    --install-completion: {type: bool}
    --show-completion: {type: bool}
countersign run: {}
countersign server: {}
countersign relay: {}
countersign test-chat:
  options:
    --clicks: {type: bool}
countersign parse:
  arguments: text
  options:
    --jsonl: {type: bool}
countersign search:
  arguments: text
  options:
    --tag: {type: list}
    --category: {type: str}
    --outcome:
      choices: [success, failure]
    --namespace: {type: str}
    -n: {type: str}
    --since: {type: str}
    --limit: &id004
      type: int
      default: 20
      restrictions: {minimum: 1, maximum: 1000}
    --show: {type: str}
    --output:
      choices: [table, wide, json]
      default: table
    -o:
      choices: [table, wide, json]
      default: table
countersign migrate: {}
countersign archive:
  options:
    --older-than: {type: str}
    --commands-older-than: {type: str}
    --to: {type: Path}
    --discard: {type: bool}
countersign manifests:
  options:
    --image: {type: str}
    --kube-version: {type: str}
    --namespace-readers: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
countersign crds: {}
kubectl countersign:
  options:
    --version: {type: bool}
    --no-version: {type: bool}
kubectl countersign list:
  options:
    --mine: {type: bool}
    --to-sign: {type: bool}
    --phase: {type: list}
    --all-namespaces: {type: bool}
    -A: {type: bool}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --watch: {type: bool}
    -w: {type: bool}
    --all-clusters: {type: bool}
kubectl countersign show: &id002
  arguments: name
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
  restrictions:
    required: [name]
kubectl countersign propose:
  arguments: action
  options:
    --file: {type: list}
    --filename: {type: list}
    -f: {type: list}
    --recursive: {type: bool}
    -R: {type: bool}
    --kustomize: {type: str}
    -k: {type: str}
    --force-conflicts: {type: bool}
    --operation: {type: str}
    --target: {type: list}
    --with: {type: list}
    --playbook: {type: str}
    --step:
      type: int
      restrictions: {minimum: 1}
    --anyway: {type: bool}
    --name: {type: str}
    --description: {type: str}
    -d: {type: str}
    --link: {type: list}
    --author: {type: str}
    --risk: {type: str}
    --confidence:
      type: float
      restrictions: {minimum: 0, maximum: 1}
    --signatures:
      type: int
      restrictions: {minimum: 1}
    --expires: {type: str}
    --not-before: {type: str}
    --incident: {type: str}
    --service-account: {type: str}
    --rollback-on-failure: {type: bool}
    --no-rollback-on-failure: {type: bool}
    --observe-for: {type: str}
    --verify-timeout: {type: str}
    --hold: {type: str}
    --not-password: {type: list}
    --dry-run: {type: bool}
    --timeout: {type: str, default: 5m}
    --if-changed: {type: bool}
    --wait: {type: bool}
    --for: &id001
      choices: [planned, approved, executed, end, healthy]
      default: end
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
kubectl countersign exec:
  arguments: target words
  options:
    --container: {type: str}
    -c: {type: str}
    --stdin: {type: bool}
    -i: {type: bool}
    --tty: {type: bool}
    -t: {type: bool}
    --description: {type: str}
    -d: {type: str}
    --link: {type: list}
    --timeout: {type: str, default: 0s}
    --verify-timeout: {type: str}
    --not-password: {type: list}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
kubectl countersign approve:
  arguments: name
  options:
    --message: {type: str}
    -m: {type: str}
    --yes: {type: bool}
    -y: {type: bool}
    --plan: {type: str}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --break-glass: {type: bool}
  restrictions:
    required: [name]
kubectl countersign deny:
  arguments: name
  options:
    --message: {type: str}
    -m: {type: str}
    --yes: {type: bool}
    -y: {type: bool}
    --plan: {type: str}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
  restrictions:
    required: [name]
kubectl countersign wait:
  arguments: name
  options:
    --timeout: {type: str, default: 5m}
    --for: *id001
    --fail-fast: {type: bool}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
  restrictions:
    required: [name]
kubectl countersign cancel:
  arguments: name
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --message: {type: str}
    -m: {type: str}
    --roll-back: {type: bool}
    --keep: {type: bool}
    --yes: {type: bool}
    -y: {type: bool}
  restrictions:
    required: [name]
kubectl countersign undo:
  arguments: name
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --message: {type: str}
    -m: {type: str}
    --name: {type: str}
    --link: {type: list}
    --yes: {type: bool}
    -y: {type: bool}
  restrictions:
    required: [name]
kubectl countersign ui:
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --port:
      type: int
      default: 0
      restrictions: {minimum: 0, maximum: 65535}
    --browser: {type: bool, default: true}
    --no-browser: {type: bool, default: true}
kubectl countersign explain: *id002
kubectl countersign withdraw: *id002
kubectl countersign review:
  arguments: name
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --accept: {type: bool}
    --object: {type: bool}
    --message: {type: str}
    -m: {type: str}
  restrictions:
    required: [name]
kubectl countersign link:
  arguments: service
  options: &id003
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
  restrictions:
    required: [service]
kubectl countersign unlink:
  arguments: service
  options: *id003
kubectl countersign holds:
  options:
    --all-namespaces: {type: bool}
    -A: {type: bool}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
kubectl countersign release: *id002
kubectl countersign search:
  arguments: text
  options:
    --tag: {type: list}
    --category: {type: str}
    --outcome:
      choices: [success, failure]
    --namespace: {type: str}
    -n: {type: str}
    --since: {type: str}
    --limit: *id004
    --show: {type: str}
    --output:
      choices: [table, wide, json]
      default: table
    -o:
      choices: [table, wide, json]
      default: table
    --operator-namespace: {type: str, default: countersign-system}
    --all-namespaces: {type: bool}
    -A: {type: bool}
    --context: {type: str}
    --kubeconfig: {type: str}
    --cluster-name: {type: str}
kubectl countersign mcp:
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --web-page: {type: str}
kubectl countersign history:
  arguments: target
  options:
    --mine: {type: bool}
    --phase: {type: list}
    --commands: {type: bool}
    --dry-runs: {type: bool}
    --since: {type: str}
    --until: {type: str}
    --archive: {type: Path}
    --limit:
      type: int
      default: 20
      restrictions: {minimum: 1}
    --all-namespaces: {type: bool}
    -A: {type: bool}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml, csv]
    -o:
      choices: [wide, name, json, yaml, csv]
    --timeline: {type: bool}
kubectl countersign changes:
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --since: {type: str}
    --ignore: {type: list}
    --output:
      choices: [wide, json]
    -o:
      choices: [wide, json]
kubectl countersign status:
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --operator-namespace: {type: str, default: countersign-system}
kubectl countersign setup:
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --proposers: {type: list}
    --approvers: {type: list}
    --up-to:
      choices: [low, medium, high, critical]
      default: medium
    --own-requests: {type: list}
    --shells: {type: list}
    --port-forward: {type: list}
    --agent: {type: str}
    --view: {type: bool}
    --save: {type: Path}
    --allow: {type: list}
    --allow-kind: {type: list}
    --allow-object: {type: list}
    --git-approvals: {type: bool}
    --print: {type: bool}
kubectl countersign grants:
  options: *id003
kubectl countersign revoke:
  arguments: operations
  options:
    --kind: {type: list}
    --object: {type: list}
    --all: {type: bool}
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
kubectl countersign protect:
  arguments: namespaces
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --writer: {type: list}
    --no-writer: {type: list}
    --warn: {type: bool}
    --audit: {type: bool}
    --off: {type: bool}
    --dry-run: {type: bool}
    --yes: {type: bool}
    -y: {type: bool}
    --force: {type: bool}
kubectl countersign completion:
  arguments: shell
  restrictions:
    required: [shell]
kubectl countersign policy: {}
kubectl countersign policy test:
  arguments: file
  options:
    --namespace: {type: str}
    -n: {type: str}
    --context: {type: str}
    --kubeconfig: {type: str}
    --as: {type: str}
    --as-group: {type: list}
    --cluster-name: {type: str}
    --output:
      choices: [wide, name, json, yaml]
    -o:
      choices: [wide, name, json, yaml]
    --since: {type: str, default: 90d}
  restrictions:
    required: [file]
