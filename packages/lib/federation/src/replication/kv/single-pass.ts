import { enforceKeyWrite } from '@tribune/acl';
import { tokenAbroad, type Asker } from '@tribune/pipeline/forwarding';
import { declareSize, eventLoopTurns } from '@tribune/platform';
import { HttpError } from '@tribune/platform/http-error';
import { Fence, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import { DEFAULT_TENANT, qualify } from '@tribune/tenancy';
import { Datacenters } from '../../datacenters/datacenters';
import { ServerWrites } from '../server-writes';
import { ChangedKeys } from './changed-keys';
import { copierCollaborators } from './copier-collaborators';
import { KeyCopier, type ReplicatedChange } from './key-copier';
import type { KeyStore } from '../../datacenters/remote-state';
import { topicsOf } from './key-replication';
import { ReadableKeys } from './readable-keys';
import type { ReplicationRule } from './rule';

/** At the same time: each has the keys of the other datacenter in memory. */
const PASSES_MAX = 4;
/** Keys that are compared and written at the same time. */
const BATCH = declareSize({ name: 'federation.copiedKeys', default: 64, min: 2 });
/** Changes that are listed. */
const LISTED_MAX = 10_000;

export interface PassResult {
  readonly count: number;
  /** The first of them, and of the conflicts that remain. */
  readonly changes: readonly ReplicatedChange[];
}

/** Applies a rule once, with the rights of who asks for it. */
export class SinglePass {
  private running = 0;

  constructor(
    private readonly options: { readonly datacenter: string },
    private readonly view: View,
    private readonly fence: Fence,
    private readonly writes: Writes,
    private readonly serverWrites: ServerWrites,
    private readonly datacenters: Datacenters,
  ) {}

  async run(rule: ReplicationRule, caller: Asker, signal: AbortSignal): Promise<PassResult> {
    const grant = await caller.grant();
    enforceKeyWrite(grant, { verb: 'delete-tree', key: qualify(DEFAULT_TENANT, rule.destination) });
    if (this.running >= PASSES_MAX)
      throw new HttpError(503, `${PASSES_MAX} requests are copying keys already`, { retryAfterS: 5 });
    this.running++;
    try {
      return await this.copy(rule, caller, signal);
    } finally {
      this.running--;
    }
  }

  private async copy(rule: ReplicationRule, caller: Asker, signal: AbortSignal): Promise<PassResult> {
    const { view, fence, writes, serverWrites, datacenters } = this;
    const token = tokenAbroad(caller);
    // Before the connection, which tries for longer.
    await new ReadableKeys(datacenters, rule.source, token).areAll(rule.prefix);
    await fence.pass();
    const remote = datacenters.stateOf(rule.source, token);
    const own: KeyStore = {
      datacenter: this.options.datacenter,
      view,
      write: (command) => writes.ask(command, caller),
    };
    const result = { count: 0, changes: [] as ReplicatedChange[] };
    await remote.follow(topicsOf(rule), signal, async (connected) => {
      const changed = new ChangedKeys(rule, remote.view, view);
      changed.close();
      const names = changed.drain();
      const parts = copierCollaborators(rule, remote, own, { datacenters, writes: serverWrites });
      for (const batch of BATCH.batches(names)) {
        if (connected.aborted) break;
        // A new one for each batch: it asks again what the token may read.
        const copier = new KeyCopier(rule, parts);
        const changes = await Promise.all(batch.map((name) => copier.copy(name)));
        const made = changes.filter((change) => change !== undefined);
        result.count += made.filter(({ action }) => action !== 'conflict').length;
        result.changes.push(...made.slice(0, LISTED_MAX - result.changes.length));
        await eventLoopTurns.next();
      }
      await parts.synced.save();
    });
    return result;
  }
}
