import { createServer } from 'node:net';

/** Between ports that the cases contain (15000, 20000). Those of other tests, sidecars and outgoing connections are higher. */
const FIRST_PORT = 16_000;
/** Ports that an agent and a checker listen on, from the first one up. */
const PORTS = 100;
const RANGES = 40;

/** The first port of a range that no other test process gets: this one listens on the last port until it exits. */
export async function freePort(): Promise<number> {
  for (let i = 0; i < RANGES; i++) {
    const first = FIRST_PORT + ((process.pid + i) % RANGES) * PORTS;
    if (await listens(first + PORTS - 1)) return first;
  }
  throw new Error(`no ports are left from ${FIRST_PORT} to ${FIRST_PORT + RANGES * PORTS}`);
}

const listens = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => resolve(true));
  });
