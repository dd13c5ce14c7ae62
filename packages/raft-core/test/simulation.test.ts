import { defaultProfile, type Profile, SimCluster } from './simulation/sim-cluster';

/** RAFT_SIM_SEEDS sets the number of histories, RAFT_SIM_SEED replays one. */
const SEEDS = Number(process.env['RAFT_SIM_SEEDS'] ?? 8);
const ONLY = process.env['RAFT_SIM_SEED'];

const profiles: Record<string, Profile> = {
  sufficientChecks: { ...defaultProfile, loss: 0, duplicate: 0, crash: 0, partition: 0, membership: 0 },
  'crashes and partitions of three': { ...defaultProfile, membership: 0 },
  'five servers, everything at once': { ...defaultProfile, servers: 5 },
  'changing membership': { ...defaultProfile, membership: 0.02, crash: 0.004 },
  'high loss and delay': { ...defaultProfile, loss: 0.3, duplicate: 0.2, delayMax: 20 },
  'lost logs of three': { ...defaultProfile, membership: 0, lostLog: 0.3, crash: 0.02 },
  'lost logs of five': { ...defaultProfile, servers: 5, membership: 0, lostLog: 0.3, crash: 0.02 },
  'frequent snapshots': { ...defaultProfile, snapshot: 0.08 },
};

describe.each(Object.entries(profiles))('%s', (_name, profile) => {
  it('is safe under faults, and recovers when they end', () => {
    const seeds = ONLY === undefined ? Array.from({ length: SEEDS }, (_, i) => i + 1) : [Number(ONLY)];
    for (const seed of seeds) {
      try {
        new SimCluster(seed, profile).run();
      } catch (error) {
        const replay = `(cd packages/raft-core && RAFT_SIM_SEED=${seed} npx jest test/simulation.test)`;
        throw new Error(`seed ${seed}: ${(error as Error).message}\nReplay: ${replay}`, { cause: error });
      }
    }
  });
});
