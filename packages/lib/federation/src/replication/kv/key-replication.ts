import { sleep } from '@tribune/platform';
import { CHANGE_TIMES, COPIED_KEYS } from '@tribune/model';
import type { Topic } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import type { Datacenters } from '../../datacenters/datacenters';
import type { KeyStore, RemoteState } from '../../datacenters/remote-state';
import { ReplicationTask, type ReplicationPorts } from '../replication-task';
import type { ServerWrites } from '../server-writes';
import { requireLineage } from '../source/source';
import type { ReplicationStatus } from '../status-record';
import { ChangedKeys } from './changed-keys';
import { copiedKeys, type CopiedKeysRecord } from './copied-keys-record';
import { copiedFrom, copierCollaborators } from './copier-collaborators';
import { KeyCopier } from './key-copier';
import { isLoop, originsOf } from './loops';
import { ruleName, type ReplicationRule } from './rule';
import { lastRestores } from './synced-keys';

export interface KeyStatus extends ReplicationStatus {
  /** The last change of the source that is here: its own index. */
  readonly index: number;
  readonly isDryRun: boolean;
}

export interface KeyReplicationCollaborators extends ReplicationPorts<KeyStatus> {
  readonly view: View;
  readonly writes: ServerWrites;
  readonly copied: CopiedKeysRecord;
  readonly datacenters: Pick<Datacenters, 'stateOf' | 'agentFor'>;
  /** `acl.tokens.replication` */
  readonly token: () => string;
}

/** Changes within this time are copied together. */
const GATHER_MS = 20;
const INTERVAL_MS = 1_000;
const CONFLICT =
  'both datacenters have changed a key at unknown times, so each keeps its value until one changes again';

export const topicsOf = ({ prefix }: ReplicationRule): readonly Topic[] => [
  { kind: 'kvPrefix', prefix: inDefaultTenant(prefix) },
  { kind: 'entries', of: CHANGE_TIMES.kind },
  { kind: 'entries', of: COPIED_KEYS.kind },
];

/** Keeps keys of this datacenter as those of another one, or both as the newer ones. */
export class KeyReplication extends ReplicationTask<KeyStatus> {
  constructor(
    private readonly own: string,
    private readonly rule: ReplicationRule,
    private readonly collaborators: KeyReplicationCollaborators,
  ) {
    super(ruleName(rule), collaborators);
  }

  protected async connect(signal: AbortSignal): Promise<void> {
    const { datacenters, token, origin } = this.collaborators;
    const secret = this.rule.token || token();
    const identity = await origin.verify(secret, signal);
    const remote = datacenters.stateOf(this.rule.source, secret);
    await remote.follow(topicsOf(this.rule), signal, (connected) => {
      requireLineage(remote, identity);
      return this.follow(remote, connected);
    });
  }

  private async follow(remote: RemoteState, signal: AbortSignal): Promise<void> {
    const { view, writes, clock } = this.collaborators;
    const restored = lastRestores(remote.view, view);
    const reason = copiedFrom(this.rule.source);
    const own: KeyStore = { datacenter: this.own, view, write: (command) => writes.ask(command, reason) };
    const parts = copierCollaborators(this.rule, remote, own, this.collaborators);
    await parts.readable.areAll(this.rule.prefix);
    const changed = new ChangedKeys(this.rule, remote.view, view);
    try {
      while (!signal.aborted && lastRestores(remote.view, view) === restored) {
        await this.requireNoLoop(remote);
        const index = remote.view.revision;
        await this.copy(changed.drain(), new KeyCopier(this.rule, parts), signal);
        await parts.synced.save();
        if (!signal.aborted && remote.view.disconnectedMs === 0)
          await this.succeeded({ index, isDryRun: this.rule.dryRun });
        await changed.next(clock, INTERVAL_MS, signal);
        await sleep(clock, GATHER_MS, signal);
      }
    } finally {
      changed.close();
    }
  }

  private async copy(names: readonly string[], copier: KeyCopier, signal: AbortSignal): Promise<void> {
    const { logger, metrics } = this.collaborators;
    await this.each(names, signal, async (name) => {
      const change = await copier.copy(name);
      if (change?.action === 'conflict') logger.warn(CONFLICT, { source: this.source, key: change.key });
      else if (change && this.rule.dryRun) logger.info('dry run: key not copied', { ...change });
      else if (change) metrics.wrote(this.source, 1);
    });
  }

  /** The others must know what this datacenter copies, even if it does not do it because of a loop. */
  private async requireNoLoop(remote: RemoteState): Promise<void> {
    const origins = originsOf(this.rule, copiedKeys(remote.view.tables));
    await this.collaborators.copied.put(this.rule, origins);
    if (isLoop(origins, this.own, this.rule))
      throw new Error(`loop: ${this.rule.source} copies the same keys from here; remove one of both rules`);
  }
}
