import { performance } from 'node:perf_hooks';
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { collectGarbage, collectUnusedCode, systemClock, untilBeat } from '@tribune/platform';
import { HeapPolicy } from './heap-policy';

const CHECK_MS = 1_000;

const growYoungGeneration = (isAllowed: boolean): void =>
  setFlagsFromString(`--semi-space-growth-factor=${isAllowed ? 2 : 1}`);

/**
 * V8 doubles its young generation whenever much of it survives, up to 32 MiB, and while modules are loaded nearly
 * everything does. It stays small until the returned function is called, and then grows until the agent is calm. Small for
 * good would halve the rate of writes that come in bursts.
 */
export function keepHeapSmall(): () => void {
  growYoungGeneration(false);
  return () => {
    const policy = new HeapPolicy();
    let last = performance.eventLoopUtilization();
    let isGrowing: boolean | undefined;
    const check = (): void => {
      systemClock.setTimer(untilBeat(systemClock, CHECK_MS), check);
      const now = performance.eventLoopUtilization();
      const { utilization } = performance.eventLoopUtilization(now, last);
      last = now;
      const { growsYoungGeneration, collects } = policy.next(utilization, heapBytes());
      if (growsYoungGeneration !== isGrowing) growYoungGeneration((isGrowing = growsYoungGeneration));
      if (!collects) return;
      if (policy.hasCollected) collectGarbage();
      else collectUnusedCode();
      policy.collected(heapBytes());
    };
    systemClock.setTimer(CHECK_MS, check);
  };
}

const heapBytes = (): number => getHeapStatistics().total_heap_size;
