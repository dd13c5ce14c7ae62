import { AccessError, type Grant, type LocalAccessControl } from '@tribune/acl';
import {
  isEnvironmentError,
  messageOf,
  type Clock,
  type Logger,
  type Metrics,
  type Startable,
} from '@tribune/platform';
import { permissionDenied, unavailable, type JournalApi, type JournalPage, type JournalQuery } from '@tribune/protocol';
import { DEFAULT_TENANT, localName, qualify } from '@tribune/tenancy';
import type { Database } from './database/database';
import { journalMetrics } from './metrics';
import { assertJournalOptions, type JournalOptions } from './options';
import type { AppliedChanges } from './recording/change-queue';
import { Backlog } from './recording/backlog';
import { GapFiller, type OtherServer } from './recording/gap-filler';
import { Recorder } from './recording/recorder';
import { Purger, type Purge } from './retention/purges';
import { Retention } from './retention/retention';
import { VersionLimit } from './retention/versions';
import { Reader } from './search/reader';
import type { HistoryOf } from './search/tenants';
import { Store } from './store/store';

export interface JournalCollaborators {
  /** Opens the database. `isDamaged`: it could not be used and is to be made anew. */
  readonly open: (isDamaged: boolean) => Promise<Database>;
  /** Where changes come from that this server has missed. @default nowhere */
  readonly others?: () => readonly OtherServer[];
  /** With which the others are asked. */
  readonly serverToken?: () => string;
  /** What operators have purged. @default nothing */
  readonly purges?: () => readonly Purge[];
  /** @default every tenant has all changes with its name */
  readonly tenantHistory?: HistoryOf;
  /** Whether several tenants exist, which then share the journal's size. @default no */
  readonly isShared?: () => boolean;
  /** What resolves the tokens of readers. */
  readonly access: LocalAccessControl;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

interface Parts {
  readonly store: Store;
  readonly recorder: Recorder;
  readonly reader: Reader;
  readonly retention: Retention;
  readonly filler: GapFiller;
}

/** The changes of the replicated state as this server has applied them. */
export class Journal implements JournalApi, Startable {
  private parts: Parts | undefined;
  private backlog: Backlog | undefined;
  private opening: Promise<void> | undefined;

  constructor(
    private readonly options: JournalOptions,
    private readonly collaborators: JournalCollaborators,
  ) {
    assertJournalOptions(options);
  }

  /**
   * Call it before the first change. The server need not wait for it: after a crash it can take seconds, and changes are
   * held meanwhile. It never rejects: a journal that cannot be opened begins anew, or there is none.
   */
  async start(): Promise<void> {
    if (this.options.isEnabled) await (this.opening = this.begin());
  }

  private async begin(): Promise<void> {
    const { logger } = this.collaborators;
    const backlog = (this.backlog = new Backlog());
    try {
      this.parts = await this.open(false);
    } catch (error) {
      const isDamaged = !isEnvironmentError(error);
      if (isDamaged) logger.error('cannot open the journal, a new one begins', { error: messageOf(error) });
      this.parts = await (isDamaged ? this.open(true) : Promise.reject(error)).catch((again: unknown) => {
        logger.error('there is no journal', { error: messageOf(again) });
        return undefined;
      });
    }
    this.backlog = undefined;
    if (this.parts) backlog.passTo(this.parts.recorder);
    this.parts?.retention.start();
    this.parts?.filler.start();
  }

  async stop(): Promise<void> {
    if (this.backlog) await this.opening;
    const { parts } = this;
    if (!parts) return;
    await parts.recorder.stop();
    this.parts = undefined;
    await Promise.all([parts.retention.stop(), parts.filler.stop()]);
    await parts.store.close();
  }

  /** Keeps the changes of an applied command. They are written later. */
  add(changes: AppliedChanges): void {
    (this.backlog ?? this.parts?.recorder)?.add(changes);
  }

  /** Everything up to `revision` was applied, maybe without changes. */
  reached(revision: number): void {
    (this.backlog ?? this.parts?.recorder)?.reached(revision);
  }

  /** The state was replaced by the one at `revision`. */
  skipTo(revision: number): void {
    (this.backlog ?? this.parts?.recorder)?.skipTo(revision);
  }

  /** Everything until now survives a power failure when this resolves. Never rejects. */
  async synced(): Promise<void> {
    if (this.backlog) await this.opening;
    await this.parts?.recorder.synced();
  }

  async read(query: JournalQuery, token = '', signal?: AbortSignal): Promise<JournalPage> {
    if (this.backlog) await this.opening;
    const { parts } = this;
    if (!parts)
      throw unavailable(`the journal of this server is ${this.options.isEnabled ? 'not open' : 'switched off'}`);
    const grant = this.grantOf(token);
    await parts.recorder.written();
    signal?.throwIfAborted();
    return parts.reader.read(query, grant, signal);
  }

  private grantOf(token: string): Grant {
    try {
      return this.collaborators.access.resolve(token);
    } catch (error) {
      if (error instanceof AccessError) throw permissionDenied(error.message);
      throw error;
    }
  }

  private async open(isDamaged: boolean): Promise<Parts> {
    const { clock, logger, open, others = () => [], serverToken: token = () => '' } = this.collaborators;
    const { isShared = () => false } = this.collaborators;
    const metrics = journalMetrics(this.collaborators.metrics);
    const store = new Store(await open(isDamaged));
    await store.open();
    const versions = new VersionLimit(store, this.options.versionsMax);
    const isCounted = (revision: number): boolean => versions.isCounted(revision);
    const count = versions.count.bind(versions);
    const { excludedPrefixes = [] } = this.options;
    const isExcluded = (key: string): boolean => excludedPrefixes.some((prefix) => localName(key).startsWith(prefix));
    const exclusions = excludedPrefixes.map((prefix) => ({
      prefix: qualify(DEFAULT_TENANT, prefix),
      throughRevision: Infinity,
    }));
    const purges = (): readonly Purge[] => [...exclusions, ...(this.collaborators.purges?.() ?? [])];
    return {
      store,
      recorder: new Recorder(store, { clock, logger, metrics, isExcluded, isCounted, count }),
      reader: new Reader(store, clock, purges, this.collaborators.tenantHistory ?? (() => ({ start: 0 }))),
      retention: new Retention(store, new Purger(store, purges, logger), this.options, {
        clock,
        logger,
        metrics,
        isShared,
      }),
      filler: new GapFiller(store, { clock, logger, others, token }),
    };
  }
}
