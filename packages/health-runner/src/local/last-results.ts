import { createHash } from 'node:crypto';
import { uptime } from 'node:os';
import type { Clock, Timer } from '@tribune/platform';
import { maskedOutput, type CheckDefinition } from '@tribune/model';
import { unscoped } from '@tribune/tenancy';
import type { Observation } from '../core/check-state';
import type { AgentStore, StoredResult } from '../persistence/agent-store';
import type { LocalState } from './local-state';

/** Results are this old at most when they count, and so long after the start. */
const RECENT_MS = 5 * 60_000;
/** After a change of a status, and without one. */
const SAVE_MS = 1_000;
const REFRESH_MS = 30_000;
/** After a restart, so many checks begin in each second. */
const BEGIN_PER_SECOND = 100;
const RECORD = 'latest';

export interface KnownResult {
  /** Undefined when it is too old. */
  readonly result: Observation | undefined;
  /** The check runs within this time. */
  readonly withinMs: number;
}

/**
 * The results of checks that the agent runs, for its next start: a service that was healthy a moment ago stays healthy until
 * its check has run again, which is soon. After a restart of the machine nothing is known, as the services were restarted, too.
 */
export class LastResults {
  private known = new Map<string, StoredResult>();
  private isRecent = false;
  private loadedMs = 0;
  private timer: Timer | undefined;
  private timerAtMs = Infinity;
  private unfollow: (() => void) | undefined;

  constructor(
    private readonly store: AgentStore['results'],
    private readonly local: LocalState,
    private readonly clock: Clock,
  ) {}

  async load(): Promise<void> {
    const stored = (await this.store.load()).get(unscoped(RECORD));
    this.loadedMs = this.clock.monotonicMs();
    if (!stored) return;
    const nowMs = this.clock.wallMs();
    const bootedMs = nowMs - uptime() * 1000;
    this.isRecent = Math.abs(nowMs - stored.savedAtMs) < RECENT_MS && bootedMs < stored.savedAtMs;
    this.known = new Map(Object.entries(stored.results));
  }

  /** Of the same definition before the restart; undefined if there is none. */
  of(definition: CheckDefinition): KnownResult | undefined {
    const stored = this.known.get(definition.checkId);
    const isStart = this.clock.monotonicMs() - this.loadedMs < RECENT_MS;
    if (!stored || !isStart || stored.definition !== fingerprint(definition)) return undefined;
    const { status, output } = stored;
    const withinMs = Math.max(1_000, (this.known.size / BEGIN_PER_SECOND) * 1_000);
    return { result: this.isRecent ? { status, output: maskedOutput(output) } : undefined, withinMs };
  }

  forget(checkId: string): void {
    this.known.delete(checkId);
  }

  /** Saves from now on. */
  start(): void {
    this.unfollow = this.local.follow((change) => {
      if (change.kind === 'check' && change.what === 'row') this.saveWithin(SAVE_MS);
    });
    this.saveWithin(SAVE_MS);
  }

  async stop(): Promise<void> {
    this.unfollow?.();
    this.timer?.cancel();
    await this.save();
  }

  private saveWithin(ms: number): void {
    const atMs = this.clock.monotonicMs() + ms;
    if (this.timerAtMs <= atMs) return;
    this.timer?.cancel();
    this.timerAtMs = atMs;
    this.timer = this.clock.setTimer(ms, () => {
      this.timerAtMs = Infinity;
      void this.save();
      this.saveWithin(REFRESH_MS);
    });
  }

  private async save(): Promise<void> {
    const results: Record<string, StoredResult> = {};
    for (const { id, definition, state } of this.local.checks()) {
      if (!definition || !isRun(definition)) continue;
      results[id] = { status: state.status, output: state.output, definition: fingerprint(definition) };
    }
    if (Object.keys(results).length === 0) return;
    // Without a file, the next start is like the first one.
    const stored = { savedAtMs: this.clock.wallMs(), results };
    await this.store.put(RECORD, stored, { durable: false }).catch(() => undefined);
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
