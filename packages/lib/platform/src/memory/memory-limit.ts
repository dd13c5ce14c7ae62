import { totalmem } from 'node:os';
import { getHeapStatistics } from 'node:v8';
import { passDescriptorsOn } from '../network/inherited-sockets';
import { cgroupLimitBytes } from './cgroup-limit';

const MIB = 1_048_576;
const GIB = 1_024 * MIB;

let limitBytes: number | undefined;

/** Returns what this process may use: the hard limit of its container or systemd unit at its start, or the machine's memory. */
export const memoryLimitBytes = (): number => (limitBytes ??= Math.min(cgroupLimitBytes(), totalmem()));

/** `bytes`, but at most this share of what the process may use. */
export const withinMemory = (bytes: number, share: number): number =>
  Math.min(bytes, Math.floor(share * memoryLimitBytes()));

/** The young generation can be this large, however small the rest of the heap is made. */
const YOUNG_BYTES_MAX = 192 * MIB;
const CHOSEN_HEAP = /--max[-_]old[-_]space[-_]size(?<isShare>[-_]percentage)?[= ](?<number>[\d.]+)/g;

/** Returns the size that the last of these options of Node gives to the heap's old generation, if any does. */
export function chosenHeapBytes(
  options = `${process.env['NODE_OPTIONS'] ?? ''} ${process.execArgv.join(' ')}`,
): number | undefined {
  const { isShare, number } = [...options.matchAll(CHOSEN_HEAP)].at(-1)?.groups ?? {};
  return Number(number) * (isShare ? memoryLimitBytes() / 100 : MIB) || undefined;
}

/**
 * V8 ends the process when the objects in use exceed this size. Its own `heap_size_limit` is larger, because it includes the young
 * generation, where nothing can stay.
 */
export function heapLimitBytes(): number {
  const whole = getHeapStatistics().heap_size_limit;
  return Math.min(whole, chosenHeapBytes() ?? whole - Math.min(YOUNG_BYTES_MAX, whole / 10));
}

/** Returns `bytes`, but at most this share of the heap. */
export const withinHeap = (bytes: number, share: number): number =>
  Math.min(bytes, Math.floor(share * heapLimitBytes()));

/** Share of the limit for JavaScript objects. The rest is for buffers, code and the database. */
const HEAP_SHARE = 0.6;
const HEAP_OPTION = '--max-old-space-size';
/** glibc gives large buffers back to the system when they are released, and small ones share one arena: a third less memory. */
const MALLOC = { MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '131072' };

/**
 * Returns the size that the heap needs instead of Node's choice, if that does not suit the limit. Node takes half of the memory that it
 * assumes, but never less than 256 MiB, which is too much for a small container. It also takes a reservation for the limit.
 */
export function correctedHeapBytes(limit: number, assumedBytes: number, heapBytes: number): number | undefined {
  if (heapBytes > 1.1 * HEAP_SHARE * limit) return HEAP_SHARE * limit;
  // V8 would have chosen this size for the real limit.
  const usualBytes = Math.min(limit / 2, (limit < 15 * GIB ? 2 : 4) * GIB);
  return assumedBytes > 0 && assumedBytes < limit && heapBytes < usualBytes ? usualBytes : undefined;
}

/**
 * The heap can only be chosen at the start, so the process starts again, in place: same process id, same files. Windows
 * cannot do that; there NODE_OPTIONS helps.
 */
export function restartWithinMemoryLimit(): void {
  const { execve, execPath, execArgv, argv, env } = process;
  const { heap_size_limit: given } = getHeapStatistics();
  const heapBytes = correctedHeapBytes(memoryLimitBytes(), process.constrainedMemory(), given);
  const isChosen = [...execArgv, env['NODE_OPTIONS'] ?? ''].some((option) => option.includes(HEAP_OPTION));
  if (isChosen || !execve || heapBytes === undefined) return;
  const option = `${HEAP_OPTION}=${Math.floor(heapBytes / 1_048_576)}`;
  // The debugger stays closed from the start (`tooling/bundle/signals.cjs`).
  const options = [...execArgv, '--disable-sigusr1', option];
  passDescriptorsOn(env);
  execve(execPath, [execPath, ...options, ...argv.slice(1)], { ...MALLOC, ...env });
}
