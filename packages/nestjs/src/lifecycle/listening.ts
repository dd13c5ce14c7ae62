import { once } from 'node:events';
import { connect, type Server } from 'node:net';
import { networkInterfaces } from 'node:os';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import type { HttpAdapterHost } from '@nestjs/core';

const INTERVAL_MS = 50;
/** A firewall can drop the packets to one of the addresses. */
const CONNECT_MS = 2_000;
const LOOPBACK = '127.0.0.1';

/** Resolves when the HTTP server of the application listens. */
export async function untilListening(http: HttpAdapterHost, signal: AbortSignal): Promise<void> {
  if (http.listening) return;
  await new Promise<void>((resolve, reject) => {
    http.listen$.subscribe(() => resolve());
    signal.addEventListener('abort', () => reject(signal.reason), { once: true });
  });
}

/**
 * Resolves when the port accepts connections, because Nest does not tell modules that a microservice listens. The result is the
 * instance's address: the given one, the only one of this machine at which it listens, or undefined if it listens on loopback, too.
 */
export async function untilAccepting(
  port: number,
  address: string | undefined,
  signal: AbortSignal,
): Promise<string | undefined> {
  for (; ; await sleep(INTERVAL_MS, undefined, { signal })) {
    const hosts = address === undefined ? [LOOPBACK, ...ownAddresses()] : [address];
    const found = await Promise.any(hosts.map((host) => accepting(port, host))).catch(() => undefined);
    if (found === undefined) continue;
    return (
      address ??
      (await accepting(port, LOOPBACK).then(
        () => undefined,
        () => found,
      ))
    );
  }
}

/** Other machines have no use for IPv6's loopback address, or for a link-local one, which has a scope. */
const ownAddresses = (): string[] =>
  Object.values(networkInterfaces()).flatMap((all = []) =>
    all.flatMap((one) => (one.scopeid || one.address === '::1' ? [] : one.address)),
  );

/** Resolves with the host if it accepts a connection. */
async function accepting(port: number, host: string): Promise<string> {
  const socket = connect(port, host);
  try {
    await once(socket, 'connect', { signal: AbortSignal.timeout(CONNECT_MS) });
    return host;
  } finally {
    socket.destroy();
  }
}

/** A flood of connections must not keep the application from ending. */
const ACCEPTING_MS_MAX = 10_000;

/**
 * Resolves when the system has no connection left that the server has not accepted. Clients have sent requests on those, which
 * would be lost if the server closed. Node accepts one in each turn of its event loop, so a busy process has a queue of them.
 */
export async function untilAllAccepted(server: Server): Promise<void> {
  let accepted = 0;
  const count = (): unknown => (accepted += 1);
  server.on('connection', count);
  const endMs = performance.now() + ACCEPTING_MS_MAX;
  for (let before = -1; accepted !== before && performance.now() < endMs;) {
    before = accepted;
    // The first turn can be in the middle, after connections were looked for.
    await nextTurn();
    await nextTurn();
  }
  server.off('connection', count);
}
