apiVersion: v1
kind: ConfigMap
metadata:
  name: tribune-client-secure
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
        "https": 8501
      },
      "retry_interval": "5s",
      "server": false,
      "tls": {
        "defaults": {
          "ca_file": "/tribune/tls/ca.crt",
          "cert_file": "/tribune/tls/tls.crt",
          "key_file": "/tribune/tls/tls.key",
          "verify_outgoing": true
        },
        "internal_rpc": {
          "verify_server_hostname": true
        }
      }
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
    - { name: https, port: 8501, targetPort: https }
    - { name: grpc-tls, port: 8503, targetPort: grpc-tls }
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
      tribune/mode: secure
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tribune
        app.kubernetes.io/instance: tribune
        app.kubernetes.io/component: client
        tribune/mode: secure
      annotations:
        checksum/config: 544a7c4fa605e65b1dd162320e5920bc8dbc61e4fe66d68d5d7dfe80f8f26ac2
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
          # The agent must reach a server once. After that it stays in the Services without one, and serves its stored answers.
          startupProbe:
            exec:
              # An image may lack curl, and starting Node each second would slow the agent's start.
              command:
                - bash
                - -ec
                - |
                  test -e /tribune/data/has-connected && exit
                  exec 3<> "/dev/tcp/127.0.0.1/8500"
                  printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3
                  tail -n 1 <&3 | { read -r state; echo "$state"; test "$state" = ready; }
                  touch /tribune/data/has-connected
            periodSeconds: 1
            timeoutSeconds: 10
            failureThreshold: 600
          readinessProbe:
            httpGet: { path: /healthz, port: https, scheme: HTTPS }
            periodSeconds: 1
            timeoutSeconds: 3
            failureThreshold: 10
          ports:
            - { name: https, containerPort: 8501 }
            - { name: grpc-tls, containerPort: 8503 }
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
                  name: tribune-client-secure
              - secret:
                  name: tribune-secrets
                  items:
                    - { key: gossip.json, path: gossip.json }
                    - { key: tokens.json, path: tokens.json }
        - name: tmp
          emptyDir: {}
        - name: tls
          secret:
            secretName: tribune-secrets
            defaultMode: 0440
            items:
              - { key: ca.crt, path: ca.crt }
              - { key: client.crt, path: tls.crt }
              - { key: client.key, path: tls.key }
        - name: data
          emptyDir: {}
