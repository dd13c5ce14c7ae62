# DNS of all agents that are ready, on the usual port.
apiVersion: v1
kind: Service
metadata:
  name: tribune-dns
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  selector:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
  ports:
    - { name: dns, port: 53, targetPort: dns, protocol: UDP }
    - { name: dns-tcp, port: 53, targetPort: dns-tcp }
