import type { Clock } from '@tribune/platform';
import type { NodeStatus, PeerStatus } from '../node/outcomes';
import type { GossipServer } from '../server/lan-members';
import type { AutopilotSettings } from './autopilot-settings';

/** The health of a server, as seen by the leader. */
export interface ServerHealth {
  readonly healthy: boolean;
  readonly lastContactMs: number;
  readonly lastIndex: number;
  readonly lastTerm: number;
  /** Wall clock time of the last change between healthy and unhealthy. */
  readonly stableSinceMs: number;
}

/** A peer that has answered the leader within this time is not dead, whatever gossip says: its account can be old. */
const SILENT_MS = 5_000;

export const isSilent = ({ lastContactMs = Infinity }: PeerStatus): boolean => lastContactMs >= SILENT_MS;

interface Observed {
  readonly health: ServerHealth;
  /** The same time as `stableSinceMs`, on the monotonic clock. */
  readonly sinceMs: number;
}

/** Health of all servers and how long it has lasted. Known to the leader only. */
export class ServerHealthRecord {
  private readonly observed = new Map<string, Observed>();

  constructor(
    private readonly clock: Clock,
    private readonly settings: () => AutopilotSettings,
    /** Is told how long ago each follower was heard of. */
    private readonly contacted: (ms: number) => void = () => undefined,
  ) {}

  /** Must be called regularly. */
  observe(status: NodeStatus, servers: readonly GossipServer[]): void {
    const known = new Set(status.peers.map(({ id }) => id));
    for (const id of this.observed.keys()) if (!known.has(id)) this.observed.delete(id);
    for (const peer of status.peers) this.note(peer, status, servers);
  }

  of(id: string): ServerHealth | undefined {
    return this.observed.get(id)?.health;
  }

  /** Healthy for long enough to become a voter. */
  isStable(id: string): boolean {
    const observed = this.observed.get(id);
    if (!observed?.health.healthy) return false;
    return this.clock.monotonicMs() - observed.sinceMs >= this.settings().serverStabilizationMs;
  }

  clear(): void {
    this.observed.clear();
  }

  private note(peer: PeerStatus, status: NodeStatus, servers: readonly GossipServer[]): void {
    const { lastContactThresholdMs, maxTrailingLogs } = this.settings();
    const lastContactMs = peer.lastContactMs ?? Infinity;
    if (peer.id !== status.id && Number.isFinite(lastContactMs)) this.contacted(lastContactMs);
    const lastIndex = peer.matchIndex ?? 0;
    const isAlive = servers.some(({ id, status: is }) => id === peer.id && is === 'alive');
    // A new peer counts as recently active, so only its first acknowledgement shows that it is running.
    const hasCaughtUp = lastIndex > 0 && status.lastIndex - lastIndex <= maxTrailingLogs;
    const healthy = isAlive && hasCaughtUp && !peer.isStuck && lastContactMs <= lastContactThresholdMs;
    const before = this.observed.get(peer.id);
    const isSame = before?.health.healthy === healthy;
    const sinceMs = isSame ? before.sinceMs : this.clock.monotonicMs();
    const stableSinceMs = isSame ? before.health.stableSinceMs : this.clock.wallMs();
    const health = { healthy, lastContactMs, lastIndex, lastTerm: status.lastTerm, stableSinceMs };
    this.observed.set(peer.id, { health, sinceMs });
  }
}
