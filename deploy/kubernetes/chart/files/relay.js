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
