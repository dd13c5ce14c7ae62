import { readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { reportMissingInternal } from '../internals/missing-internal';

/** This share of the process's file descriptors, and at most this many, stays free for storage, other agents and checks. */
const RESERVE = { share: 1 / 8, max: 256 };

let highest: number | undefined;

/**
 * Whether a client's new connection uses one of the reserved descriptors. The system gives out the lowest free number, so the
 * socket's own number tells how many are in use.
 */
export function takesReservedDescriptor(socket: Socket): boolean {
  highest ??= highestForClients();
  const { fd } = (socket as { readonly _handle?: { readonly fd?: number } | null })._handle ?? {};
  if (fd !== undefined) return fd >= highest;
  if (highest < Infinity && socket instanceof Socket && !socket.destroyed)
    reportMissingInternal('Socket._handle.fd', 'HTTP clients can use up all file descriptors');
  return false;
}

function highestForClients(): number {
  try {
    const limit = Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity);
    return limit - Math.min(RESERVE.max, Math.floor(limit * RESERVE.share));
  } catch {
    // Only Linux has this file.
    return Infinity;
  }
}
