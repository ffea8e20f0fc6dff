apiVersion: v2
name: countersign
description: Human approval for changes that AI agents, pipelines and users make to a Kubernetes cluster
type: application
version: 0.13.0
appVersion: 0.13.0
kubeVersion: ">=1.31.0-0"
keywords: [approval, change management, ai agents, mcp, operator]
# For Artifact Hub. hack/release.py adds the fields that name the repository or the registry.
annotations:
  artifacthub.io/category: security
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/prerelease: "true"  # The API is v1alpha1.
  artifacthub.io/crds: |
    - kind: ApprovalRequest
      version: v1alpha1
      name: approvalrequests.countersign.dev
      displayName: Approval request
      description: A proposed change to the cluster, which the operator executes once after it is approved.
    - kind: ApprovalPolicy
      version: v1alpha1
      name: approvalpolicies.countersign.dev
      displayName: Approval policy
      description: Rules for who must approve matching requests, and when those requests can run.
    - kind: Incident
      version: v1alpha1
      name: incidents.countersign.dev
      displayName: Incident
      description: A problem that alerts have reported, and its repair.
    - kind: Playbook
      version: v1alpha1
      name: playbooks.countersign.dev
      displayName: Playbook
      description: A reusable repair that can be proposed for incidents with the same symptoms.
