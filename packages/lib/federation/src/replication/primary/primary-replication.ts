import { ACL_KINDS } from '@tribune/acl';
import { sleep } from '@tribune/platform';
import { NAMESPACE, TENANCY, VIRTUAL_ADDRESS_POOL } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import type { ReadTables, View } from '@tribune/state-store';
import type { Datacenters } from '../../datacenters/datacenters';
import type { CopyTrust } from '../acl/copy-trust';
import { isBootstrapToken, ServerTokenRenewal } from '../acl/server-token-renewal';
import { ReplicationTask, type ReplicationPorts } from '../replication-task';
import type { ServerWrites } from '../server-writes';
import { requireLineage } from '../source/source';
import { ChangedEntries, type EntryName } from './changed-entries';
import type * as ConsulCopyModule from './consul-copy';
import { correctionOf, replicatedKinds, type ReplicationRules } from './correction';
import type { PrimarySource } from './primary-source';
import { indexesOf, type PrimaryStatus } from './status';
import { namespaceCorrection } from './tenant-correction';
import { copiedFrom } from '../kv/copier-collaborators';

export interface PrimaryReplicationOptions extends ReplicationRules {
  readonly primaryDatacenter: string;
  /** `acl.enabled` */
  readonly hasAccessControl: boolean;
}

export interface PrimaryReplicationCollaborators extends ReplicationPorts<PrimaryStatus> {
  readonly origin: PrimarySource;
  readonly view: View;
  readonly writes: ServerWrites;
  readonly trust: CopyTrust;
  readonly datacenters: Pick<Datacenters, 'stateOf' | 'agentFor' | 'isOfConsul'>;
  /** `acl.tokens.replication` */
  readonly token: () => string;
}

/** The rows of the primary, whichever program runs it. */
interface PrimaryCopy {
  readonly view: Pick<View, 'tables' | 'follow'>;
  readonly token: string;
  isCurrent(): boolean;
  /** Resolves once the primary's leader has responded, and its earlier changes are in the view. */
  catchUp(signal: AbortSignal): Promise<unknown>;
  /** Throws if the token sees only a part of the rows. */
  verify(): void;
}

type Work = (primary: PrimaryCopy, connected: AbortSignal) => Promise<void>;

/** These entries decide what a local token may do. */
const RULE_KINDS: ReadonlySet<string> = new Set([TENANCY.kind, NAMESPACE, ACL_KINDS.policy, ACL_KINDS.role]);
/** Changes within this time are written together. */
const GATHER_MS = 50;
const STEPS: ReadonlyMap<string, number> = new Map([
  [TENANCY.kind, 0],
  [NAMESPACE, 1],
]);
/** How often the token is checked while nothing changes. */
const INTERVAL_MS = 1_000;

/**
 * Keeps the access control objects and configuration entries of a secondary datacenter as those of the primary. At the start, and
 * after each interruption, everything is compared; then only what has changed in one of the two.
 */
export class PrimaryReplication extends ReplicationTask<PrimaryStatus> {
  readonly serverToken: ServerTokenRenewal;
  private readonly kinds: ReadonlySet<string>;

  constructor(
    private readonly options: PrimaryReplicationOptions,
    private readonly collaborators: PrimaryReplicationCollaborators,
  ) {
    super(options.primaryDatacenter, collaborators);
    this.serverToken = new ServerTokenRenewal(collaborators.origin.remote, collaborators);
    this.kinds = new Set(replicatedKinds(options.hasAccessControl));
  }

  protected connect(signal: AbortSignal): Promise<void> {
    return this.withPrimary(this.kinds, signal, async (primary, connected) => {
      primary.verify();
      await this.collaborators.origin.requireNoLoss(primary.view.tables, this.kinds);
      await this.follow(primary, connected);
    });
  }

  /** Copies the roles, policies and namespaces once. Any server may do so, also while another one replicates. */
  async copyRules(signal: AbortSignal): Promise<void> {
    const { view, origin, token } = this.collaborators;
    const { revision } = view;
    await origin.remote.requireAclAccess(token());
    // What was written here meanwhile may be newer than the rows that arrive.
    const isOlderCopy = ({ kind, name }: EntryName): boolean => {
      const row = view.tables.entries.get(kind, name);
      return !row || (row.modifyIndex <= revision && !origin.isOwn(row));
    };
    await this.withPrimary(RULE_KINDS, signal, async (primary, connected) => {
      primary.verify();
      const all = new ChangedEntries(RULE_KINDS, [primary.view, view]);
      all.close();
      await this.inOrder(all.drain(), connected, async (entry) => {
        if (isOlderCopy(entry)) await this.correct(entry, primary, []);
      });
    });
    signal.throwIfAborted();
  }

