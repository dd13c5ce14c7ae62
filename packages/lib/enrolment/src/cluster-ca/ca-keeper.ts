import { serverSecret } from '@tribune/acl';
import { nextVersion } from '@tribune/authority/cluster';
import type { AgentConfig } from '@tribune/config';
import { CLUSTER_CA, CLUSTER_CA_LEVEL, clusterCaIn, LEVEL_SETTING, type ClusterCa } from '@tribune/model';
import { every, messageOf, type Clock, type Logger, type Startable, type Timer } from '@tribune/platform';
import { ownChange, type StateApi } from '@tribune/protocol';
import { encodeCommand, settingWatch, type View } from '@tribune/state-store';
import type { HeldCa } from './held-ca';

export interface CaKeeperCollaborators {
  readonly held: Pick<HeldCa, 'latest' | 'adopt'>;
  readonly view: View;
  readonly state: Pick<StateApi, 'propose' | 'status'>;
  readonly primaryGossipKey: () => string | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** Nothing announces a new gossip key. */
const CHECK_MS = 5_000;
const WATCHED = [`entries/${CLUSTER_CA.kind}`, settingWatch(LEVEL_SETTING)];

/** Keeps a server's copy of the cluster's CA and the replicated entry alike. Only the leader writes the entry. */
export class CaKeeper implements Startable {
  private timer: Timer | undefined;
  private unpark = (): void => undefined;
  private isStoring = false;

  constructor(
    private readonly config: AgentConfig,
    private readonly collaborators: CaKeeperCollaborators,
  ) {}

  async start(): Promise<void> {
    this.timer = every(this.collaborators.clock, CHECK_MS, () => this.check());
    this.watch();
  }

  async stop(): Promise<void> {
    this.timer?.cancel();
    this.unpark();
  }

  private watch(): void {
    this.unpark();
    this.unpark = this.collaborators.view.park(WATCHED, () => this.watch());
    this.check();
  }

  private check(): void {
    const { held, view, logger } = this.collaborators;
    held.adopt(clusterCaIn(view.tables));
    if (this.isStoring) return;
    this.isStoring = true;
    void this.store()
      .catch((error: unknown) => logger.warn("the cluster's CA was not stored", { reason: messageOf(error) }))
      .finally(() => (this.isStoring = false));
  }

  /** A write that fails is repeated by the next check. */
  private async store(): Promise<void> {
    const { view, state } = this.collaborators;
    if (!(await state.status()).isLeader) return;
    const { tables } = view;
    if (Number(tables.settings.get(LEVEL_SETTING)?.value ?? 0) < CLUSTER_CA_LEVEL) return;
    const row = tables.entries.get(CLUSTER_CA.kind, CLUSTER_CA.name);
    const value = JSON.stringify(this.wanted());
    if (value === row?.value) return;
    const command = encodeCommand({ type: 'entry-set', ...CLUSTER_CA, value, cas: row?.modifyIndex ?? 0 });
    await state.propose(command, serverSecret(tables) ?? '', ownChange(this.config.nodeName));
  }

  /** A secondary datacenter gets its changes from the primary. */
  private wanted(): ClusterCa {
    const { held, view, clock, primaryGossipKey } = this.collaborators;
    held.adopt(clusterCaIn(view.tables));
    const { latest } = held;
    if (this.config.primaryDatacenter !== this.config.datacenter) return latest;
    const gossipKey = primaryGossipKey() ?? latest.gossipKey;
    return gossipKey === latest.gossipKey ? latest : { ...latest, gossipKey, version: nextVersion(latest, clock) };
  }
}
