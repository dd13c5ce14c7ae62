import { isDeepStrictEqual } from 'node:util';
import { PARTITION, SERF_HEALTH_CHECK_ID } from '@tribune/model';
import { messageOf, type Timer } from '@tribune/platform';
import type { Topic } from '@tribune/protocol';
import type { Delta, ReadTables } from '@tribune/state-store';
import type { StoredName } from '@tribune/tenancy';
import { ownerOf } from './check-owner';
import { LeaderContact } from './leader-contact';
import { RunningChecks, type Assignment, type RunningOptions, type ServerChecksCollaborators } from './running-checks';

/** A check that some server has to run. */
export interface Candidate {
  /** Decides which server that is, so it must be the same in all versions. */
  readonly key: StoredName;
  readonly node: StoredName;
  readonly checkId: StoredName;
  /** Only that server reads the definition. Returns the reason if it is left alone, and undefined if there is nothing to run. */
  readonly read: () => Assignment | string | undefined;
}

/** Says which checks of the catalog are of one kind. They are grouped by subject: what one change of a row can affect. */
export interface CheckSource extends RunningOptions {
  /** Completes "a check of" in the log. */
  readonly kind: string;
  /** The rows that it reads. They are asked for again when the partitions change. */
  topics(tables: ReadTables): readonly Topic[];
  /** The nodes of the servers that share these checks. */
  servers(tables: ReadTables): readonly string[];
  subjects(tables: ReadTables): Iterable<StoredName>;
  subjectsChangedBy(delta: Delta, tables: ReadTables): Iterable<StoredName>;
  checksOf(subject: StoredName, tables: ReadTables): Iterable<Candidate>;
}

interface OwnChecks {
  readonly subject: StoredName;
  /** The keys of its checks, each with the reason why it is not run, or ''. */
  readonly reasons: ReadonlyMap<StoredName, string>;
}

/** Changes are reviewed together, because an instance is registered with its checks. */
const REVIEW_MS = 50;
const RETRY_MS = 5_000;

/** Follows the catalog, and runs this server's share of the checks that belong to no agent. */
export class CheckScheduler {
  private readonly running: RunningChecks;
  private readonly contact: LeaderContact;
  /** The subjects that have checks of this server, by their name in lower case. */
  private readonly own = new Map<string, OwnChecks>();
  private readonly changed = new Set<StoredName>();
  private servers: readonly string[] = [];
  private timer: Timer | undefined;
  private retry: Timer | undefined;
  private following: AbortController | undefined;

  constructor(
    private readonly source: CheckSource,
    private readonly collaborators: ServerChecksCollaborators,
  ) {
    this.running = new RunningChecks(source, collaborators);
    this.contact = new LeaderContact(collaborators, () => this.review(false));
  }

  /** The number of checks that this server runs. */
  get size(): number {
    return this.running.size;
  }

  start(): void {
    this.following = new AbortController();
    void this.follow(this.following.signal);
  }

  stop(): void {
    this.following?.abort();
    this.timer?.cancel();
    this.retry?.cancel();
    this.contact.stop();
    this.running.stop();
  }

  private async follow(signal: AbortSignal): Promise<void> {
    const { view, clock, logger } = this.collaborators;
    try {
      await view.withTopics([{ kind: 'entries', of: PARTITION }], async () => {
        while (!signal.aborted) await this.followUntilPartitionsChange(signal);
      });
    } catch (thrown) {
      if (signal.aborted) return;
      logger.warn('the checks that servers run cannot be read', { of: this.source.kind, error: messageOf(thrown) });
      this.retry = clock.setTimer(RETRY_MS, () => void this.follow(signal));
    }
  }

  private async followUntilPartitionsChange(signal: AbortSignal): Promise<void> {
    const { view } = this.collaborators;
    let end!: () => void;
    const ended = new Promise<void>((resolve) => (end = resolve));
    const unpark = view.park([`entries/${PARTITION}`], end);
    signal.addEventListener('abort', end);
    try {
      await view.withTopics(this.source.topics(view.tables), async () => {
        if (signal.aborted) return;
        const unfollow = view.follow((_revision, deltas) => this.observe(deltas), ['nodes', 'services', 'checks']);
        this.review(true);
        await ended;
        unfollow();
      });
    } finally {
      unpark();
      signal.removeEventListener('abort', end);
    }
  }

  private observe(deltas: readonly Delta[]): void {
    const { view, clock } = this.collaborators;
    for (const delta of deltas) {
      if (this.following!.signal.aborted || isResult(delta)) continue;
      for (const subject of this.source.subjectsChangedBy(delta, view.tables)) this.changed.add(subject);
      this.timer ??= clock.setTimer(REVIEW_MS, () => this.review(false));
    }
  }

  private review(isFull: boolean): void {
    const { tables } = this.collaborators.view;
    this.timer?.cancel();
    this.timer = undefined;
    const servers = this.contact.isLost ? [] : this.source.servers(tables);
    const isReassigned = servers.join() !== this.servers.join();
    this.servers = servers;
    if (isFull || isReassigned) for (const subject of this.source.subjects(tables)) this.changed.add(subject);
    // Rows can have gone while nothing was followed.
    if (isFull) for (const { subject } of this.own.values()) this.changed.add(subject);
    for (const subject of this.changed) this.assign(subject, tables);
    this.changed.clear();
    // A server without checks need not wake for this.
    if (this.own.size > 0 || this.contact.isLost) this.contact.start();
    else this.contact.stop();
  }

  /** Starts, changes and stops the checks of a subject, as the catalog says. */
  private assign(subject: StoredName, tables: ReadTables): void {
    const { node: ownNode, logger } = this.collaborators;
    const name = subject.toLowerCase();
    const before = this.own.get(name)?.reasons;
    const now = new Map<StoredName, string>();
    for (const { key, node, checkId, read } of this.source.checksOf(subject, tables)) {
      const found = ownerOf(key, this.servers) === ownNode() ? read() : undefined;
      if (found === undefined) continue;
      const reason = typeof found === 'string' ? found : '';
      if (reason !== '' && reason !== before?.get(key))
        logger.warn(`a check of ${this.source.kind} is not run`, { node, check: checkId, reason });
      this.running.assign(key, typeof found === 'string' ? undefined : found);
      now.set(key, reason);
    }
    for (const key of before?.keys() ?? []) if (!now.has(key)) this.running.assign(key, undefined);
    if (now.size > 0) this.own.set(name, { subject, reasons: now });
    else this.own.delete(name);
  }
}

/** Whether a change leaves alone what is run, and by whom. Most changes are results of checks. */
function isResult(delta: Delta): boolean {
  if (delta.table !== 'checks' || delta.op !== 'put' || !delta.before) return false;
  const { row, before } = delta;
  if (before.createIndex !== row.createIndex) return false;
  const isSame = before.serviceId === row.serviceId && isDeepStrictEqual(before.definition, row.definition);
  const isOverwritten = row.output === '' && before.output !== '';
  return isSame && !isOverwritten && row.checkId !== SERF_HEALTH_CHECK_ID;
}
