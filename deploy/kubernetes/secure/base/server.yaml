apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: tribune-server
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: tribune
      app.kubernetes.io/instance: tribune
      app.kubernetes.io/component: server
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tribune-server-secure
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
data:
  agent.json: |
    {
      "acl": {
        "default_policy": "deny",
        "enable_token_persistence": true,
        "enabled": true
      },
      "addresses": {
        "grpc": "127.0.0.1",
        "http": "127.0.0.1"
      },
      "auto_reload_config": true,
      "client_addr": "0.0.0.0",
      "datacenter": "dc1",
      "ports": {
        "grpc": 8502,
        "grpc_tls": 8503,
        "https": 8501,
        "serf_wan": -1
      },
      "retry_interval": "5s",
      "server": true,
      "skip_leave_on_interrupt": false,
      "tls": {
        "defaults": {
          "ca_file": "/tribune/tls/ca.crt",
          "cert_file": "/tribune/tls/tls.crt",
          "key_file": "/tribune/tls/tls.key",
          "verify_outgoing": true
        },
        "internal_rpc": {
          "verify_incoming": true,
          "verify_server_hostname": true
        }
      },
      "ui_config": {
        "enabled": true
      }
    }
---
# The servers' own names. They must exist before a server is ready, because servers find each other through them.
apiVersion: v1
kind: Service
metadata:
  name: tribune-server
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
    app.kubernetes.io/component: server
  ports:
    - { name: rpc, port: 8300 }
    - { name: gossip, port: 8301 }
    - { name: gossip-udp, port: 8301, protocol: UDP }
---
# For applications: HTTP and gRPC of any server that is ready.
apiVersion: v1
kind: Service
metadata:
  name: tribune
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  selector:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
    app.kubernetes.io/component: server
  ports:
    - { name: https, port: 8501, targetPort: https }
    - { name: grpc-tls, port: 8503, targetPort: grpc-tls }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: tribune-server
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  replicas: 3
  serviceName: tribune-server
  # No server is ready before a majority runs.
  podManagementPolicy: Parallel
  minReadySeconds: 10
  selector:
    matchLabels:
      app.kubernetes.io/name: tribune
      app.kubernetes.io/instance: tribune
      app.kubernetes.io/component: server
      tribune/mode: secure
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tribune
        app.kubernetes.io/instance: tribune
        app.kubernetes.io/component: server
        tribune/mode: secure
      annotations:
        checksum/config: 50023c50d17cf94f8257de6e103afb117c83d5cb1bf9f8de6b960954174117f4
        prometheus.io/scrape: "true"
        prometheus.io/port: "8501"
        prometheus.io/scheme: https
    spec:
      serviceAccountName: default
      automountServiceAccountToken: false
      # Variables such as TRIBUNE_PORT, which Kubernetes would derive from the services, are not options of the agent.
      enableServiceLinks: false
      securityContext:
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        runAsGroup: 1000
        runAsNonRoot: true
        runAsUser: 1000
        seccompProfile:
          type: RuntimeDefault
      nodeSelector:
        kubernetes.io/os: "linux"
      terminationGracePeriodSeconds: 60
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: tribune
                  app.kubernetes.io/instance: tribune
                  app.kubernetes.io/component: server
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: tribune
              app.kubernetes.io/instance: tribune
              app.kubernetes.io/component: server
      containers:
        - name: agent
          # The node's name is the pod's, its id is in the data folder: a pod that returns with another address is the same server.
          args:
            - agent
            - -bind=$(POD_IP)
            - -bootstrap-expect=3
            
            - -retry-join=tribune-server-0.tribune-server
            - -retry-join=tribune-server-1.tribune-server
            - -retry-join=tribune-server-2.tribune-server
            # The check before a `helm rollback` reads this header.
            - -hcl=http_config { response_headers { X-Tribune-Tls-Stage = "3" } }
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
          image: tribune/agent:0.6.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          livenessProbe:
            httpGet: { path: /healthz, port: https, scheme: HTTPS }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            - name: config
              mountPath: /tribune/config
            - name: data
              mountPath: /tribune/data
            - name: tmp
              mountPath: /tmp
            - name: tls
              mountPath: /tribune/tls
              readOnly: true
            - { name: pod, mountPath: /tribune/pod, readOnly: true }
          # A server may have to read a large log first.
          startupProbe:
            httpGet: { path: /healthz, port: https, scheme: HTTPS }
            periodSeconds: 1
            failureThreshold: 600
          readinessProbe:
            httpGet: { path: /readyz, port: https, scheme: HTTPS }
            periodSeconds: 5
            timeoutSeconds: 3
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    sleep 5
                    # The server leaves. The SIGTERM that follows this hook would interrupt that.
                    if grep -qx true /tribune/pod/leave; then kill -INT 1; sleep 20; fi
                    # The pod returns, so the server's node keeps its health and its sessions meanwhile.
                    kill -QUIT 1
          ports:
            - { name: https, containerPort: 8501 }
            - { name: grpc-tls, containerPort: 8503 }
            - { name: dns, containerPort: 8600, protocol: UDP }
            - { name: dns-tcp, containerPort: 8600 }
            - { name: gossip, containerPort: 8301 }
            - { name: gossip-udp, containerPort: 8301, protocol: UDP }
            - { name: rpc, containerPort: 8300 }
          resources:
            limits:
              memory: 1Gi
            requests:
              cpu: 250m
              memory: 512Mi
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: tribune-server-secure
              - secret:
                  name: tribune-secrets
                  items:
                    - { key: gossip.json, path: gossip.json }
                    - { key: tokens.json, path: tokens.json }
                    - { key: management.json, path: management.json }
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: tribune-secrets
            defaultMode: 0440
            items:
              - { key: ca.crt, path: ca.crt }
              - { key: server.crt, path: tls.crt }
              - { key: server.key, path: tls.key }
        - name: pod
          downwardAPI:
            items: [{ path: leave, fieldRef: { fieldPath: "metadata.annotations['tribune/leave']" } }]
  volumeClaimTemplates:
    - metadata:
        name: data
        # Kubernetes lets nobody change this, and the volumes keep it after the release is uninstalled.
        annotations: { tribune/mode: secure }
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
