import { entryOf, inconsistency } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import {
  ACL_KINDS,
  CONFIG_ENTRY_KINDS,
  isRecordKey,
  SERF_HEALTH_CHECK_ID,
  type HealthCheck,
  type KvEntry,
  type ServiceInstance,
} from '@tribune/model';
import { declareSize } from '@tribune/platform';
import { serverError } from '@tribune/platform/http-error';
import type { AppliedOutcome } from '@tribune/replica';
import { bytesOfKey, isConfirmed, type Change, type Command, type EntryRow, type View } from '@tribune/state-store';
import { localName } from '@tribune/tenancy';

/** Says why rows of a kind stay deleted. Their number is added to each text. */
const LOSSES = {
  token: 'ACL tokens: the history does not keep their secrets, so create new ones',
  method: 'auth methods with their binding rules: the history does not keep their secrets',
  certificate: 'inline certificates: the history does not keep their private keys',
  misfit: 'configuration entries that no longer fit those of other namespaces',
  session: 'sessions with their locks: their clients create new ones',
  sessionKey: 'keys that existed only as long as their session',
  ofAgent:
    'service instances of agents and leases: register them again with new tokens, unless theirs belong to another namespace',
  withoutNode: 'service instances whose node no longer exists',
} as const;

/** These types of auth methods have no secret in their configuration. */
const PUBLIC_METHODS: readonly unknown[] = ['jwt', 'aws-iam'];
const ACL_OBJECTS: readonly string[] = Object.values(ACL_KINDS);

const KEYS_PER_WRITE = declareSize({ name: 'catalog-api.restoredKeysPerWrite', default: 256, min: 2 });
const BYTES_PER_WRITE = declareSize({ name: 'catalog-api.restoredBytesPerWrite', default: 512 << 10, min: 256 });

/** Writes the rows of a deleted namespace again. Rows that exist are left alone, so it can be repeated after a failure. */
export class Restoration {
  readonly restored = { Keys: 0, ConfigEntries: 0, ACLObjects: 0, Instances: 0 };
  private readonly losses = new Map<keyof typeof LOSSES, number>();
  private readonly lostMethods = new Set<string>();
  private keys: KvEntry[] = [];
  private keyBytes = 0;
  /** The checks of an instance were deleted just before it. */
  private checks: HealthCheck[] = [];
  /** These configuration entries do not fit yet, perhaps because they need one that comes later. */
  private misfits: EntryRow[] = [];

  constructor(
    private readonly view: View,
    /** Resolves when the result is in the view. */
    private readonly write: (command: Command) => Promise<AppliedOutcome>,
  ) {}

  get notRestored(): readonly string[] {
    return [...this.losses].map(([kind, count]) => `${LOSSES[kind]} (${count})`);
  }

  async restore(changes: AsyncIterable<Change>): Promise<void> {
    for await (const change of changes) {
      if (change.table === 'kv') await this.addKey(change.row);
      else if (change.table === 'checks') this.checks.push(change.row);
      else if (change.table === 'services') await this.restoreInstance(change.row);
      else if (change.table === 'entries') await this.restoreEntry(change.row);
      else if (change.table === 'sessions') this.lose('session');
    }
    await this.writeKeys();
    await this.retryMisfits();
  }

  private async retryMisfits(): Promise<void> {
    for (let before = Infinity; this.misfits.length < before;) {
      before = this.misfits.length;
      for (const row of this.misfits.splice(0)) await this.restoreEntry(row);
    }
    for (const _ of this.misfits.splice(0)) this.lose('misfit');
  }

  /** Other namespaces may have changed their entries since the deletion. */
  private fits(row: EntryRow): boolean {
    const { tables } = this.view;
    const change = { kind: row.kind, name: row.name, entry: entryOf(row) };
    return inconsistency(change, undefined, new StoredEntries(tables, change)) === undefined;
  }

