# kubectl create -f manifests/samples/approvalpolicy.yaml
#
# In production, from medium risk on, one SRE and one owner must approve, with a comment, and no such request starts
# between Friday evening and Monday morning. In an emergency, one SRE lead can approve alone.
apiVersion: countersign.dev/v1alpha1
kind: ApprovalPolicy
metadata:
  name: production
spec:
  match:
    namespaceSelector:
      matchLabels: {tier: production}
    riskLevels: [medium, high, critical]
  require:
    from:
    - {name: SRE, groups: [sre, sre-leads]}
    - {name: owner, groups: [owners]}
    comment: true
    expiresAfter: 72h
    cooldown: 10m
    rateLimit: {count: 10, per: 1h}
    breakGlass: {groups: [sre-leads]}
    freezeWindows:
    - name: friday-evening
      timeZone: Europe/Berlin
      weekly: {days: [Friday], from: "18:00", to: "24:00"}
      overrideGroups: [sre-leads]
    - name: weekend
      timeZone: Europe/Berlin
      weekly: {days: [Saturday, Sunday], from: "00:00", to: "24:00"}
      overrideGroups: [sre-leads]
