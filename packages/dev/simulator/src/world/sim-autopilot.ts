import { silentLogger } from '@tribune/platform';
import {
  autopilotDefaults,
  fakeMembership,
  FakePool,
  LanMembers,
  MaintainPeers,
  serverMember,
  ServerHealthRecord,
  ServerVotes,
} from '@tribune/raft-core/testing';
import { encodeCommand } from '@tribune/state-store';
import { inDefaultTenant } from '@tribune/tenancy';
import type { SimServer } from './sim-server';
import type { VirtualClock } from './virtual-clock';

/** Node metadata of a server. */
export interface ServerLabels {
  readonly zone: string;
  readonly version: string;
}

const SETTINGS = {
  ...autopilotDefaults,
  serverStabilizationMs: 500,
  redundancyZoneTag: 'zone',
  upgradeVersionTag: 'version',
};

/** The production duty that decides who votes, on every leader, with a gossip pool that the simulation changes. */
export class SimAutopilot {
  private readonly pool = new FakePool();
  private readonly members: LanMembers;

  constructor(clock: VirtualClock) {
    const membership = fakeMembership(this.pool, '');
    this.members = new LanMembers('dc1', { membership, clock, logger: silentLogger });
  }

  async start(): Promise<void> {
    await this.members.start();
  }

  /** Gossip knows it. */
  joined({ id }: SimServer): void {
    const member = serverMember({ name: id, id, rpcPort: 8300 });
    this.pool.set({ ...member, tags: { ...member.tags, rpc_addr: id } });
  }

  failed({ id }: SimServer): void {
    this.pool.setStatus(id, 'failed');
  }

  /** After each start of the server: the duty ends with its process. */
  runOn({ node, machine, clock }: SimServer): void {
    const duty = { view: machine!.view, clock: clock!, logger: silentLogger };
    const health = new ServerHealthRecord(duty.clock, () => SETTINGS);
    const votes = new ServerVotes(health, () => SETTINGS, duty.view);
    const peers = new MaintainPeers(node!, this.members, duty, health, votes);
    node!.on(({ kind }) => {
      if (kind === 'leadershipEstablished') peers.begin();
      if (kind === 'leadershipLost' || kind === 'failed') peers.end();
    });
  }
}

/** What the agent of a server writes into the catalog. */
export const labelled = ({ id }: SimServer, { zone, version }: ServerLabels): Uint8Array =>
  encodeCommand({
    type: 'register',
    node: {
      id,
      node: inDefaultTenant(id),
      address: id,
      datacenter: 'dc1',
      taggedAddresses: null,
      meta: { zone, version },
    },
    skipNodeUpdate: false,
    checks: [],
  });
