import { randomBytes } from 'node:crypto';
import { sleep, systemClock } from '@tribune/platform';
import type { ProfileName } from '../config/profiles';
import { RelayedPool } from './relayed-pool';

const ATTEMPTS_MAX = 100;

const newKey = (): string => randomBytes(32).toString('base64');

/**
 * Rotates the gossip key repeatedly while every agent fires events. Resolves with the membership changes that the
 * agents reported meanwhile (there should be none) and the number of events.
 */
export async function rotateKeysUnderLoad(
  { agents, changes, profile }: { agents: number; changes: number; profile: ProfileName },
  pauseMs: number,
): Promise<{ readonly flaps: readonly string[]; readonly fired: number; readonly failedOperations: number }> {
  let current = newKey();
  const pool = await RelayedPool.open({ agents, profile, encryptKey: current });
  const load = new AbortController();
  let [fired, failedOperations] = [0, 0];
  const firing = pool.agents.map(async (agent) => {
    const event = { name: 'load', nodeFilter: '', serviceFilter: '', tagFilter: '', payload: Buffer.alloc(100) };
    for (; !load.signal.aborted; fired++) {
      await agent.fireEvent(event);
      await sleep(systemClock, pauseMs, load.signal);
    }
  });
  /** An answer may get lost under the load of events: then the operation is repeated. */
  const everywhere = async (agent: number, operation: 'install' | 'use' | 'remove', key: string): Promise<void> => {
    for (let attempt = 1; ; attempt++, failedOperations++) {
      const { error } = (await pool.agents[agent]!.keyring(operation, key, 2))[0]!;
      if (error === undefined) return;
      if (attempt === ATTEMPTS_MAX) throw new Error(`the keyring operation ${operation} keeps failing: ${error}`);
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
