apiVersion: v1
kind: ServiceAccount
metadata:
  name: tribune-client
---
# A pod that is replaced leaves its data directory here for a few seconds. The pods can use no other Secret.
apiVersion: v1
kind: Secret
metadata:
  name: tribune-client-handover
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: tribune-client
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
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: tribune-client
rules:
  - { apiGroups: [apps], resources: [daemonsets], resourceNames: [tribune-client], verbs: [get] }
  - { apiGroups: [""], resources: [secrets], resourceNames: [tribune-client-handover], verbs: [get, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: tribune-client
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: tribune-client }
subjects:
  - { kind: ServiceAccount, name: tribune-client }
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
      automountServiceAccountToken: false
      # Variables such as TRIBUNE_PORT, which Kubernetes would derive from the services, are not options of the agent.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      serviceAccountName: tribune-client
      containers:
        - name: agent
          command:
            - sh
            - -c
            - |
              # Runs a client agent, and hands its data directory to the pod that replaces this one. HANDOVER is the text of handover.js.
              # Kubernetes ends a pod with SIGTERM whether it replaces it or not. The agent gets SIGQUIT if it does, and so does not leave.
              handover() { node -e "$HANDOVER" /tribune/api /tribune/data "$1"; }
              stop() {
                trap '' TERM
                if handover is-replaced; then signal=QUIT; else signal=TERM; fi
                kill -"$signal" "$!"
              }
              
              trap exit TERM
              handover receive
              trap stop TERM
              # A shell ignores SIGINT and SIGQUIT in what it starts in the background, and the image's scripts could not undo that.
              env --default-signal=INT,QUIT docker-entrypoint.sh "$@" &
              agent=$!
              for name in HUP INT QUIT; do trap "kill -$name $agent" "$name"; done
              while true; do
                wait "$agent"
                status=$?
                # A signal ends `wait`, but not the agent.
                kill -0 "$agent" 2> /dev/null || break
              done
              # An agent that fails, as with a wrong setting, may get a new pod before it runs again.
              if [ "$signal" = QUIT ] || { [ -z "$signal" ] && [ "$status" != 0 ]; }; then handover send; fi
              exit "$status"
            - run-client.sh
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
            - name: TEMPLATE_GENERATION
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['pod-template-generation']" }
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: DAEMON_SET
              value: tribune-client
            - name: HANDOVER
              value: |
                // The steps of run-client.sh that use the Kubernetes API. A Secret holds a node's data directory between two pods.
                const { createHash } = require('node:crypto');
                const fs = require('node:fs');
                const { request } = require('node:https');
                const { dirname, join } = require('node:path');
                const { text } = require('node:stream/consumers');
                const { gunzipSync, gzipSync } = require('node:zlib');
                
                const [credentials, dataDirectory, step] = process.argv.slice(-3);
                const { KUBERNETES_SERVICE_HOST: host, KUBERNETES_SERVICE_PORT: port } = process.env;
                const { POD_NAMESPACE, NODE_NAME, DAEMON_SET, TEMPLATE_GENERATION } = process.env;
                const SECRET = `/api/v1/namespaces/${POD_NAMESPACE}/secrets/${DAEMON_SET}-handover`;
                const NODE_ID = join(dataDirectory, 'node-id');
                // A Secret holds 1 MiB.
                const BYTES_MAX = 768 << 10;
                const AGE_MS_MAX = 900_000;
                const ATTEMPTS = 3;
                
                function ask(path, patch) {
                  const token = fs.readFileSync(join(credentials, 'token'), 'utf8');
                  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/merge-patch+json' };
                  const options = { host, port, path, headers, ca: fs.readFileSync(join(credentials, 'ca.crt')) };
                  return new Promise((resolve, reject) =>
                    request({ ...options, method: patch ? 'PATCH' : 'GET', signal: AbortSignal.timeout(2000) }, (response) =>
                      text(response).then((body) => resolve({ status: response.statusCode, body }), reject),
                    )
                      .on('error', reject)
                      .end(JSON.stringify(patch)),
                  );
                }
                
                async function call(path, patch, attempt = 1) {
                  const { status, body } = await ask(path, patch).catch(({ message }) => ({ status: 503, body: message }));
                  if (status === 200) return JSON.parse(body);
                  if (status < 429 || attempt === ATTEMPTS) throw new Error(`${path}: ${body.trim()}`);
                  await new Promise((resolve) => setTimeout(resolve, 500));
                  return call(path, patch, attempt + 1);
                }
                
                // An entry is the time of its sending, and then the compressed files.
                const isRecent = (entry) => Date.now() - Buffer.from(entry, 'base64').readDoubleBE() < AGE_MS_MAX;
                
                function entryOf(names) {
                  const files = names.map((name) => [name, fs.readFileSync(join(dataDirectory, name), 'latin1')]);
                  const entry = Buffer.concat([Buffer.alloc(8), gzipSync(JSON.stringify(files))]);
                  entry.writeDoubleBE(Date.now());
                  return entry;
                }
                
                function unpack(entry) {
                  for (const [name, content] of JSON.parse(gunzipSync(Buffer.from(entry, 'base64').subarray(8)))) {
                    const path = join(dataDirectory, join('/', name));
                    fs.mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
                    fs.writeFileSync(path, content, { encoding: 'latin1', mode: 0o600 });
                  }
                }
                
                const STEPS = {
                  // The DaemonSet, or the permission to read it, ends when the release is uninstalled.
                  async 'is-replaced'() {
                    const { metadata } = await call(`/apis/apps/v1/namespaces/${POD_NAMESPACE}/daemonsets/${DAEMON_SET}`);
                    const generation = Number(metadata.annotations['deprecated.daemonset.template.generation']);
                    if (metadata.deletionTimestamp || !(generation > Number(TEMPLATE_GENERATION))) process.exitCode = 1;
                  },
                
                  async send() {
                    const names = fs.readdirSync(dataDirectory, { recursive: true }).filter((name) => fs.lstatSync(join(dataDirectory, name)).isFile());
                    let entry = entryOf(names);
                    if (entry.length > BYTES_MAX) {
                      console.error('handover: the stored answers are too large, and are left out');
                      entry = entryOf(names.filter((name) => !name.startsWith('stored-answers')));
                    }
                    const { data = {} } = await call(SECRET);
                    const abandoned = Object.keys(data).flatMap((node) => (isRecent(data[node]) ? [] : [[node, null]]));
                    await call(SECRET, { data: { ...Object.fromEntries(abandoned), [NODE_NAME]: entry.toString('base64') } });
                  },
                
                  async receive() {
                    // A container that restarts in its pod still has its data.
                    const isNew = !fs.existsSync(NODE_ID);
                    // With the same ID, the cluster accepts the agent at once even if no data arrives.
                    const hash = createHash('sha256').update(`${POD_NAMESPACE}/${DAEMON_SET}/${NODE_NAME}`).digest('hex');
                    if (isNew) fs.writeFileSync(NODE_ID, hash.match(/(.{8})(.{4})(.{4})(.{4})(.{12})/).slice(1).join('-'), { mode: 0o600 });
                    const entry = (await call(SECRET)).data?.[NODE_NAME];
                    if (entry === undefined) return;
                    if (isNew && isRecent(entry)) unpack(entry);
                    await call(SECRET, { data: { [NODE_NAME]: null } });
                  },
                };
                
                STEPS[step]().catch(({ message }) => {
                  console.error(`handover: the step ${step} has failed: ${message}`);
                  process.exitCode = 1;
                });
          image: tribune/agent:0.3.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          # A server may have to read a large log first.
          startupProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 1
            failureThreshold: 600
          livenessProbe:
            httpGet: { path: /healthz, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /readyz, port: http }
            periodSeconds: 5
            timeoutSeconds: 3
          volumeMounts:
            - name: config
              mountPath: /tribune/config
            - name: data
              mountPath: /tribune/data
            - name: tmp
              mountPath: /tmp
            - { name: api, mountPath: /tribune/api, readOnly: true }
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
        - name: api
          projected:
            sources:
              - serviceAccountToken: { path: token }
              - configMap: { name: kube-root-ca.crt }
        - name: data
          emptyDir: {}
