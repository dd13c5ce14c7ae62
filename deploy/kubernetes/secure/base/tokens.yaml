# This is not a hook, because Helm would first wait for the pods that need the tokens.
apiVersion: batch/v1
kind: Job
metadata:
  name: tribune-tokens
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  template:
    metadata:
      labels:
        app.kubernetes.io/name: tribune
        app.kubernetes.io/instance: tribune
        app.kubernetes.io/component: tokens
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
      restartPolicy: OnFailure
      containers:
        - name: tokens
          image: tribune/agent:0.6.0
          imagePullPolicy: IfNotPresent
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
              - ALL
            readOnlyRootFilesystem: true
          command:
            - init.sh
            - node
            - -e
            - |
              // Creates the agents' tokens with the secrets that the agents already have. It leaves existing tokens and policies as they are.
              const { readFileSync } = require('node:fs');
              const { setTimeout: sleep } = require('node:timers/promises');
              
              const TIMEOUT_MS = 15_000;
              const RETRY_MS = 2_000;
              const POLICY = { Name: 'agents', Rules: 'node_prefix "" { policy = "write" } service_prefix "" { policy = "read" }' };
              
              const secretIn = (file) => readFileSync(`/tribune/secrets/${file}`, 'utf8').trim();
              
              /** Resolves with false if a read finds no such token or policy. Each request may reach another server. */
              async function send(path, token, body) {
                const response = await fetch(`${process.env.API}/v1/acl/${path}`, {
                  method: body ? 'PUT' : 'GET',
                  headers: { 'X-Consul-Token': token, Connection: 'close' },
                  body: JSON.stringify(body),
                  signal: AbortSignal.timeout(TIMEOUT_MS),
                });
                const text = await response.text();
                if (response.ok || (!body && [403, 404].includes(response.status))) return response.ok;
                throw new Error(`${path}: ${response.status} ${text}`);
              }
              
              async function createTokens() {
                const management = secretIn('management.token');
                const { agent, dns } = JSON.parse(secretIn('tokens.json')).acl.tokens;
                if (!(await send('token/self', agent))) {
                  if (!(await send(`policy/name/${POLICY.Name}`, management))) await send('policy', management, POLICY);
                  await send('token', management, { SecretID: agent, Description: 'Agents', Policies: [{ Name: POLICY.Name }] });
                }
                if (!(await send('token/self', dns)))
                  await send('token', management, { SecretID: dns, Description: 'DNS', TemplatedPolicies: [{ TemplateName: 'builtin/dns' }] });
              }
              
              async function main() {
                for (;;) {
                  try {
                    await createTokens();
                    return console.log('The tokens exist.');
                  } catch (error) {
                    console.error(`Cannot create the tokens yet: ${error.cause?.code ?? error.message}`);
                    await sleep(RETRY_MS);
                  }
                }
              }
              
              void main();
              
          env:
            - { name: API, value: "https://tribune-server:8501" }
            - { name: NODE_EXTRA_CA_CERTS, value: /tribune/secrets/ca.crt }
          volumeMounts:
            - { name: secrets, mountPath: /tribune/secrets, readOnly: true }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 128Mi }
      volumes:
        - name: secrets
          projected:
            sources:
              - secret:
                  name: tribune-secrets
                  items:
                    - { key: ca.crt, path: ca.crt }
                    - { key: tokens.json, path: tokens.json }
                    - { key: management.token, path: management.token }
