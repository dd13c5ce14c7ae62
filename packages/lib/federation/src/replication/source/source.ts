import { CERTIFICATE_ROOT, REPLICATION_STATUS } from '@tribune/model';
import type { Delta, EntryRow, View } from '@tribune/state-store';
import { unscoped, type StoredName } from '@tribune/tenancy';
import type { RemoteState } from '../../datacenters/remote-state';
import { FROM_PRIMARY } from '../primary/status';
import type { ServerWrites } from '../server-writes';
import { statusNamed } from '../status-record';
import { continues, type Identity } from './identity';
import { RemoteSource, trustDomainOf } from './remote-source';

interface SourceRecord {
  /** The cluster from which the copies here have come. */
  readonly known: Identity;
  /** Another cluster responds in its place, so replication is paused. */
  readonly stranger?: Identity;
}

export interface SourcePorts {
  readonly view: View;
  readonly writes: ServerWrites;
  readonly datacenters: ConstructorParameters<typeof RemoteSource>[1];
}

/** Several tasks and servers can meet a cluster at the same time. */
const ATTEMPTS_MAX = 3;

/** Its message says why, and how to go on. */
export class ReplicationPaused extends Error {}

/** A datacenter from which this one copies. It remembers which cluster that is, because an empty one would delete all copies. */
export class Source {
  readonly remote: RemoteSource;
  private readonly name: StoredName;

  constructor(
    readonly datacenter: string,
    protected readonly ports: SourcePorts,
  ) {
    this.remote = new RemoteSource(datacenter, ports.datacenters);
    this.name = unscoped(`source/${datacenter}`);
  }

  get isPaused(): boolean {
    return this.pause !== undefined;
  }

  /** Why replication is paused, and how to go on. */
  get pause(): string | undefined {
    return this.record?.stranger && this.otherCluster;
  }

  /** Returns the identity of the cluster that responds now. Rejects with `ReplicationPaused` if that is another one. */
  async verify(token = '', signal: AbortSignal = new AbortController().signal): Promise<Identity> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const [row, known] = [this.row, this.record?.known ?? this.inheritedIdentity];
      const now = await this.remote.identity(token, signal);
      const isSame = continues(known, now);
      if (!(await this.replace(row, isSame ? { known: now } : { known, stranger: now }))) continue;
      if (isSame) return now;
      throw new ReplicationPaused(this.otherCluster);
    }
    throw new Error(`the identity of ${this.datacenter} keeps changing`);
  }

  /** The same for a primary with ACLs. It usually takes one short request. */
  async verifyAcls(): Promise<void> {
    const since = await this.remote.aclsSince();
    const { known, stranger } = this.record ?? {};
    if (since === undefined || since !== (stranger ?? known)?.aclsSince) await this.verify();
    else if (stranger) throw new ReplicationPaused(this.otherCluster);
  }

  /** Accepts the cluster that has paused replication. Returns false if none has. */
  async resume(): Promise<boolean> {
    for (;;) {
      const stranger = this.record?.stranger;
      if (!stranger) return false;
      if (await this.replace(this.row, { known: stranger })) return true;
    }
  }

  /** Calls `wake` when replication pauses or resumes, until the returned function is called. */
  follow(wake: () => void): () => void {
    const isOwn = ({ table, row }: Delta): boolean =>
      table === 'entries' && row.kind === REPLICATION_STATUS && this.isAboutPause(row.name);
    return this.ports.view.follow((_revision, deltas) => void (deltas.some(isOwn) && wake()), ['entries']);
  }

  protected isAboutPause(name: string): boolean {
    return name === this.name;
  }

  private get otherCluster(): string {
    const { datacenter } = this;
    return `${datacenter} has become another cluster: restore its backup, or replace the copies here with "tribune operator replication resume ${datacenter}"`;
  }

  protected get row(): EntryRow | undefined {
    return this.ports.view.tables.entries.get(REPLICATION_STATUS, this.name);
  }

  private get record(): SourceRecord | undefined {
    const { row } = this;
    return row && (JSON.parse(row.value) as SourceRecord);
  }

  protected get hasReplicated(): boolean {
    const status = statusNamed(this.ports.view.tables, FROM_PRIMARY);
    return status?.source === this.datacenter && status.lastSuccess !== undefined;
  }

  /** Data from 0.4.0 or earlier has no record, but its copied root still names the primary. */
  private get inheritedIdentity(): Identity {
    const roots = this.ports.view.tables.entries.ofKind(CERTIFICATE_ROOT);
    return this.hasReplicated ? { trustDomain: trustDomainOf(roots) } : {};
  }

  private async replace(row: EntryRow | undefined, record: SourceRecord): Promise<boolean> {
    const [value, cas] = [JSON.stringify(record), row?.modifyIndex ?? 0];
    if (value !== this.row?.value)
      await this.ports.writes.ask({ type: 'entry-set', kind: REPLICATION_STATUS, name: this.name, value, cas });
    return value === this.row?.value;
  }
}

/** Throws unless these rows come from the cluster that was verified. */
export function requireLineage({ lineage }: RemoteState, verified: Identity): void {
  if (lineage.id !== verified.cluster || lineage.isRestored !== verified.isRestored)
    throw new Error('the other datacenter has just been restored or replaced');
}
