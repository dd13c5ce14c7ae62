import { CORE_BUGS, type CoreBug } from '@tribune/raft-core/testing';
import { noFaults, type Profile, profiles } from './profiles';

/** Bugs of disk, state machine and RPC layer; those of consensus are `CoreBug`. */
export const WORLD_BUGS = [
  'forgetsVote',
  'forgetsTerm',
  'acknowledgesEarly',
  'keepsReplacedEntries',
  'tearsBatches',
  'skipsRestore',
  'readsLocally',
  'ignoresIndex',
  'skipsLockDelay',
  'ignoresRenewal',
] as const;

export type WorldBug = (typeof WORLD_BUGS)[number];
export type Bug = WorldBug | CoreBug;
export const BUGS: readonly Bug[] = [...WORLD_BUGS, ...CORE_BUGS];

export const isCoreBug = (bug: Bug): bug is CoreBug => (CORE_BUGS as readonly string[]).includes(bug);

const manyFaults: Profile = {
  ...noFaults,
  seconds: 4,
  clients: 8,
  crash: 0.03,
  restart: 0.3,
  partition: 0.06,
  heal: 0.08,
  loss: 0.1,
  delayMsMax: 20,
};
const fiveServers: Profile = { ...manyFaults, servers: 5, clients: 12, shortPowerFailure: 0.01, appendBytesMax: 1 };
const partitioned: Profile = { ...noFaults, seconds: 4, partition: 0.05, heal: 0.05, loss: 0.02, delayMsMax: 10 };
const withLeases: Profile = {
  ...noFaults,
  seconds: 4,
  clients: 2,
  readLeases: true,
  drift: 0.05,
  delayMsMax: 5,
  partition: 0.1,
  heal: 0.06,
};

/** The profile in which each planted bug is detected soonest. */
export const bugProfiles: Record<Bug, Profile> = {
  forgetsVote: {
    ...manyFaults,
    seconds: 8,
    servers: 5,
    clients: 0,
    delayMsMax: 100,
    crash: 0.05,
    restart: 0.5,
    shortPowerFailure: 0.3,
    reset: 0.2,
  },
  forgetsTerm: manyFaults,
  acknowledgesEarly: manyFaults,
  respondsBeforeSync: { ...manyFaults, slowDisk: 0.5, shortPowerFailure: 0.05 },
  countsSentEntries: manyFaults,
  takesAnyReadAnswer: { ...noFaults, seconds: 4, clients: 12, duplicate: 0.9, delayMsMax: 60 },
  keepsReplacedEntries: { ...fiveServers, isolateLeader: 0.3, servers: 3, shortPowerFailure: 0.05 },
  tearsBatches: { ...manyFaults, partition: 0.1, isolateLeader: 0.3, slowDisk: 0.5, shortPowerFailure: 0.05 },
  skipsRestore: { ...manyFaults, snapshotThreshold: 8 },
  readsLocally: partitioned,
  ignoresIndex: noFaults,
  commitsOlderTerms: profiles['figure-8'],
  votesForOlderLogs: { ...manyFaults, delayMsMax: 60 },
  votesWithoutLog: { ...profiles['lost-logs'], restart: 0.5, partition: 0.1 },
  ignoresOutgoingVoters: {
    ...noFaults,
    spareServers: 2,
    clients: 2,
    membership: 0.2,
    split: 0.7,
    restart: 0.3,
    partition: 0.02,
    heal: 0.04,
    delayMsMax: 20,
  },
  ignoresLeases: { ...withLeases, drift: 0, reset: 0.05, partition: 0.02 },
  appendsWithoutComparing: { ...fiveServers, isolateLeader: 0.4 },
  readsWithoutQuorum: { ...partitioned, servers: 5, clients: 12 },
  leaseWithoutMargin: { ...withLeases, drift: 0.25 },
  skipsLockDelay: { ...noFaults, seconds: 10, ttlMs: 1000, lockDelayMs: 500 },
  ignoresRenewal: { ...noFaults, seconds: 10, ttlMs: 1000, lockDelayMs: 500 },
  leaseSurvivesTransfer: { ...withLeases, transfer: 0.1 },
};

/**
 * The seed that detected each bug last. A change of the core changes the histories of all seeds, so that another one
 * may be needed; `npm run sim -- --bugProfiles` prints the new list.
 */
export const bugSeeds: Record<Bug, number> = {
  forgetsVote: 12,
  forgetsTerm: 4,
  acknowledgesEarly: 2,
  respondsBeforeSync: 1,
  countsSentEntries: 1,
  takesAnyReadAnswer: 1,
  keepsReplacedEntries: 2,
  tearsBatches: 8,
  skipsRestore: 1,
  readsLocally: 1,
  ignoresIndex: 1,
  skipsLockDelay: 1,
  ignoresRenewal: 1,
  commitsOlderTerms: 7,
  votesForOlderLogs: 2,
  votesWithoutLog: 10,
  ignoresOutgoingVoters: 29,
  ignoresLeases: 5,
  appendsWithoutComparing: 9,
  readsWithoutQuorum: 7,
  leaseWithoutMargin: 100,
  leaseSurvivesTransfer: 2,
};
