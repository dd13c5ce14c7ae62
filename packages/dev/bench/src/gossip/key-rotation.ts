import type { ProfileName } from '@tribune/gossip';
import { rotateKeysUnderLoad } from '@tribune/gossip/testing';

export async function runKeyRotation(agents: number, changes: number, profile: ProfileName): Promise<void> {
  const { flaps, fired, failedOperations } = await rotateKeysUnderLoad(
    { agents, changes, profile, repetitionsMax: 100 },
    20,
  );
  const cells = [`${changes} key rotations`, `${fired} events`, `${failedOperations} repeated`];
  process.stdout.write(`| ${[...cells, `${flaps.length} flaps`].join(' | ')} |\n`);
}
