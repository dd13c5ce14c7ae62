import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/**
 * Operating systems assign ports from 32768 (Linux) or 49152 (others) for outgoing connections and for port 0. Ports below
 * stay free while a server is restarted. Sidecars use 21000 to 21255.
 */
const FIRST_PORT = 22_000;
const BLOCKS = 200;
const PORTS_PER_BLOCK = 50;

let left: number[] = [];
let previous: Promise<unknown> = Promise.resolve();

/**
 * Returns a loopback port that is free for TCP and UDP, and never returns the same port to another test process. Prefer
 * port 0; this is for servers that need a fixed port.
 */
export function freePort(): Promise<number> {
  const port = previous.then(nextPort);
  previous = port.catch(() => undefined);
  return port;
}

async function nextPort(): Promise<number> {
  for (;;) {
    if (left.length === 0) left = await claimBlock();
    const port = left.shift()!;
    if ((await listens(port, 'briefly')) && (await bindsDatagrams(port))) return port;
  }
}

/** Reserves a block of ports: this process listens on its first port until it exits. */
async function claimBlock(): Promise<number[]> {
  for (let i = 0; i < BLOCKS; i++) {
    const first = FIRST_PORT + ((process.pid + i) % BLOCKS) * PORTS_PER_BLOCK;
    if (await listens(first, 'on')) return Array.from({ length: PORTS_PER_BLOCK - 1 }, (_, at) => first + 1 + at);
  }
  throw new Error(`no ports are left from ${FIRST_PORT} to ${FIRST_PORT + BLOCKS * PORTS_PER_BLOCK}`);
}

/** Whether the port can be opened. With `on` it stays open, without keeping the process alive. */
function listens(port: number, how: 'on' | 'briefly'): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy()).unref();
    server.once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => {
      if (how === 'on') resolve(true);
      else server.close(() => resolve(true));
    });
  });
}

function bindsDatagrams(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    socket.once('error', () => resolve(false));
    socket.bind(port, '127.0.0.1', () => socket.close(() => resolve(true)));
  });
}
