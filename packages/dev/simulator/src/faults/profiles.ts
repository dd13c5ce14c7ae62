/** Kinds and frequency of faults: probabilities per 50 ms of virtual time, and per server if they affect one. */
export interface Profile {
  readonly servers: number;
  /** Further servers that can be added to the cluster. */
  readonly spareServers: number;
  readonly clients: number;
  readonly seconds: number;
  /** Multiplies all times; 5 is Consul's default `raft_multiplier`. */
  readonly pace: number;
  /** Minutes with few faults and requests between two minutes with many. */
  readonly quietMinutes: number;
  // ── network ──
  readonly loss: number;
  readonly duplicate: number;
  /** Maximum latency of a message; random latencies reorder messages. */
  readonly delayMsMax: number;
  /** A partition, mostly in both directions, sometimes in one. */
  readonly partition: number;
  /** All partitions end. */
  readonly heal: number;
  /** The connections of a running server are closed. */
  readonly reset: number;
  /** A new leader is isolated at once or soon after its election. */
  readonly isolateLeader: number;
  /** Leaders are isolated repeatedly as in figure 8 of the Raft paper. */
  readonly figure8: boolean;
  // ── machines ──
  readonly crash: number;
  /** Probability that a crashed server restarts. */
  readonly restart: number;
  /** Per write: a short power failure directly after the answer was sent. */
  readonly shortPowerFailure: number;
  /** The process is paused, as by SIGSTOP; its clock continues. */
  readonly pause: number;
  readonly pauseMsMax: number;
  /** Clocks run faster or slower by up to this share. */
  readonly drift: number;
  /** The wall clock is set an hour ahead or back. */
  readonly wallClockJump: number;
  // ── disks ──
  readonly slowDisk: number;
  readonly failingDisk: number;
  readonly fullDisk: number;
  /** The end of the log is damaged when a server restarts. */
  readonly damagedLog: number;
  /** Log and snapshots are missing when a server restarts. */
  readonly lostLog: number;
  // ── operators ──
  readonly transfer: number;
  readonly membership: number;
  /** During a membership change the leader and the new servers are partitioned from all others. */
  readonly split: number;
  readonly snapshotThreshold: number;
  readonly appendBytesMax: number;
  readonly readLeases: boolean;
  // ── locks ──
  /** Sessions are invalidated after twice this time without a renewal; 0: never. */
  readonly ttlMs: number;
  readonly lockDelayMs: number;
}

export const noFaults: Profile = {
  servers: 3,
  spareServers: 0,
  clients: 4,
  seconds: 4,
  pace: 1,
  quietMinutes: 0,
  loss: 0,
  duplicate: 0,
  delayMsMax: 3,
  partition: 0,
  heal: 0.06,
  isolateLeader: 0,
  figure8: false,
  reset: 0,
  crash: 0,
  restart: 0.1,
  shortPowerFailure: 0,
  pause: 0,
  pauseMsMax: 1000,
  drift: 0,
  wallClockJump: 0,
  slowDisk: 0.01,
  failingDisk: 0,
  fullDisk: 0,
  damagedLog: 0,
  lostLog: 0,
  transfer: 0,
  membership: 0,
  split: 0,
  snapshotThreshold: 60,
  appendBytesMax: 4096,
  readLeases: false,
  ttlMs: 0,
  lockDelayMs: 0,
};

export const profiles = {
  'no-faults': noFaults,
  crashes: { ...noFaults, crash: 0.03, shortPowerFailure: 0.003 },
  partitions: { ...noFaults, partition: 0.06, isolateLeader: 0.1, transfer: 0.01, reset: 0.005 },
  'bad-network': { ...noFaults, loss: 0.1, duplicate: 0.1, delayMsMax: 60 },
  // Ranges as in TigerBeetle's simulator.
  'worst-network': { ...noFaults, loss: 0.3, duplicate: 0.5, delayMsMax: 100, partition: 0.02, heal: 0.1 },
  disks: {
    ...noFaults,
    crash: 0.02,
    slowDisk: 0.1,
    failingDisk: 0.01,
    fullDisk: 0.004,
    damagedLog: 0.4,
    partition: 0.02,
  },
  'lost-logs': { ...noFaults, crash: 0.03, restart: 0.2, lostLog: 0.5, partition: 0.04, snapshotThreshold: 30 },
  clocks: { ...noFaults, drift: 0.3, wallClockJump: 0.02, pause: 0.02, partition: 0.02, crash: 0.005 },
  membership: {
    ...noFaults,
    spareServers: 2,
    membership: 0.08,
    shortPowerFailure: 0.002,
    crash: 0.01,
    partition: 0.02,
    transfer: 0.005,
  },
  snapshots: { ...noFaults, snapshotThreshold: 8, crash: 0.03, partition: 0.04, loss: 0.03, duplicate: 0.2 },
  locks: {
    ...noFaults,
    seconds: 10,
    ttlMs: 1000,
    lockDelayMs: 500,
    drift: 0.05,
    wallClockJump: 0.01,
    crash: 0.008,
    partition: 0.02,
    transfer: 0.005,
    duplicate: 0.02,
  },
  leases: {
    ...noFaults,
    readLeases: true,
    drift: 0.05,
    pause: 0.02,
    partition: 0.05,
    crash: 0.02,
    shortPowerFailure: 0.005,
    transfer: 0.01,
    reset: 0.01,
  },
  everything: {
    ...noFaults,
    servers: 5,
    spareServers: 1,
    loss: 0.03,
    duplicate: 0.03,
    delayMsMax: 20,
    crash: 0.012,
    partition: 0.04,
    pause: 0.005,
    drift: 0.05,
    transfer: 0.01,
    membership: 0.01,
    slowDisk: 0.05,
    failingDisk: 0.003,
    fullDisk: 0.002,
    snapshotThreshold: 30,
    readLeases: true,
    wallClockJump: 0.005,
    reset: 0.003,
    ttlMs: 600,
    lockDelayMs: 200,
  },
  'figure-8': {
    ...noFaults,
    servers: 5,
    clients: 2,
    seconds: 8,
    delayMsMax: 10,
    appendBytesMax: 1,
    restart: 0,
    figure8: true,
  },
} satisfies Record<string, Profile>;

/** Days of virtual time per seed: too long for the regular searches. */
const longProfiles = {
  // A permanently bad network, servers with Consul's default timing; power failures and partitions in all.
  'long-run': {
    ...profiles['worst-network'],
    seconds: 86_400,
    pace: 5,
    delayMsMax: 500,
    quietMinutes: 30,
    clients: 3,
    crash: 0.01,
    shortPowerFailure: 0.0005,
    transfer: 0.003,
    ttlMs: 60_000,
    lockDelayMs: 15_000,
  },
} satisfies Record<string, Profile>;

export type RotatedProfile = keyof typeof profiles;
export const rotatedProfiles = Object.keys(profiles) as RotatedProfile[];
export type ProfileName = RotatedProfile | keyof typeof longProfiles;
const allProfiles: Record<ProfileName, Profile> = { ...profiles, ...longProfiles };
export const profileNames = Object.keys(allProfiles) as ProfileName[];
export const profileOf = (name: ProfileName): Profile => allProfiles[name];
