import { performance } from 'node:perf_hooks';
import { getHeapSpaceStatistics, getHeapStatistics } from 'node:v8';
import {
  collectGarbage,
  collectUnusedCode,
  keepBufferPoolsSmall,
  largeBufferBytes,
  libc,
  setV8Flag,
  systemClock,
  untilBeat,
  v8Tuning,
  withinMemory,
} from '@tribune/platform';
import { ActivityMeter, type Load } from './activity';
import { BufferPolicy } from './buffer-policy';
import { COLLECTED_BYTES_MAX, HeapPolicy } from './heap-policy';
import { ReducerPolicy } from './reducer-policy';

const CHECK_MS = 1_000;
/** The threads of the compilers leave free memory in their arenas, which is returned this often under a light load. */
const TRIM_CHECKS = 20;
/** These flags switch V8's optimising compilers on and off. */
const OPTIMISERS = ['--turbofan --maglev', '--no-turbofan --no-maglev'] as const;
/**
 * With the second flags, the growth that starts a full collection is measured against the heap and the buffers together. V8 would
 * otherwise limit that of the buffers to 64 MiB, or to 30 %.
 */
const BUFFERS = [
  '--no-external-memory-accounted-in-global-limit --external-memory-max-growing-factor=1.3',
  '--external-memory-accounted-in-global-limit --external-memory-max-growing-factor=4',
] as const;
const BUFFER_ROOM_BYTES = withinMemory(256 << 20, 1 / 16);

export interface HeapOptions {
  /** The process has no Raft timers, so it may stop once for a tenth of a second. @default false */
  readonly mayPause?: boolean;
}

/**
 * V8 doubles its young generation whenever much of it survives, and while modules are loaded nearly
 * everything does. It stays small until the returned function is called, and then grows until the agent is idle. Small for
 * good would halve the rate of writes that come in bursts. The size of Node's buffer pools is no flag of V8, so it is always set.
 */
export function keepHeapSmall(): (options?: HeapOptions) => void {
  keepBufferPoolsSmall();
  if (!v8Tuning.isOn) return () => undefined;
  const growYoungGeneration = flag('--semi-space-growth-factor=2', '--semi-space-growth-factor=1');
  growYoungGeneration(false);
  // A burst can make V8 take the objects of requests for long-lived ones, and then a quarter of the CPU time goes to collecting them.
  setV8Flag('--no-allocation-site-pretenuring');
  return (options = {}) => tuneRegularly(growYoungGeneration, options);
}

function tuneRegularly(growYoungGeneration: (isOn: boolean) => void, { mayPause = false }: HeapOptions): void {
  const optimise = flag(...OPTIMISERS);
  const reduceMemory = flag('--memory-reducer-gc-count=2', '--memory-reducer-gc-count=0');
  const favourSpeed = flag('--no-optimize-for-size', '--optimize-for-size');
  const growBy = numberFlag('--heap-growing-percent');
  const treatBuffersAsUsual = flag(...BUFFERS);
  const buffers = new BufferPolicy(BUFFER_ROOM_BYTES);
  const [heap, meter, reducer] = [new HeapPolicy(), new ActivityMeter(), new ReducerPolicy()];
  const load = loadMeter();
  let servingChecks = 0;
  const check = (): void => {
    systemClock.setTimer(untilBeat(systemClock, CHECK_MS), check);
    const activity = meter.next(load());
    // An idle agent would optimise heartbeats and probes, and keep some MiB of code and threads for little gain.
    optimise(activity !== 'idle');
    const bytes = heapBytes();
    const { growsYoungGeneration, savesMemory, growthPercent, collects } = heap.next(activity, bytes, youngBytes());
    growYoungGeneration(growsYoungGeneration);
    const forBuffers = buffers.growth(largeBufferBytes(), ...usedBytes());
    treatBuffersAsUsual(forBuffers === undefined);
    growBy(forBuffers ?? growthPercent);
    favourSpeed(!savesMemory || forBuffers !== undefined);
    if (activity === 'serving' && ++servingChecks % TRIM_CHECKS === 0) trimAllocator();
    if (buffers.releases) {
      if (activity !== 'busy' && bytes <= COLLECTED_BYTES_MAX) collectGarbage();
      // Another thread frees the collected buffers.
      systemClock.setTimer(CHECK_MS / 2, trimAllocator);
    }
    // One compacting collection replaces the two to four with which V8 shrinks the heap after the start.
    const compacts = mayPause && heap.mayCompact(bytes);
    reduceMemory(reducer.runs(!compacts, systemClock.monotonicMs()));
    if (!collects) return;
    if (heap.hasCollected) collectGarbage();
    else collectUnusedCode({ compacts });
    heap.collected(heapBytes());
    // That was no work of the agent.
    load();
  };
  systemClock.setTimer(CHECK_MS, check);
}

/** Sets a flag of V8 when it changes. At the start it is on. */
function flag(on: string, off: string): (isOn: boolean) => void {
  let wasOn = true;
  return (isOn) => {
    if (isOn !== wasOn) setV8Flag(isOn ? on : off);
    wasOn = isOn;
  };
}

/** The same for a flag with a number, which is 0 at the start. */
function numberFlag(name: string): (value: number) => void {
  let last = 0;
  return (value) => {
    if (value !== last) setV8Flag(`${name}=${value}`);
    last = value;
  };
}

/** glibc keeps freed memory that lies between blocks in use, until it is told to return it. */
function trimAllocator(): void {
  try {
    libc()?.func('int malloc_trim(size_t)')(0);
  } catch {
    // Other C libraries lack this function.
  }
}

function usedBytes(): [heap: number, buffers: number] {
  const { used_heap_size: heap, external_memory: buffers } = getHeapStatistics();
  return [heap, buffers];
}

/** Returns a function that tells the load since its last call. */
function loadMeter(): () => Load {
  const totals = () => ({
    ms: systemClock.monotonicMs(),
    activeMs: performance.eventLoopUtilization().active,
    cpuMs: processorMs(),
    events: performance.nodeTiming.uvMetricsInfo.events,
  });
  let last = totals();
  return () => {
    const [before, now] = [last, (last = totals())];
    const ms = now.ms - before.ms;
    return {
      utilization: (now.activeMs - before.activeMs) / ms,
      cpuShare: (now.cpuMs - before.cpuMs) / ms,
      ioEvents: ((now.events - before.events) * 1_000) / ms,
    };
  };
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

const heapBytes = (): number => getHeapStatistics().total_heap_size;

const youngBytes = (): number =>
  getHeapSpaceStatistics().find(({ space_name: name }) => name === 'new_space')?.space_size ?? 0;
