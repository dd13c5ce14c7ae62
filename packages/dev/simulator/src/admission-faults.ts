/** Does a write get around a deleted token or a new rule while servers crash and leaders change? */
import { plantAdmissionBug, type AdmissionBug } from '@tribune/raft-core/testing';
import { admissionViolation } from './checkers/admission';
import { noFaults, type Profile } from './faults/profiles';
import { verdictOf, worldOf, type Outcome } from './simulate';
import { GovernedClients } from './workload/governed-clients';

const PROFILE: Profile = {
  ...noFaults,
  seconds: 6,
  crash: 0.015,
  restart: 0.4,
  partition: 0.03,
  pause: 0.01,
  pauseMsMax: 2_000,
  transfer: 0.01,
  delayMsMax: 8,
  snapshotThreshold: 150,
};
const STEP_MS = 50;

export interface AdmissionRun {
  readonly outcome: Outcome;
  readonly counts: GovernedClients['counts'];
}

/** The same seed gives the same history. Even seeds have a single server, which is elected again at each start. */
export async function simulateAdmission(seed: number, bug?: AdmissionBug): Promise<AdmissionRun> {
  const removeBug = bug && plantAdmissionBug(bug);
  try {
    return await run(seed);
  } finally {
    removeBug?.();
  }
}

async function run(seed: number): Promise<AdmissionRun> {
  const world = worldOf(seed, { ...PROFILE, servers: seed % 2 === 0 ? 1 : 3 }, undefined);
  const { clock, injector, invariants, recovery } = world;
  const clients = new GovernedClients(world);
  await world.bootstrap();
  await recovery.registerNode();
  void clients.run(PROFILE.clients).catch((error: Error) => invariants.violated(`admission threw: ${error.message}`));
  for (let leftMs = PROFILE.seconds * 1000; leftMs > 0 && !invariants.violation; leftMs -= STEP_MS) {
    injector.step();
    await clock.elapse(STEP_MS);
  }
  clients.isOver = true;
  injector.end();
  const isAlive = await recovery.recovers();
  const violation = admissionViolation(invariants.applied, clients.writes);
  if (violation) invariants.violated(violation);
  return { outcome: verdictOf(world, isAlive), counts: clients.counts };
}
