import { availableParallelism } from 'node:os';
import { memoryLimitBytes } from '@tribune/platform/memory-limit';
import type { DecodedAgent } from '../schema/agent-fields';
import { REPEATED_PIECES, type PieceName } from '../schema/pieces';
import { layoutOf } from './layout';
import type { Plan } from './plan';

/** A worker needs about this much memory under load, with the replica of a small catalog. */
const WORKER_BYTES = 128 << 20;

/** Returns how many worker processes each piece gets on this machine. */
export function processesOf(given: DecodedAgent): Plan['processes'] {
  const { layout, pieces } = given;
  const { role, here } = layoutOf(given);
  if (role !== 'whole') return {};
  const counts = new Map<PieceName, number | 'auto'>(layout === 'processes' ? here.map((name) => [name, 1]) : []);
  for (const name of REPEATED_PIECES)
    if (here.includes(name) && pieces[name].instances !== 1) counts.set(name, pieces[name].instances);
  const auto = autoCount([...counts.values()]);
  const resolved = [...counts].map(([name, count]) => [name, count === 'auto' ? auto : count] as const);
  return Object.fromEntries(resolved.filter(([, count]) => count > 1 || layout === 'processes'));
}

/**
 * Returns what `auto` means among these numbers of processes. It takes half of the cores, because consensus, gossip, checks and
 * the applications need the others. All workers together get half of the memory limit, because the data may fill the other half.
 */
export function autoCount(
  counts: readonly (number | 'auto')[],
  cores: number = availableParallelism(),
  limitBytes: number = memoryLimitBytes(),
): number {
  const fixed = counts.filter((count) => count !== 'auto');
  const room = limitBytes / 2 / WORKER_BYTES - fixed.reduce((sum, count) => sum + count, 0);
  return Math.max(1, Math.floor(Math.min(cores / 2, room / Math.max(1, counts.length - fixed.length))));
}