  private async withPrimary(kinds: ReadonlySet<string>, signal: AbortSignal, work: Work): Promise<void> {
    const { datacenters, token, origin } = this.collaborators;
    await origin.noteOwnObjects();
    const secret = token();
    if (this.options.hasAccessControl && secret === '') throw new Error('it needs a token: acl.tokens.replication');
    const identity = await origin.verify(secret, signal);
    if (identity.cluster === undefined) return this.withConsul(secret, kinds, signal, work);
    const remote = datacenters.stateOf(this.source, secret);
    const isCurrent = (): boolean => remote.view.disconnectedMs === 0;
    const verify = (): void => {
      requireLineage(remote, identity);
      requireAllRows(remote.view.tables);
    };
    const primary = { view: remote.view, token: secret, isCurrent, verify, catchUp: remote.catchUp.bind(remote) };
    const topics = [...kinds, VIRTUAL_ADDRESS_POOL.kind].map((of): Topic => ({ kind: 'entries', of }));
    await remote.follow(topics, signal, (connected) => work(primary, connected));
  }

  private async withConsul(secret: string, kinds: ReadonlySet<string>, signal: AbortSignal, work: Work): Promise<void> {
    const { datacenters, clock, origin } = this.collaborators;
    const agent = datacenters.agentFor(this.source);
    if (!agent) throw new Error(`no server of ${this.source} is known`);
    // Only a migration has such a primary.
    const { ConsulCopy } = require('./consul-copy') as typeof ConsulCopyModule;
    const copy = new ConsulCopy(agent, secret, kinds, clock);
    // Its blocking queries share the connection of this request.
    const catchUp = (): Promise<unknown> => origin.verifyAcls();
    // The copy ends by itself when it is incomplete or outdated.
    const primary = { view: copy.view, token: secret, isCurrent: () => true, verify: () => undefined, catchUp };
    await copy.follow(signal, (connected) => work(primary, connected));
  }

  /** Ends when there is another token, and after a restore here. */
  private async follow(remote: PrimaryCopy, signal: AbortSignal): Promise<void> {
    const { view, clock, token, trust } = this.collaborators;
    const changed = new ChangedEntries(this.kinds, [remote.view, view]);
    const { floor } = view.tables.indexes;
    let waiting: readonly EntryName[] = [];
    try {
      while (!signal.aborted && token() === remote.token && view.tables.indexes.floor === floor) {
        remote.verify();
        const provenMs = await this.prove(remote, signal);
        const later: EntryName[] = [];
        const entries = [...waiting, ...changed.drain()];
        await this.inOrder(entries, signal, (entry) => this.correct(entry, remote, later));
        waiting = later;
        const { tables } = remote.view;
        const isReset = entries.some(({ kind, name }) => isBootstrapToken(tables.entries.get(kind, name)));
        if ((isReset || provenMs !== undefined) && !signal.aborted) await this.serverToken.follow(tables);
        if (provenMs !== undefined && !signal.aborted) await trust.confirm(provenMs);
        if (!signal.aborted && remote.isCurrent()) await this.succeeded(indexesOf(remote.view.tables));
        await changed.next(clock, Math.min(INTERVAL_MS, trust.periodMs), signal);
        await sleep(clock, GATHER_MS, signal);
      }
    } finally {
      changed.close();
    }
  }

  /** An open connection does not prove that the rows are current. Returns the wall time of a proof, if one is due and succeeds. */
  private async prove(remote: PrimaryCopy, signal: AbortSignal): Promise<number | undefined> {
    const { trust, clock } = this.collaborators;
    if (!this.options.hasAccessControl || (trust.ageMs < trust.periodMs && !trust.distrustsAny)) return undefined;
    const startedMs = clock.wallMs();
    return remote.catchUp(signal).then(
      () => startedMs,
      () => undefined,
    );
  }

  /** The switch comes before the namespaces, and these before their entries. A failure of one step does not prevent the others. */
  private async inOrder(
    entries: readonly EntryName[],
    signal: AbortSignal,
    handle: (entry: EntryName) => Promise<void>,
  ): Promise<void> {
    const errors: unknown[] = [];
    for (const step of [0, 1, 2]) {
      const ofStep = entries.filter(({ kind }) => (STEPS.get(kind) ?? 2) === step);
      await this.each(ofStep, signal, handle).catch((error: unknown) => errors.push(error));
    }
    if (errors.length > 0) throw errors[0];
  }

  /** If the entry has changed here meanwhile, it is compared again. One that must wait for its namespace is added to `later`. */
  private async correct(entry: EntryName, remote: PrimaryCopy, later: EntryName[]): Promise<void> {
    const { view, writes, logger, metrics, clock } = this.collaborators;
    const correction =
      entry.kind === NAMESPACE
        ? namespaceCorrection(entry.name, remote.view.tables, view.tables, clock.wallMs())
        : correctionOf(entry, remote.view.tables, view.tables, this.options);
    if (correction.kind === 'later') later.push(entry);
    if (correction.kind === 'skip')
      logger.warn('an entry of the primary datacenter is not copied', { kind: entry.kind, reason: correction.reason });
    if (correction.kind !== 'write') return;
    await writes.ask(correction.command, copiedFrom(this.source));
    metrics.wrote(this.source, 1);
  }
}

/**
 * A token that may not read everything sees fewer entries, and the others would be deleted here. Every datacenter has a pool of
 * virtual addresses, which only such a token sees that may write to access control.
 */
function requireAllRows({ entries }: ReadTables): void {
  if (!entries.get(VIRTUAL_ADDRESS_POOL.kind, VIRTUAL_ADDRESS_POOL.name))
    throw new Error('the replication token may not read everything in the primary datacenter: it needs acl = "write"');
}
