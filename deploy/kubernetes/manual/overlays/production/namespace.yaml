apiVersion: v1
kind: Namespace
metadata:
  name: tribune
  labels:
    pod-security.kubernetes.io/enforce: restricted
