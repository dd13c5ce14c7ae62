import { randomBytes } from 'node:crypto';
import { sleep, systemClock } from '@tribune/platform';
import { RelayedPool, type RelayedPoolOptions } from './relayed-pool';

interface Rotation extends RelayedPoolOptions {
  readonly changes: number;
  /** Gossip can miss a member, so the benchmark repeats operations and counts them. @default 0 */
  readonly repetitionsMax?: number;
}

const newKey = (): string => randomBytes(32).toString('base64');

/**
 * Rotates the gossip key repeatedly while every agent fires events. Resolves with the membership changes that the
 * agents reported meanwhile (there should be none) and the number of events.
 */
export async function rotateKeysUnderLoad(
  { changes, repetitionsMax = 0, ...options }: Rotation,
  pauseMs: number,
): Promise<{ readonly flaps: readonly string[]; readonly fired: number; readonly failedOperations: number }> {
  const { agents } = options;
  let current = newKey();
  const pool = await RelayedPool.open({ ...options, encryptKey: current });
  const load = new AbortController();
  let [fired, failedOperations] = [0, 0];
  const firing = pool.agents.map(async (agent) => {
    const event = { name: 'load', nodeFilter: '', serviceFilter: '', tagFilter: '', payload: Buffer.alloc(100) };
    for (; !load.signal.aborted; fired++) {
      await agent.fireEvent(event);
      await sleep(systemClock, pauseMs, load.signal);
    }
  });
  const everywhere = async (agent: number, operation: 'install' | 'use' | 'remove', key: string): Promise<void> => {
    for (let repetitions = 0; ; repetitions++, failedOperations++) {
      const { error } = (await pool.agents[agent]!.keyring(operation, key, 2))[0]!;
      if (error === undefined) return;
      if (repetitions === repetitionsMax) throw new Error(`the keyring operation ${operation} failed: ${error}`);
    }
  };
  try {
    for (let round = 0; round < changes; round++) {
      const next = newKey();
      await everywhere(round % agents, 'install', next);
      await everywhere((round + 1) % agents, 'use', next);
      await everywhere((round + 2) % agents, 'remove', current);
      current = next;
    }
    return { flaps: pool.changes, fired, failedOperations };
  } finally {
    load.abort();
    await Promise.all(firing);
    await pool.close();
  }
}
