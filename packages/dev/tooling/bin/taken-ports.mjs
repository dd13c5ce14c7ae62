import { once } from 'node:events';
import { createServer } from 'node:net';

/** @param {number} port @returns {Promise<boolean>} */
async function isTaken(port) {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
    await once(server.close(), 'close');
    return false;
  } catch (error) {
    return error.code === 'EADDRINUSE';
  }
}

/**
 * Resolves with those of the TCP ports on which another program listens on loopback.
 *
 * @param {readonly number[]} ports
 * @returns {Promise<number[]>}
 */
export async function takenPorts(ports) {
  const taken = await Promise.all(ports.map(isTaken));
  return ports.filter((_port, at) => taken[at]);
}
