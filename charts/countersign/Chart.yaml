apiVersion: v2
name: countersign
description: Human approval for changes that AI agents, pipelines and users make to a Kubernetes cluster
type: application
version: 0.9.0
appVersion: 0.9.0
kubeVersion: ">=1.31.0-0"
