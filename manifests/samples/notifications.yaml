# Notifications (docs/reference/notifications.md). Put your own URLs and key into the Secret, then:
#   kubectl apply -f manifests/samples/notifications.yaml
#   kubectl patch -n countersign-system deployment countersign-operator \
#     --patch-file manifests/samples/notifications-patch.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: countersign-notifications
  namespace: countersign-system
data:
  notifications.yaml: |
    enabled: true          # false disables all notifications
    expiringSoon: 1h
    channels:
      sre:
        type: slack
        url: {file: /etc/countersign/secrets/sre}
      owners:
        type: discord
        url: {file: /etc/countersign/secrets/owners}
      audit:
        type: webhook
        url: {file: /etc/countersign/secrets/audit}
        signingKey: {file: /etc/countersign/secrets/audit-key}
      # Requires the key phones in the Secret, with a URL such as ntfy://…
      # phones:
      #   type: apprise
      #   url: {file: /etc/countersign/secrets/phones}
    routes:
    # SREs: all high-risk requests, and all failures.
    - channels: [sre]
      risks: [high, critical]
    - channels: [sre]
      phases: [Failed]
    # Owners of the shop: requests that they can approve.
    - channels: [owners]
      namespaces: ["shop", "shop-*"]
      steps: [signature-wanted, stale, expiring-soon]
    # Audit: everything.
    - channels: [audit]
---
apiVersion: v1
kind: Secret
metadata:
  name: countersign-notifications
  namespace: countersign-system
stringData:
  sre: https://slack.invalid/services/your/incoming/webhook
  owners: https://discord.invalid/api/webhooks/your/webhook
  audit: https://audit.invalid/countersign
  # echo whsec_$(openssl rand -base64 24)
  audit-key: whsec_bWFrZSBhIGtleSBvZiB5b3VyIG93biBoZXJl
