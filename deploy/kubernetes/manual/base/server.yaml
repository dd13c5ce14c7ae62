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
  name: tribune-server
  annotations:
    argocd.argoproj.io/sync-options: PruneLast=true
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
data:
  agent.json: |
    {
      "client_addr": "0.0.0.0",
      "datacenter": "dc1",
      "ports": {
        "grpc": 8502,
        "serf_wan": -1
      },
      "retry_interval": "5s",
      "server": true,
      "skip_leave_on_interrupt": false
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
    - { name: http, port: 8500, targetPort: http }
    - { name: grpc, port: 8502, targetPort: grpc }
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
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tribune
        app.kubernetes.io/instance: tribune
        app.kubernetes.io/component: server
      annotations:
        checksum/config: ed6e56e29a6e9c88f32556c2f783f402d50d22c930ba053a2056543ac24051c3
        prometheus.io/scrape: "true"
        prometheus.io/port: "8500"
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
            - -hcl=http_config { response_headers { X-Tribune-Tls-Stage = "0" } }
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
            httpGet: { path: /healthz, port: http }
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
            - { name: pod, mountPath: /tribune/pod, readOnly: true }
          # A server may have to read a large log first.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 1
            failureThreshold: 600
          readinessProbe:
            httpGet: { path: /readyz, port: http }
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
            - { name: http, containerPort: 8500 }
            - { name: grpc, containerPort: 8502 }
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
                  name: tribune-server
        - name: tmp
          emptyDir: {}
        - name: pod
          downwardAPI:
            items: [{ path: leave, fieldRef: { fieldPath: "metadata.annotations['tribune/leave']" } }]
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
