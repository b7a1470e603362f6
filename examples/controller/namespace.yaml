apiVersion: v1
kind: Namespace
metadata:
  name: ops
  labels: { pod-security.kubernetes.io/enforce: restricted }