  /** A session releases its keys before they are deleted, unless they are meant to end with it. */
  private async addKey(row: KvEntry): Promise<void> {
    if (row.session !== '') return this.lose('sessionKey');
    if (isRecordKey(row.key) && isConfirmed(this.view.tables, row)) return this.restoreRecord(row);
    const bytes = bytesOfKey(row);
    if (KEYS_PER_WRITE.isReachedBy(this.keys.length) || BYTES_PER_WRITE.isExceededBy(this.keyBytes + bytes))
      await this.writeKeys();
    this.keys.push(row);
    this.keyBytes += bytes;
  }

  /** A record keeps its authority only if a batch writes it. */
  private async restoreRecord({ key, value, flags }: KvEntry): Promise<void> {
    const outcome = await this.write({
      type: 'batch',
      unchanged: { kinds: [], since: 0 },
      operations: [{ kind: 'kv', operation: { verb: 'cas', key, value, flags, index: 0 } }],
      entries: [],
    });
    if (outcome.kind === 'done' && outcome.ok) this.restored.Keys++;
  }

  private async writeKeys(): Promise<void> {
    let missing = this.keys.filter(({ key }) => !this.view.tables.kv.get(key));
    this.keys = [];
    this.keyBytes = 0;
    while (missing.length > 0) {
      const operations = missing.map(
        ({ key, value, flags }) => ({ kind: 'kv', operation: { verb: 'cas', key, value, flags, index: 0 } }) as const,
      );
      const outcome = await this.write({ type: 'txn', operations });
      if (outcome.kind !== 'txn') throw serverError('unexpected result of a transaction');
      // A client has created these keys meanwhile, and the transaction was rolled back.
      const taken = new Set(outcome.errors.map(({ opIndex }) => opIndex));
      if (taken.size === 0) return void (this.restored.Keys += missing.length);
      missing = missing.filter((_, at) => !taken.has(at));
    }
  }

  private async restoreInstance(row: ServiceInstance): Promise<void> {
    const { nodes, services, checks: stored } = this.view.tables;
    const checks = this.checks.splice(0).filter((check) => check.serviceId.toLowerCase() === row.id.toLowerCase());
    if (row.lease || stored.get(row.node, SERF_HEALTH_CHECK_ID)) return this.lose('ofAgent');
    const node = nodes.get(row.node);
    if (!node) return this.lose('withoutNode');
    if (services.get(row.node, row.id)) return;
    const service = { ...row, weights: row.ownWeights ?? row.weights, ownWeights: undefined, isProtected: undefined };
    await this.write({ type: 'register', node, skipNodeUpdate: true, service, checks });
    this.restored.Instances++;
  }

  private async restoreEntry(row: EntryRow): Promise<void> {
    const { kind, name, value } = row;
    const { Type, AuthMethod = '' } = JSON.parse(value) as { readonly Type?: unknown; readonly AuthMethod?: string };
    if (kind === ACL_KINDS.token) return this.lose('token');
    if (kind === 'inline-certificate') return this.lose('certificate');
    if (kind === ACL_KINDS.authMethod && !PUBLIC_METHODS.includes(Type)) {
      this.lostMethods.add(localName(name).toLowerCase());
      return this.lose('method');
    }
    if (kind === ACL_KINDS.bindingRule && this.lostMethods.has(AuthMethod.toLowerCase())) return;
    const count = ACL_OBJECTS.includes(kind) ? 'ACLObjects' : 'ConfigEntries';
    if (count === 'ConfigEntries') {
      if (!CONFIG_ENTRY_KINDS.includes(kind) || this.view.tables.entries.named(kind, name)) return;
      if (!this.fits(row)) return void this.misfits.push(row);
    }
    const outcome = await this.write({ type: 'entry-set', kind, name, value, cas: 0 });
    if (outcome.kind === 'done' && outcome.ok) this.restored[count]++;
  }

  private lose(kind: keyof typeof LOSSES): void {
    this.losses.set(kind, (this.losses.get(kind) ?? 0) + 1);
  }
}
