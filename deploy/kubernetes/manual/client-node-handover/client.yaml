apiVersion: v1
kind: ConfigMap
metadata:
  name: tribune-client-handover
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
data:
  node-handover.js: |
    // Moves a data directory from a client pod to its successor, which runs on the same node at the same time.
    //
    // Both reach each other only through a Service that leads to the pods of the caller's own node, picking one at random.
    // The successor asks for the data, and names a random ticket. The predecessor never sends data in a response: it makes a request of
    // its own to that Service, with the ticket. So no other node gets the data, and no other node knows the ticket to send any.
    const { spawn } = require('node:child_process');
    const { randomUUID } = require('node:crypto');
    const { once } = require('node:events');
    const fs = require('node:fs');
    const { createServer, request } = require('node:http');
    const { join } = require('node:path');
    const { pipeline } = require('node:stream/promises');
    const { setTimeout: sleep } = require('node:timers/promises');
  
    const [DONE, OFFERED, NOTHING, FAILED] = [200, 202, 404, 500];
    const ATTEMPT_MS = 2_000;
    const PAUSE_MS = 200;
    const SEARCH_MS = 30_000;
    const TRANSFER_MS = 30_000;
    /** After so many responses in a row from a pod without data, the Service has no other pod. */
    const MISSES_MAX = 32;
    const CONNECTIONS_MAX = 64;
  
    async function tar(args, connect) {
      const child = spawn('tar', args, { stdio: ['pipe', 'pipe', 'inherit'] });
      const [copy, exit] = await Promise.allSettled([connect(child), once(child, 'close')]);
      if (copy.reason || exit.value?.[0] !== 0) throw copy.reason ?? exit.reason ?? new Error('tar has failed');
    }
  
    exports.NodeHandover = class {
      /** It is defined while this pod accepts data. */
      #ticket;
      #arrival;
      /** It is defined while this pod offers data. */
      #owner;
      /** It stays true after a hand-over, since this pod takes over again if its successor fails. */
      #hasData = false;
  
      /** `service` has the `host` and `port` of the Service. */
      constructor({ service, node, directory }) {
        Object.assign(this, { service, node, directory });
      }
  
      async listen(port) {
        const server = createServer((incoming, response) => this.#onAsked(incoming, response));
        server.on('checkContinue', (incoming, response) => this.#onOffered(incoming, response));
        server.maxConnections = CONNECTIONS_MAX;
        await once(server.setTimeout(TRANSFER_MS).listen(port), 'listening');
        return server;
      }
  
      /** Resolves with the address of the predecessor that has filled the directory, if there is one. */
      async receive() {
        const ticket = (this.#ticket = randomUUID());
        let endMs = performance.now() + SEARCH_MS;
        let misses = 0;
        while (!this.#arrival && misses < MISSES_MAX && performance.now() < endMs) {
          const status = await this.#ask({ ticket });
          misses = status === NOTHING ? misses + 1 : 0;
          // There is a predecessor, but the Service may not lead to this pod yet.
          if (status === OFFERED) endMs = performance.now() + SEARCH_MS;
          await sleep(misses > 0 ? 0 : PAUSE_MS);
        }
        this.#ticket = undefined;
        if (!this.#arrival && misses < MISSES_MAX) throw new Error(`no data has arrived through ${this.service.host}:${this.service.port}`);
        return this.#arrival;
      }
  
      /** When a successor is there, `owner` is called once, with a function that sends the directory and returns the successor's address. */
      offer(owner) {
        this.#owner = owner;
        this.#hasData = owner !== undefined;
      }
  
      /** Resolves with whether the pod at this address still has the data. */
      async isKeptBy(host) {
        return (await this.#ask({}, host)) === OFFERED;
      }
  
      discard() {
        for (const name of fs.readdirSync(this.directory)) fs.rmSync(join(this.directory, name), { recursive: true });
      }
  
      /** Resolves with the status, if there is a response. */
      async #ask(headers, host) {
        const [response] = await once(this.#request(headers, host).end(), 'response').catch(() => []);
        return response?.resume().statusCode;
      }
  
      #request(headers, host = this.service.host) {
        const options = { method: 'POST', agent: false, timeout: ATTEMPT_MS, headers: { ...headers, node: this.node } };
        const outgoing = request({ host, port: this.service.port, ...options });
        // An attempt that fails is repeated by the successor.
        return outgoing.on('error', () => {}).on('timeout', () => outgoing.destroy(new Error('timeout')));
      }
  
      #onAsked({ headers: { ticket, node }, socket }, response) {
        if (!this.#hasData || node !== this.node) return response.writeHead(NOTHING).end();
        if (!this.#owner || !ticket) return response.writeHead(OFFERED).end();
        const outgoing = this.#request({ ticket, address: socket.localAddress, expect: '100-continue' });
        const successor = once(outgoing, 'response').then(([answer]) => answer.resume().statusCode === DONE && answer.headers.address, () => false);
        void successor.then(() => {
          outgoing.destroy();
          response.writeHead(OFFERED).end();
        });
        outgoing.once('continue', () => {
          const owner = this.#owner;
          this.#owner = undefined;
          outgoing.setTimeout(TRANSFER_MS);
          owner?.(async () => {
            await tar(['-cC', this.directory, '--', ...fs.readdirSync(this.directory)], ({ stdout }) => pipeline(stdout, outgoing));
            if (!(await successor)) throw new Error('the next pod has not confirmed the data');
            return successor;
          });
        });
      }
  
      #onOffered(incoming, response) {
        if (!this.#ticket || incoming.headers.ticket !== this.#ticket) return response.writeHead(NOTHING).end();
        this.#ticket = undefined;
        response.setHeader('address', incoming.socket.localAddress).writeContinue();
        this.#arrival = this.#unpack(incoming).then(() => incoming.headers.address);
        void this.#arrival.then(() => DONE, () => FAILED).then((status) => response.writeHead(status).end());
      }
  
      async #unpack(archive) {
        try {
          await tar(['-xC', this.directory, '--ignore-zeros'], ({ stdin }) => pipeline(archive, stdin));
        } catch (error) {
          this.discard();
          throw Object.assign(error, { isInterrupted: true });
        }
      }
    };
  relay.js: |
    // Kubernetes needs seconds to move a Service to the new pod. Meanwhile, the old pod relays DNS, reads and session renewals.
    // It refuses other writes, because their effect can depend on the address from which they come.
    const { createSocket } = require('node:dgram');
    const { once } = require('node:events');
    const { createServer, request } = require('node:http');
    const { createServer: createHttpsServer } = require('node:https');
    const { connect, createServer: createTcpServer, isIPv6 } = require('node:net');
    const { pipeline } = require('node:stream/promises');
    const { setTimeout: sleep } = require('node:timers/promises');
    const { connect: connectTls } = require('node:tls');
  
    const RENEWAL = /^\/v1\/session\/renew\/[\w-]+(\?|$)/;
    const HOLD_MS = 10_000;
    const PAUSE_MS = 200;
    /** An agent accepts no more from one address. */
    const CONNECTIONS_MAX = 200;
    const QUERIES_MAX = 512;
  
    /** Waits until the next agent listens. */
    async function connection(successor) {
      const signal = AbortSignal.timeout(HOLD_MS);
      for (;;) {
        const socket = connect(successor);
        if (await once(socket, 'connect', { signal }).catch(() => false)) return socket;
        socket.destroy();
        await sleep(PAUSE_MS, undefined, { signal });
      }
    }
  
    async function pass(successor, tls, incoming, response) {
      const { method, url: path, headers } = incoming;
      const socket = await connection(successor);
      if (response.destroyed) return void socket.destroy();
      response.once('close', () => socket.destroy());
      const createConnection = () => (tls ? connectTls({ socket, ca: tls.ca, servername: tls.servername }) : socket);
      const outgoing = request({ method, path, headers: { ...headers, connection: 'close' }, createConnection });
      const [answer] = await once(incoming.pipe(outgoing.on('error', () => response.destroy())), 'response');
      await pipeline(answer, response.writeHead(answer.statusCode, answer.rawHeaders));
    }
  
    /** Returns a server that relays to this `host` and `port`. For HTTPS, `tls` has its `cert` and `key`, and the successor's `ca` and `servername`. */
    exports.relayTo = (successor, tls) => {
      const server = tls ? createHttpsServer({ cert: tls.cert, key: tls.key }) : createServer();
      server.on('request', (incoming, response) => {
        // Kubernetes would delete a pod that is not ready, and then continue the rollout even if its successor never gets ready.
        if (incoming.url === '/healthz') response.end('ok\n');
        else if (incoming.method === 'GET' || RENEWAL.test(incoming.url)) pass(successor, tls, incoming, response).catch(() => response.destroy());
        else response.writeHead(429, { connection: 'close', 'retry-after': 1 }).end('The agent is restarting. Try again.');
      });
      server.maxConnections = CONNECTIONS_MAX;
      return server;
    };
  
    /** Repeats a query that is refused, until the next agent listens. */
    async function answerTo(query, type, { host, port }) {
      const signal = AbortSignal.timeout(HOLD_MS);
      const socket = createSocket(type).on('error', () => {});
      try {
        socket.connect(port, host);
        await once(socket, 'connect', { signal });
        for (;;) {
          socket.send(query);
          const [answer] = await once(socket, 'message', { signal }).catch(() => []);
          if (answer) return answer;
          await sleep(PAUSE_MS, undefined, { signal });
        }
      } finally {
        socket.close();
      }
    }
  
    function udpRelayTo(successor, signal) {
      const host = successor.host.replace(/^::ffff:/, '');
      const type = isIPv6(host) ? 'udp6' : 'udp4';
      let pending = 0;
      const socket = createSocket({ type, signal }, (query, { address, port }) => {
        if (pending === QUERIES_MAX) return;
        pending++;
        // A resolver repeats a query that gets no answer.
        answerTo(query, type, { host, port: successor.port })
          .then((answer) => socket.send(answer, port, address))
          .catch(() => {})
          .finally(() => pending--);
      });
      return socket;
    }
  
    function tcpRelayTo(successor) {
      const server = createTcpServer({ allowHalfOpen: true }, (client) => {
        const close = () => client.destroy();
        client.on('error', close).setTimeout(HOLD_MS, close);
        connection(successor).then((agent) => pipeline(client, agent, client).finally(() => agent.destroy())).catch(close);
      });
      server.maxConnections = CONNECTIONS_MAX;
      return server;
    }
  
    /** Relays DNS from `port` until `signal` aborts. Returns the listeners for UDP and TCP. */
    exports.relayDns = (port, successor, signal) => [udpRelayTo(successor, signal).bind(port), tcpRelayTo(successor).listen({ port, signal })];
  run-client.js: |
    // Runs a client agent, and hands its data directory to the pod that replaces this one.
    // The agent gets SIGQUIT if it has a successor, and so does not leave the cluster. Otherwise it gets SIGTERM.
    const { spawn, spawnSync } = require('node:child_process');
    const { createHash } = require('node:crypto');
    const { once } = require('node:events');
    const fs = require('node:fs');
    const { get } = require('node:http');
    const { setTimeout: sleep } = require('node:timers/promises');
    const { NodeHandover } = require('./node-handover.js');
    const { relayDns, relayTo } = require('./relay.js');
  
    const { POD_NAMESPACE, DAEMON_SET, NODE_NAME, RELAY_CERTIFICATES, TRIBUNE_ADMIN_SOCKET } = process.env;
    const DATA = '/tribune/data';
    const CONFIG = '/tribune/config';
    const OWN_SETTINGS = fs.readFileSync(`${CONFIG}/agent.json`);
    const NODE_ID = `${DATA}/node-id`;
    /** The startup probe creates this file when the agent has reached a server, and passes while it exists. */
    const CONNECTED = `${DATA}/has-connected`;
    const PORT = 8309;
    const HTTP_PORT = RELAY_CERTIFICATES ? 8501 : 8500;
    const DNS_PORT = 8600;
    /** Within this time, kube-proxy takes a deleted pod out of the Services. */
    const DRAIN_MS = 5_000;
    /** An agent that reaches no server in this time gives way to its predecessor, before the cluster would declare the node failed. */
    const TRIAL_MS = 40_000;
    const PROBES_MAX = 4;
  
    const log = (text) => console.error(`handover: ${text}`);
    const logFailure = ({ message }) => log(`failed: ${message}`);
    const service = { host: `${DAEMON_SET}-handover`, port: PORT };
    const onNode = new NodeHandover({ service, node: NODE_NAME, directory: DATA });
  
    /** It is defined while the agent should run. */
    let agent;
    /** It resolves with whether a successor has the data. */
    let handedOver;
    /** The address of the pod from which the data came. */
    let predecessor;
    let terminated;
  
    const isOnTrial = () => predecessor && agent && !handedOver && !fs.existsSync(CONNECTED);
  
    function startAgent() {
      const child = spawn('docker-entrypoint.sh', process.argv.slice(2), { stdio: 'inherit' });
      const started = (agent = { child, ended: once(child, 'exit').then(([status]) => status ?? 1) });
      void started.ended.then((status) => agent === started && onAgentExit(status));
    }
  
    async function stopAgent(signal) {
      const { child, ended } = agent;
      agent = undefined;
      child.kill(signal);
      return ended;
    }
  
    async function onAgentExit(status) {
      await giveWayUnlessReady();
      process.exit(status);
    }
  
    /** A predecessor that is still there takes over again, and the next container asks it for its data anew. */
    async function giveWayUnlessReady() {
      if (!isOnTrial() || !(await onNode.isKeptBy(predecessor)) || !isOnTrial()) return;
      log('failed: the agent has not become ready, so the previous pod continues');
      await stopAgent('SIGQUIT');
      onNode.discard();
      process.exit(1);
    }
  
    /** Resolves with the status of /readyz, if the agent responds. */
    async function readiness() {
      const probe = get({ socketPath: TRIBUNE_ADMIN_SOCKET, path: '/readyz', signal: AbortSignal.timeout(2000) });
      const [response] = await once(probe.on('error', () => {}), 'response').catch(() => []);
      return response?.resume().statusCode;
    }
  
    /** The successor must reach a server before the rollout continues, unless this agent cannot reach one either. */
    async function stopForSuccessor() {
      const isCutOff = (await readiness()) === 503;
      await stopAgent('SIGQUIT');
      if (!isCutOff) fs.rmSync(CONNECTED, { force: true });
    }
  
    const offer = () => onNode.offer((send) => (handedOver = handOver(send)));
  
    async function handOver(send) {
      await stopForSuccessor();
      try {
        void standBy(await send());
        log('the next pod has the data');
        return true;
      } catch (error) {
        logFailure(error);
        resume();
        return false;
      }
    }
  
    function relayTls() {
      const [ca, cert, key] = ['ca.crt', 'tls.crt', 'tls.key'].map((name) => fs.readFileSync(`${RELAY_CERTIFICATES}/${name}`));
      return { ca, cert, key, servername: DAEMON_SET };
    }
  
    /** Relays until this pod ends. If the successor fails or is rolled back, the agent runs here again. */
    async function standBy(host) {
      const relay = relayTo({ host, port: HTTP_PORT }, RELAY_CERTIFICATES && relayTls()).on('error', logFailure).listen(HTTP_PORT);
      const dns = new AbortController();
      for (const listener of relayDns(DNS_PORT, { host, port: DNS_PORT }, dns.signal)) listener.on('error', logFailure);
      for (let misses = 0; misses < PROBES_MAX; await sleep(1000)) misses = (await onNode.isKeptBy(host)) ? 0 : misses + 1;
      if (terminated) return;
      relay.close().closeAllConnections();
      dns.abort();
      resume();
    }
  
    /** The ConfigMap may by now have the settings with which the successor has failed. */
    function pinSettings() {
      const directory = (process.env.TRIBUNE_CONFIG_DIR = '/tmp/config');
      fs.rmSync(directory, { recursive: true, force: true });
      fs.mkdirSync(directory);
      fs.writeFileSync(`${directory}/agent.json`, OWN_SETTINGS);
      for (const name of fs.readdirSync(CONFIG))
        if (name !== 'agent.json' && !name.startsWith('..')) fs.symlinkSync(`${CONFIG}/${name}`, `${directory}/${name}`);
    }
  
    function resume() {
      pinSettings();
      log('this pod continues');
      fs.writeFileSync(CONNECTED, '');
      handedOver = undefined;
      startAgent();
      void offerOnceSettled();
    }
  
    /** An agent that is still starting cannot tell whether the servers are away, which decides about the next trial. */
    async function offerOnceSettled() {
      const endMs = performance.now() + TRIAL_MS;
      while (performance.now() < endMs && (await readiness()) !== 200) await sleep(1000);
      if (!terminated) offer();
    }
  
    async function terminate() {
      await giveWayUnlessReady();
      onNode.offer(undefined);
      if (await handedOver) return sleep(DRAIN_MS, 0);
      return agent ? stopAgent('SIGTERM') : 0;
    }
  
    /**
     * A pod with an invalid configuration fails before it stops its predecessor. `tribune validate` also refuses settings with which an
     * agent runs, so this asks the agent itself: given an unknown flag, every release lists all its problems and exits.
     */
    function validate() {
      const unknown = '-only-list-problems';
      const { stderr } = spawnSync('docker-entrypoint.sh', [...process.argv.slice(2), '-log-file=', unknown], { encoding: 'utf8' });
      const problems = stderr.split('\n').filter((line) => line.startsWith('==> ') && !line.includes(unknown));
      if (problems.length === 0) return;
      console.error(problems.join('\n'));
      process.exit(1);
    }
  
    async function receive() {
      // A container that restarts in its pod still has its data.
      if (fs.existsSync(NODE_ID)) return;
      validate();
      predecessor = await onNode.receive();
      setTimeout(giveWayUnlessReady, TRIAL_MS);
      log(predecessor ? 'received the data of the previous pod' : 'this node has no previous pod');
    }
  
    /** With the same ID, the cluster accepts the agent at once even if no data has arrived. */
    function ensureNodeId() {
      const hash = createHash('sha256').update(`${POD_NAMESPACE}/${DAEMON_SET}/${NODE_NAME}`).digest('hex');
      const id = hash.match(/(.{8})(.{4})(.{4})(.{4})(.{12})/).slice(1).join('-');
      if (!fs.existsSync(NODE_ID)) fs.writeFileSync(NODE_ID, id, { mode: 0o600 });
    }
  
    async function main() {
      process.on('SIGTERM', () => (terminated ??= terminate().then(process.exit)));
      for (const signal of ['SIGHUP', 'SIGINT', 'SIGQUIT']) process.on(signal, () => agent?.child.kill(signal));
      await onNode.listen(PORT);
      await receive().catch((error) => {
        logFailure(error);
        // The predecessor continues, and the next container asks it again.
        if (error.isInterrupted) process.exit(1);
      });
      ensureNodeId();
      startAgent();
      offer();
    }
  
    void main();
---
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
# A client pod and its successor find each other here. It never leads to another node.
apiVersion: v1
kind: Service
metadata:
  name: tribune-client-handover
  labels:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
spec:
  internalTrafficPolicy: Local
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: tribune
    app.kubernetes.io/instance: tribune
    app.kubernetes.io/component: client
  ports:
    - { name: handover, port: 8309, targetPort: handover }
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
  # The new pod starts beside the old one, and takes its data.
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 1, maxUnavailable: 0 }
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
          command: [init.sh, node, /tribune/handover/run-client.js]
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
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef: { fieldPath: metadata.namespace }
            - name: DAEMON_SET
              value: tribune-client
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
            - { name: handover, mountPath: /tribune/handover, readOnly: true }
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
            - { name: handover, containerPort: 8309 }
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
        - name: handover
          configMap: { name: tribune-client-handover }
