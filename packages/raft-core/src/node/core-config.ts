import { declareSize } from '@tribune/platform';
import type { RaftConfig } from '../core/config';
import type { RaftNodeOptions } from './options';
import { STALL_TICKS } from './ticker';

/** A leader that commits nothing for this long is stalled (R32). A disk under load can need seconds for one write. */
export const STALL_MS = 5_000;

const MEBIBYTE = 1024 * 1024;

/**
 * The rates of two clocks may differ by 5 % either way: (1 − 0.05) / (1 + 0.05). Real ones stay within 0.05 % (NTP
 * adjusts by at most 500 ppm).
 */
const LEASE_DRIFT_MARGIN = 0.9;

/**
 * After a short stall a voter catches up on missed ticks at once, so the lease is shorter by that many (see Ticker).
 */
function leaseMsOf(electionTicks: number, tickMs: number): number {
  return Math.max(0, (electionTicks - STALL_TICKS - 1) * tickMs * LEASE_DRIFT_MARGIN);
}

const APPLIED_ENTRIES = declareSize({ name: 'raft-core.appliedEntries', default: 256, min: 2 });

/** The options that the core needs. */
export function raftConfigOf(options: RaftNodeOptions): RaftConfig {
  const { id, multiplier, appendBytesMax, inflightAppendsMax, uncommittedBytesMax, logCacheBytesMax } = options;
  const electionTicks = Math.round(options.electionTicks * multiplier);
  return {
    id,
    electionTicks,
    // Not multiplied: rarer ones would make healthy servers look unhealthy (`last_contact_threshold`).
    heartbeatTicks: options.heartbeatTicks,
    // A lease needs every heartbeat.
    quiesceTicks: options.readLeases ? 0 : options.restTicks,
    appendBytesMax,
    inflightAppendsMax,
    nearMs: 5,
    uncommittedBytesMax,
    // Checksums run at about 1 GB/s: a batch is encoded in a few milliseconds.
    persistBytesMax: 4 * MEBIBYTE,
    applyEntriesMax: APPLIED_ENTRIES,
    applyBytesMax: 4 * MEBIBYTE,
    cacheBytesMax: logCacheBytesMax,
    promotionLagMax: 250,
    stallTicks: Math.max(Math.ceil(STALL_MS / options.tickMs), 2 * electionTicks),
    leaseMs: options.readLeases ? leaseMsOf(electionTicks, options.tickMs) : 0,
  };
}
