# Generated from passwords.yaml.j2 by `make generate`; do not edit.
#
# Keeps the data of Secrets, and the commonest forms of passwords, from being stored in a request. The clients and the
# operator know more forms, and the operator deletes a request in which it finds one.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: countersign-passwords
  labels:
    app.kubernetes.io/component: admission
spec:
  failurePolicy: Fail
  matchConstraints:
    matchPolicy: Equivalent
    namespaceSelector: {}
    objectSelector: {}
    resourceRules:
    - apiGroups: [countersign.dev]
      apiVersions: [v1alpha1]
      operations: [CREATE]
      resources: [approvalrequests]
      scope: Namespaced
  # A backup has to be restored whole. The operator never plans such a copy.
  matchConditions:
  - name: is-no-copy
    expression: "!object.metadata.?annotations[?'countersign.dev/original'].hasValue()"
  variables:
  - name: steps
    expression: "[dyn(object.spec)] + dyn(object.spec).?steps.orValue([])"
  - name: operations
    expression: dyn(variables).steps.filter(s, has(s.operation)).map(s, s.operation)
  - name: actions
    expression: dyn(variables).steps.map(s, s.?action.orValue(''))
  - name: manifests
    expression: dyn(variables).operations.map(o, o.?apply.?manifest.orValue(''))
  - name: patches
    expression: dyn(variables).operations.map(o, o.?patch.?patch.orValue(''))
  - name: settings
    expression: >-
      dyn(variables).operations.map(o, o.?setEnv.?set.orValue({})).map(m, m.map(k, k + '=' + m[k]).join('\n'))
  - name: commands
    expression: dyn(variables).operations.map(o, o.?exec.?command.orValue([]).join(' '))
  - name: whole
    expression: >-
      ([object.spec.?description.orValue('')] + dyn(variables).actions + dyn(variables).settings +
      dyn(variables).commands + dyn(variables).patches + dyn(variables).manifests).join('\n---\n')
  # The cost of a pattern grows with the text, and is limited.
  - name: text
    expression: >-
      dyn(variables).whole.size() > 65536 ? dyn(variables).whole.substring(0, 65536) : dyn(variables).whole
  - name: isOverruled
    expression: object.spec.?notPasswords.orValue([]).size() > 0
  - name: hasSecretManifest
    expression: >-
      dyn(variables).text.contains('Secret') && dyn(variables).text.split('\n---').exists(d,
      d.matches("(?m:^kind: [\"']?Secret[\"']?\\r?$)|^\\s*\\{[^{}]*(?:\"data\": ?\\{[^{}]*\\},\\s*)?\"?\\bkind\"?: ?\"?Secret\\b") &&
      d.matches("(?:^|[\\s{,'])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"']?[\\w.-]+[\"']?: ?[\"']?[^\\s\"',}]") && !d.matches("\\bnull\\b|: ?~"))
  - name: hasSecretCommand
    expression: >-
      dyn(variables).actions.exists(a, a.matches("\\bcreate +secret .*--(?:from-literal|docker-password)\\b") ||
      !a.trim().contains('\n') && a.matches("\\bpatch +secrets?[ /]") &&
      a.matches("(?:^|[\\s{,'])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"']?[\\w.-]+[\"']?: ?[\"']?[^\\s\"',}]") && !a.matches("\\bnull\\b|: ?~"))
  - name: hasSecretPatch
    expression: >-
      dyn(variables).operations.map(o, o.?target.?kind.orValue('') == 'Secret' ? o.?patch.?patch.orValue('') : '')
      .exists(p, p.size() < 16384 && p.matches("(?:^|[\\s{,'])\"?(?:data|stringData)\"?:\\s*\\{?\\s*[\"']?[\\w.-]+[\"']?: ?[\"']?[^\\s\"',}]") && !p.matches("\\bnull\\b|: ?~"))
  - name: hasToken
    expression: >-
      dyn(variables).text.matches("\\b([rs]k_(live|test)|whsec|github_pat)_\\w{20}|\\b(gh[oprsu]_|npm_|hf_|sk-)[^\\W_]{32}|\\bsk-(ant|proj|svcacct|admin)-[\\w-]{40}|\\b(gl(pat|dt|rt|ptt)-|xox[abeprs]-\\d|xapp-\\d|GOCSPX-)[\\w-]{20}|\\bAIza[\\w-]{35}|\\bA[KS]IA[A-Z\\d]{16}\\b|\\bSG\\.[\\w-]{22}\\.[\\w-]{43}|\\beyJ[\\w-]{8,250}\\.eyJ|hooks\\.slack\\.com/\\w+/T[\\w/]{30}|discord(app)?\\.com/api/webhooks/\\d+/[\\w-]{40}|/IncomingWebhook/\\w{32}|\\bsig=[\\w%-]{40}")
  - name: hasNamedPassword
    expression: >-
      dyn(variables).text.matches("(?i)(?:passw(?:or)?d|passphrase|token|(?:access|api|secret)[-_]?key)(?:=|[\"']?,?\\s+\"?value\"?: ?|\",\"value\":)[\"']?[A-Za-z0-9][\\w+-]{5,38}(?:[\\s\"',}]|$)") &&
      !dyn(variables).text.matches("(?i)(?:passw(?:or)?d|passphrase|token|(?:access|api|secret)[-_]?key)(?:=|[\"']?,?\\s+\"?value\"?: ?|\",\"value\":)[\"']?(?:(?:true|false|yes|no|none|null|required|\\d{1,5})|\\d+)\\b")
  validations:
  - expression: >-
      !dyn(variables).hasSecretManifest && !dyn(variables).hasSecretCommand && !dyn(variables).hasSecretPatch
    message: >-
      Secrets cannot be proposed, because anyone who can read requests would see their values. Propose a SealedSecret or ExternalSecret instead (docs/guides/secrets.md).
  - expression: >-
      !dyn(variables).text.matches("-----BEGIN [A-Z ]*PRIVATE KEY-----(?:\\s|\\\\n)+[A-Za-z0-9+/]{40}")
    message: The request contains a private key, which anyone who can read requests would see. Keep it in a Secret.
  - expression: >-
      dyn(variables).isOverruled || !dyn(variables).hasToken
    message: &password >-
      The request seems to contain a password or token, which anyone who can read requests would see. Read it from a
      Secret instead, for example through an environment variable. If it is no password, list the name of its field or
      variable in spec.notPasswords.
  - expression: >-
      dyn(variables).isOverruled ||
      !dyn(variables).hasNamedPassword && !dyn(variables).text.matches("://[\\w.-]{1,64}:[A-Za-z][\\w.+-]{7,200}@")
    message: *password
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: countersign-passwords
  labels:
    app.kubernetes.io/component: admission
spec:
  policyName: countersign-passwords
  validationActions: [Deny]
