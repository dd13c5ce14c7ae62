import { createHash } from 'node:crypto';
import { uptime } from 'node:os';
import type { Clock, Timer } from '@tribune/platform';
import { maskedOutput, type CheckDefinition } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import type { CheckRunners } from '../checks/check-runners';
import type { Observation } from '../core/check-state';
import type { AgentStore, StoredResult, StoredTtl } from '../persistence/agent-store';
import type { LocalState } from './local-state';

/** Results are this old at most when they count. */
const RECENT_MS = 5 * 60_000;
/** After a change of a status or a counter. All results are in one file, so each check adds to the delay. */
const SAVE_MS = { min: 1_000, each: 2 };
/** Without a change. */
const REFRESH_MS = 30_000;
/** After a crash, TTLs pause from the last save, so an agent with such checks saves more often, as far as the file's size allows. */
const TTL_REFRESH_MS = { min: 3_000, each: 10 };
const RECORD = 'latest';

export interface LastResultsCollaborators {
  readonly store: Pick<AgentStore, 'results' | 'ttls'>;
  readonly local: LocalState;
  readonly runners: Pick<CheckRunners, 'dueInMs'>;
  readonly clock: Clock;
}

/** Where the agent's predecessor has left a check. */
export interface KnownResult extends Observation, Pick<StoredResult, 'successes' | 'failures' | 'hasSucceeded'> {
  /** The time until its next run, or until the end of its TTL. Undefined if the check has changed. */
  readonly dueInMs: number | undefined;
}

/**
 * Hands the checks over to the agent's next start, with their status, counters and schedule. After a restart of the machine no
 * result of a probe counts, as the services were restarted, too.
 */
export class LastResults {
  private known = new Map<string, StoredResult>();
  private ttls: ReadonlyMap<string, StoredTtl> = new Map();
  /** The time on the wall clock at which the TTLs were paused, because no heartbeat could arrive. */
  private pausedAtMs = 0;
  private timer: Timer | undefined;
  private timerAtMs = Infinity;
  private unfollow: (() => void) | undefined;

  constructor(private readonly collaborators: LastResultsCollaborators) {}

  /** @param restartMs how long an announced restart has taken */
  async load(restartMs: number): Promise<void> {
    const { store, clock } = this.collaborators;
    const nowMs = clock.wallMs();
    this.pausedAtMs = nowMs - restartMs;
    this.ttls = await store.ttls.load();
    const stored = (await store.results.load()).get(unscoped(RECORD));
    const bootedMs = nowMs - uptime() * 1000;
    if (!stored || Math.abs(nowMs - stored.savedAtMs) >= RECENT_MS || bootedMs >= stored.savedAtMs) return;
    this.pausedAtMs = Math.min(this.pausedAtMs, stored.savedAtMs);
    this.known = new Map(Object.entries(stored.results));
  }

  /** Returns undefined for a new check, and for every check once the agent has started. */
  of(definition: CheckDefinition): KnownResult | undefined {
    if (!isRun(definition)) {
      const ttl = this.ttls.get(definition.checkId);
      return ttl && { status: ttl.status, output: ttl.output, dueInMs: ttl.expiresAtMs - this.pausedAtMs };
    }
    const stored = this.known.get(definition.checkId);
    if (!stored) return undefined;
    const { output, definition: former, dueAtMs = 0, ...rest } = stored;
    const isSame = former === fingerprint(definition);
    const dueInMs = isSame ? dueAtMs - this.collaborators.clock.wallMs() : undefined;
    return { ...rest, ...(!isSame && { hasSucceeded: false }), output: maskedOutput(output), dueInMs };
  }

  /** Saves from now on. */
  start(): void {
    this.known = new Map();
    this.ttls = new Map();
    this.unfollow = this.collaborators.local.follow((change) => {
      if (change.kind === 'check' && change.what === 'row') this.saveSoon();
    });
    this.saveSoon();
  }

  async stop(): Promise<void> {
    this.unfollow?.();
    this.unfollow = undefined;
    this.timer?.cancel();
    this.timerAtMs = Infinity;
    await this.save();
  }

  saveSoon(): void {
    const delayMs = Math.max(SAVE_MS.min, SAVE_MS.each * this.collaborators.local.checkCount);
    if (this.unfollow) this.saveWithin(Math.min(delayMs, REFRESH_MS));
  }

  private saveWithin(ms: number): void {
    const atMs = this.collaborators.clock.monotonicMs() + ms;
    if (this.timerAtMs <= atMs) return;
    this.timer?.cancel();
    this.timerAtMs = atMs;
    this.timer = this.collaborators.clock.setTimer(ms, () => {
      this.timerAtMs = Infinity;
      void this.save();
      this.saveWithin(this.refreshMs());
    });
  }

  private refreshMs(): number {
    const definitions = Array.from(this.collaborators.local.checks()).flatMap(({ definition }) => definition ?? []);
    const saved = definitions.filter(isRun).length;
    if (saved === definitions.length) return REFRESH_MS;
    return Math.min(REFRESH_MS, Math.max(TTL_REFRESH_MS.min, TTL_REFRESH_MS.each * saved));
  }

  /** With only TTL checks, the file just says when the agent was last running. */
  private async save(): Promise<void> {
    const { local, runners, store, clock } = this.collaborators;
    if (local.checkCount === 0) return;
    const savedAtMs = clock.wallMs();
    const results: Record<string, StoredResult> = {};
    for (const { id, definition, state } of local.checks()) {
      if (!definition || !isRun(definition)) continue;
      const { status, output, successes, failures, hasSucceeded } = state;
      const dueAtMs = Math.round(savedAtMs + (runners.dueInMs(id) ?? 0));
      results[id] = { status, output, definition: fingerprint(definition), successes, failures, hasSucceeded, dueAtMs };
    }
    // Without a file, the next start is like the first one.
    await store.results.put(RECORD, { savedAtMs, results }, { durable: false }).catch(() => undefined);
  }
}

/** These are probes and aliases. TTL checks have files of their own. */
const isRun = ({ ttlNs }: CheckDefinition): boolean => ttlNs === 0;

/** Definitions may contain secrets, which are not stored twice. */
const fingerprints = new WeakMap<CheckDefinition, string>();
function fingerprint(definition: CheckDefinition): string {
  const known = fingerprints.get(definition);
  if (known !== undefined) return known;
  const made = createHash('sha256').update(JSON.stringify(definition)).digest('base64');
  fingerprints.set(definition, made);
  return made;
}
