apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: local
  annotations: { storageclass.kubernetes.io/is-default-class: 'true' }
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: coredns }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view }
subjects: [{ kind: ServiceAccount, name: default, namespace: kube-system }]
---
# As on AKS and k3s, CoreDNS imports the ConfigMap `coredns-custom`. It forwards nothing else.
apiVersion: v1
kind: ConfigMap
metadata: { name: coredns, namespace: kube-system }
data:
  Corefile: |
    .:53 {
        errors
        ready
        kubernetes cluster.local
    }
    import /etc/coredns/*.server
---
apiVersion: v1
kind: Service
metadata: { name: kube-dns, namespace: kube-system }
spec:
  clusterIP: SERVICES.10
  selector: { k8s-app: kube-dns }
  ports: [{ name: dns, port: 53, protocol: UDP }, { name: dns-tcp, port: 53 }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: coredns, namespace: kube-system }
spec:
  selector: { matchLabels: { k8s-app: kube-dns } }
  template:
    metadata: { labels: { k8s-app: kube-dns } }
    spec:
      nodeSelector: { kubernetes.io/hostname: node1 }
      containers:
        - name: coredns
          image: lab/system:1
          command: [coredns, -conf, /etc/coredns/Corefile]
          resources: { requests: { cpu: 100m } }
          startupProbe: { httpGet: { path: /ready, port: 8181 }, periodSeconds: 1, failureThreshold: 300 }
          volumeMounts: [{ name: config, mountPath: /etc/coredns }]
      volumes:
        - name: config
          projected:
            sources: [{ configMap: { name: coredns } }, { configMap: { name: coredns-custom, optional: true } }]
