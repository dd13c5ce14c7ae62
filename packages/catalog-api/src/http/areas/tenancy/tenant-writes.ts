import { Inject, Injectable } from '@nestjs/common';
import { enforceEntry, namespaceManagementEntry } from '@tribune/acl';
import { ServerWrites } from '@tribune/federation';
import { formatTime } from '@tribune/http-api';
import { NAMESPACE, namespaceEntryName, PARTITION, type Namespace, type Partition } from '@tribune/model';
import type { Caller } from '@tribune/pipeline';
import { sleep, type Clock, type Random } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import { EntryWrites, Fence } from '@tribune/replica';
import { namespaceOf, partitionOf, type ReadTables, type View } from '@tribune/state-store';
import { DEFAULT_NAME, unscoped, type StoredName, type Tenant } from '@tribune/tenancy';
import { RequestTokens } from '../../request-tokens';
import { CLOCK, RANDOM, VIEW } from '../../../wiring/tokens';
import { TENANT_TOPICS } from './tenant-reads';

/** A deletion is answered when it has ended, so that the name can be used again, or after this time. */
const DELETION_WAIT_MS = 3_000;
const DELETION_POLL_MS = 10;

type FindTenant = (tables: ReadTables) => Namespace | Partition | undefined;
/** Throws if the write must not be made. */
type Check = (tables: ReadTables) => void;

/** Writes the entries of namespaces and partitions. The leader's admission checks them against the other tenants. */
@Injectable()
export class TenantWrites {
  constructor(
    private readonly entries: EntryWrites,
    private readonly servers: ServerWrites,
    private readonly fence: Fence,
    private readonly tokens: RequestTokens,
    @Inject(VIEW) private readonly view: View,
    @Inject(CLOCK) private readonly clock: Clock,
    @Inject(RANDOM) private readonly random: Random,
  ) {}

  async read<T>(query: (tables: ReadTables) => T): Promise<T> {
    return (await this.fence.read(TENANT_TOPICS, false, query)).value;
  }

  async storeNamespace(caller: Caller, tenant: Tenant, plan: (tables: ReadTables) => Namespace): Promise<void> {
    let isNew = false;
    await this.store(caller, NAMESPACE, namespaceEntryName(tenant), (tables) => {
      isNew = !namespaceOf(tables, tenant);
      return plan(tables);
    });
    if (isNew) await this.addManagementPolicy(tenant);
  }

  async storePartition(caller: Caller, partition: string, value: Partition): Promise<void> {
    let isNew = false;
    await this.store(caller, PARTITION, unscoped(partition), (tables) => {
      const stored = partitionOf(tables, partition);
      isNew = !stored;
      return { ID: stored ? stored.ID : this.random.uuid(), ...value };
    });
    if (isNew) await this.addManagementPolicy({ partition, namespace: DEFAULT_NAME });
  }

  deleteNamespace(caller: Caller, tenant: Tenant, check: Check): Promise<void> {
    if (tenant.namespace === DEFAULT_NAME) throw badRequest('The namespace "default" cannot be deleted');
    return this.delete(caller, NAMESPACE, namespaceEntryName(tenant), (tables) => namespaceOf(tables, tenant), check);
  }

  deletePartition(caller: Caller, name: string): Promise<void> {
    if (name === DEFAULT_NAME) throw badRequest('The partition "default" cannot be deleted');
    return this.delete(caller, PARTITION, unscoped(name), (tables) => partitionOf(tables, name));
  }

  /** Waits while the tenant is being deleted, at most for `limitMs`. */
  async awaitDeletion(find: FindTenant, limitMs: number): Promise<void> {
    const untilMs = this.clock.monotonicMs() + limitMs;
    while (find(this.view.tables)?.DeletedAt && this.clock.monotonicMs() < untilMs)
      await sleep(this.clock, DELETION_POLL_MS);
  }

  /** Marks the tenant. The leader then removes its contents, and at last its entry. */
  private async delete(caller: Caller, kind: string, name: StoredName, find: FindTenant, check?: Check): Promise<void> {
    await this.store(caller, kind, name, (tables) => {
      check?.(tables);
      const stored = find(tables);
      return stored && !stored.DeletedAt ? { ...stored, DeletedAt: formatTime(this.clock.wallMs()) } : undefined;
    });
    await this.fence.pass();
    await this.awaitDeletion(find, DELETION_WAIT_MS);
  }

  /** The token is checked before `plan` runs, because its errors tell which policies and roles exist. */
  private store(
    caller: Caller,
    kind: string,
    name: StoredName,
    plan: (tables: ReadTables) => object | undefined,
  ): Promise<void> {
    return this.entries.write(
      kind,
      (tables, grant) => {
        const row = tables.entries.get(kind, name);
        enforceEntry(grant, { kind, name, value: row?.value ?? '{}' }, tables);
        const value = plan(tables);
        return value && { name, value: JSON.stringify(value), cas: row?.modifyIndex ?? 0 };
      },
      caller,
      [],
    );
  }

  /** The servers write it, because whoever may create a tenant need not be allowed to write policies. */
  private async addManagementPolicy(tenant: Tenant): Promise<void> {
    if (!this.tokens.access.isEnabled) return;
    const entry = namespaceManagementEntry(tenant, this.random.uuid());
    await this.servers.ask({ type: 'entry-set', ...entry, cas: 0 }, 'its namespace was created');
  }
}
