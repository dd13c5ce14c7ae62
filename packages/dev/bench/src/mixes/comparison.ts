import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { AgentUnderTest } from '../agents/agent';
import { type Cluster, SECURED, startCluster } from '../agents/cluster';
import { inWorkspace } from '../agents/workspace';
import { Contender } from './contender';
import type { Mix } from './mix';

export interface Run {
  /** It multiplies the rates of the mix. */
  readonly scale: number;
  /** Each program serves this many requests before it is measured. With 0, only the new cluster is measured. */
  readonly age: number;
  /** Each measurement follows this many seconds of the same load. */
  readonly warmUpSeconds: number;
  readonly seconds: number;
}

export const README_RUN: Run = { scale: 0.3, age: 100_000, warmUpSeconds: 20, seconds: 60 };

/** The programs take turns, so that a noisy machine affects both. After ten seconds without requests, Tribune would go idle. */
const TURN_SECONDS = 5;
const TURN_REQUESTS = 1_000;
const IDLE_MS = 15_000;
const FIRST_PORT = 25_700;

/** Starts a cluster of each program, and measures it when it is new and when it has aged. */
export const compareMix = (programs: readonly string[], mix: Mix, run: Run): Promise<readonly Contender[]> =>
  inWorkspace((directory) => compareIn(directory, programs, mix, run));

async function compareIn(directory: string, programs: readonly string[], mix: Mix, run: Run): Promise<Contender[]> {
  const started: AgentUnderTest[] = [];
  const clusters: Cluster[] = [];
  try {
    for (const [at, program] of programs.entries()) {
      const place = { folder: mkdtempSync(join(directory, 'cluster-')), port: FIRST_PORT + 100 * at, started };
      clusters.push(await startCluster(program, place, { ...SECURED, clientAgents: 3 }));
    }
    // An idle Tribune drops its compiled code, so both must begin as idle, and neither may wait for the other's data.
    await pause(IDLE_MS);
    const contenders = await Promise.all(clusters.map((cluster) => Contender.on(cluster, mix, run.scale)));
    if (run.age > 0) {
      await measure(contenders, { ...run, seconds: run.seconds / 2 });
      await age(contenders, run.age);
    }
    await measure(contenders, run);
    return contenders;
  } finally {
    await Promise.all(started.map((agent) => agent.stop()));
  }
}

async function measure(contenders: readonly Contender[], run: Run): Promise<void> {
  for (let second = 0; second < run.warmUpSeconds; second += TURN_SECONDS)
    for (const one of contenders) await one.load.apply(TURN_SECONDS);
  for (const one of contenders) one.beginMeasurement();
  for (let second = 0; second < run.seconds; second += TURN_SECONDS)
    for (const one of contenders) await one.measure(TURN_SECONDS);
  for (const one of contenders) one.endMeasurement();
}

async function age(contenders: readonly Contender[], requests: number): Promise<void> {
  for (let left = requests; left > 0; left -= TURN_REQUESTS)
    for (const one of contenders) await one.load.hurry(Math.min(left, TURN_REQUESTS));
}
