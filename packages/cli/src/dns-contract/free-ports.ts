import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { LOOPBACK } from './relay';

/** Systems give outgoing connections higher ports, so none takes one of these before its program listens. */
const RANGE = [10_000, 15_000] as const;
const ATTEMPTS_MAX = 1_000;

type Names = readonly string[];
type Ports<Groups extends readonly Names[]> = { [At in keyof Groups]: Record<Groups[At][number], number> };

/** Returns a different loopback port for each name of each group, which is free for both TCP and UDP. */
export async function freePorts<const Groups extends readonly Names[]>(...groups: Groups): Promise<Ports<Groups>> {
  const ports = await findPorts(groups.flat().length);
  return groups.map((names) => Object.fromEntries(names.map((name) => [name, ports.pop()]))) as Ports<Groups>;
}

async function findPorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  for (let attempt = 0; ports.size < count; attempt++) {
    if (attempt === ATTEMPTS_MAX) throw new Error(`cannot listen on the ports ${RANGE.join(' to ')} of ${LOOPBACK}`);
    const port = randomInt(...RANGE);
    if (await isFree(port)) ports.add(port);
  }
  return [...ports];
}

async function isFree(port: number): Promise<boolean> {
  const listeners = [createServer().listen(port, LOOPBACK), createSocket('udp4').bind(port, LOOPBACK)];
  const results = await Promise.allSettled(listeners.map((listener) => once(listener, 'listening')));
  for (const listener of listeners) listener.close();
  return results.every(({ status }) => status === 'fulfilled');
}
