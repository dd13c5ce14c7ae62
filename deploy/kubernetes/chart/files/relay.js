// Kubernetes needs seconds to move a Service to the new pod. Meanwhile, the old pod passes reads and the renewals of sessions on.
// It refuses other writes, because their effect can depend on the address from which they come.
const { once } = require('node:events');
const { createServer, request } = require('node:http');
const { connect } = require('node:net');
const { pipeline } = require('node:stream/promises');
const { setTimeout: sleep } = require('node:timers/promises');

const RENEWAL = /^\/v1\/session\/renew\/[\w-]+(\?|$)/;
const HOLD_MS = 10_000;
const PAUSE_MS = 200;
/** An agent accepts no more from one address. */
const CONNECTIONS_MAX = 200;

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

async function pass(successor, incoming, response) {
  const { method, url: path, headers } = incoming;
  const socket = await connection(successor);
  if (response.destroyed) return void socket.destroy();
  response.once('close', () => socket.destroy());
  const outgoing = request({ method, path, headers: { ...headers, connection: 'close' }, createConnection: () => socket });
  const [answer] = await once(incoming.pipe(outgoing.on('error', () => response.destroy())), 'response');
  await pipeline(answer, response.writeHead(answer.statusCode, answer.rawHeaders));
}

/** Returns a server that relays to this `host` and `port`. */
exports.relayTo = (successor) => {
  const server = createServer((incoming, response) => {
    // Kubernetes would delete a pod that is not ready, and then continue the rollout even if its successor never gets ready.
    if (incoming.url === '/healthz') response.end('ok\n');
    else if (incoming.method === 'GET' || RENEWAL.test(incoming.url)) pass(successor, incoming, response).catch(() => response.destroy());
    else response.writeHead(429, { connection: 'close', 'retry-after': 1 }).end('The agent is restarting. Try again.');
  });
  server.maxConnections = CONNECTIONS_MAX;
  return server;
};
