"""The keys, users and kubeconfigs of the cluster."""
