apiVersion: v1
kind: ConfigMap
metadata:
  name: tribune-client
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
        "grpc": 8502
      },
      "retry_interval": "5s",
      "server": false
    }
---
# Leads to the agent on the caller's node only: an application registers its services with that one.
apiVersion: v1
kind: Service
metadata:
  name: tribune-client
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  internalTrafficPolicy: Local
  selector:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
    app.kubernetes.io/component: client
  ports:
    - { name: http, port: 8500, targetPort: http }
    - { name: grpc, port: 8502, targetPort: grpc }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: tribune-client
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: tribune
      app.kubernetes.io/instance: tribune
      app.kubernetes.io/component: client
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tribune
        app.kubernetes.io/instance: tribune
        app.kubernetes.io/component: client
      annotations:
        checksum/config: e07c141d08051458cf697114c8b27aa8ea9e680a1f962020a95da6e6f3d00c48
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
      containers:
        - name: agent
          args:
            - agent
            - -node=$(NODE_NAME)
            - -bind=$(POD_IP)
            
            - -retry-join=tribune-server-0.tribune-server
            - -retry-join=tribune-server-1.tribune-server
            - -retry-join=tribune-server-2.tribune-server
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef: { fieldPath: spec.nodeName }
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
          # The agent must reach a server once. After that it stays in the Services without one, and serves its stored answers.
          startupProbe:
            exec:
              # An image may lack curl, and starting Node each second would slow the agent's start.
              command:
                - bash
                - -ec
                - |
                  test -e /tribune/data/has-connected && exit
                  exec 3<> "/dev/tcp/$POD_IP/8500"
                  printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3
                  tail -n 1 <&3 | { read -r state; echo "$state"; test "$state" = ready; }
                  touch /tribune/data/has-connected
            periodSeconds: 1
            timeoutSeconds: 10
            failureThreshold: 600
          readinessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 10
          ports:
            - { name: http, containerPort: 8500 }
            - { name: grpc, containerPort: 8502 }
            - { name: dns, containerPort: 8600, protocol: UDP }
            - { name: dns-tcp, containerPort: 8600 }
            - { name: gossip, containerPort: 8301 }
            - { name: gossip-udp, containerPort: 8301, protocol: UDP }
          resources:
            limits:
              memory: 384Mi
            requests:
              cpu: 50m
              memory: 192Mi
      volumes:
        - name: config
          projected:
            sources:
              - configMap:
                  name: tribune-client
        - name: tmp
          emptyDir: {}
        - name: data
          emptyDir: {}
