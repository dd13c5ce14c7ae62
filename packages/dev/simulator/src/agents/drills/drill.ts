import type * as Files from 'node:fs';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SimAgent } from '../agent';
import type { Cluster, ClusterOptions } from '../cluster';

/** Brings about the situation in which one promise of the manual applies, and throws if it is broken. The seed varies the timing. */
export interface Drill {
  readonly cluster: Omit<ClusterOptions, 'seed' | 'print'>;
  run(cluster: Cluster): Promise<void>;
}

export const DAY_MS = 86_400_000;

/** Returns the text of a file in `deploy/`. */
export const shipped = (path: string): string =>
  readFileSync(join(__dirname, '../../../../../../deploy', path), 'utf8');

/** The disk of an agent that is running. */
export const filesOf = (agent: SimAgent): typeof Files => agent.process.require<typeof Files>('node:fs');

/** Kills an agent, and starts it again with these further settings. */
export async function restartWith({ timeline }: Cluster, agent: SimAgent, settings: object = {}): Promise<void> {
  agent.process.kill();
  agent.settings = { ...agent.settings, ...settings };
  await timeline.sleep(10);
  agent.start();
  await timeline.sleep(timeline.between(200, 1_000));
}

/** Returns the result of some work, and the virtual time that it took. */
export async function timed<T>({ timeline }: Cluster, work: Promise<T>): Promise<readonly [T, number]> {
  const beganMs = timeline.nowMs;
  return [await work, timeline.nowMs - beganMs];
}
