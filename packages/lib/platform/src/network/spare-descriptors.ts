import { closeSync, openSync, readFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { reportMissingInternal } from '../internals/missing-internal';

/** This share of the process's file descriptors, and at most this many, stays free for storage, other agents and checks. */
const RESERVE = { share: 1 / 8, max: 256 };

/** Starting a program takes this many descriptors for a moment. */
const NEEDED = 6;

let highest: number | undefined;
let limit: number | undefined;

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

const highestForClients = (): number =>
  openFilesMax() - Math.min(RESERVE.max, Math.floor(openFilesMax() * RESERVE.share));

/** Returns the process's limit of open files, or Infinity if it is unknown. */
export const openFilesMax = (): number => (limit ??= readLimit());

function readLimit(): number {
  try {
    return Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? Infinity);
  } catch {
    // Only Linux has this file.
    return Infinity;
  }
}

/** Whether the process has too few descriptors left to open a connection or start a program. */
export function lacksDescriptors(): boolean {
  if (openFilesMax() === Infinity) return false;
  const opened: number[] = [];
  try {
    while (opened.length < NEEDED) opened.push(openSync('/dev/null', 'r'));
    return false;
  } catch (thrown) {
    return /^E[MN]FILE$/.test((thrown as NodeJS.ErrnoException).code ?? '');
  } finally {
    for (const descriptor of opened) closeSync(descriptor);
  }
}
