import type { AccessControl } from '@tribune/acl';
import { sleep, type Clock, type Logger, type Metrics, type Random, type Startable } from '@tribune/platform';
import type { PeerCalls, StateApi } from '@tribune/protocol';
import { Fence, LeaderHold, Writes } from '@tribune/replica';
import type { View } from '@tribune/state-store';
import type { Datacenters } from './datacenters/datacenters';
import { gatewaysToPeers, PeeringContact, type ContactOptions } from './peering/peering-contact';
import { PeerAcceptor } from './peering/stream/acceptor';
import { PeerDialer } from './peering/stream/dialer';
import { PeerStreams } from './peering/stream/peer-streams';
import { PeeringRows } from './peering/stream/peering-rows';
import { serverAddresses } from './peering/stream/server-addresses';
import { CopyComparison } from './replication/acl/copy-comparison';
import { CopyReview } from './replication/acl/copy-review';
import { CopyTrust } from './replication/acl/copy-trust';
import { TokenCopier } from './replication/acl/token-copier';
import { replicationMetrics } from './replication/metrics';
import type { PrimaryReplication } from './replication/primary/primary-replication';
import { PrimarySource } from './replication/primary/primary-source';
import {
  primaryReplication,
  replicationTasks,
  type ReplicationOptions,
  type TaskPorts,
} from './replication/replication-tasks';
import { ServerWrites } from './replication/server-writes';
import { SingleTasks } from './replication/single-tasks';

export interface DutyOptions extends ReplicationOptions, ContactOptions {
  readonly nodeId: string;
  readonly nodeName: string;
  readonly leaderHoldMs: number;
  /** `acl.down_policy` */
  readonly downPolicy: string;
  /** How long a secondary trusts its copies of ACL objects without a confirmation. @default 30000 */
  readonly aclCopyTtlMs?: number;
}

export interface DutyPorts {
  readonly state: StateApi;
  readonly view: View;
  readonly datacenters: Datacenters;
  /** @default no access control */
  readonly access?: AccessControl | undefined;
  /** Returns `acl.tokens.replication`. */
  readonly replicationToken?: () => string;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Without a leader, what the duties have asked takes seconds, so a stop waits only this long for them. */
const STOP_MS = 500;

/** What a server does for other datacenters and peers without a client's request: it replicates, and holds the streams of peerings. */
export class Duties {
  readonly peerStreams: PeerStreams;
  /** Serves the peers that connect to this server. */
  readonly peerCalls: PeerCalls;
  private readonly taskPorts: TaskPorts;

  constructor(
    private readonly options: DutyOptions,
    private readonly ports: DutyPorts,
  ) {
    const { state, view, datacenters, clock, random, logger, replicationToken: token = () => '' } = ports;
    const hold = new LeaderHold(clock, random, options);
    const fence = new Fence(state, view, hold);
    const writes = new ServerWrites(new Writes(state, hold), view, options);
    const contact = new PeeringContact(state, fence, options);
    this.peerStreams = new PeerStreams({ ...options, process: random.uuid() }, new PeeringRows(view, writes, fence), {
      ...{ clock, logger: logger.child('peering') },
      ownServers: async () => serverAddresses((await contact.own()).addresses),
    });
    this.peerCalls = new PeerAcceptor(this.peerStreams, random);
    this.taskPorts = {
      ...{ view, writes, datacenters, fence, token, clock, random },
      trust: new CopyTrust(options, view, writes, clock),
      logger: logger.child('replication'),
      metrics: replicationMetrics(ports.metrics),
    };
  }

  /** Returns the work that one program of each server does. After a call of `failed`, it must be stopped and created again. */
  create(failed: (reason: Error) => void): Startable {
    const { options, ports, taskPorts } = this;
    const fromPrimary = primaryReplication(options, ports.access?.isEnabled === true, taskPorts);
    const tasks = [...replicationTasks(options, fromPrimary, taskPorts), this.dialer()];
    const single = new SingleTasks(tasks, options.nodeId, { ...ports, logger: taskPorts.logger, failed });
    const parts = [single, ...this.reviews(fromPrimary)];
    return {
      start: async () => void (await Promise.all(parts.map((part) => part.start()))),
      stop: async () =>
        void (await Promise.race([Promise.all(parts.map((part) => part.stop())), sleep(ports.clock, STOP_MS)])),
    };
  }

  private dialer(): PeerDialer {
    const { datacenter } = this.options;
    const { view, clock, random, logger } = this.ports;
    const ownGateways = (): readonly string[] => gatewaysToPeers(view.tables, datacenter);
    return new PeerDialer(datacenter, this.peerStreams, {
      clock,
      random,
      logger: logger.child('peering'),
      ownGateways,
    });
  }

  /** Only a secondary with ACLs has copies to review. */
  private reviews(fromPrimary: PrimaryReplication): readonly CopyReview[] {
    const { datacenter, primaryDatacenter = datacenter } = this.options;
    if (primaryDatacenter === datacenter || !this.ports.access?.isEnabled) return [];
    const { view, writes, trust, fence, clock, random } = this.taskPorts;
    const copier = new TokenCopier(new PrimarySource(primaryDatacenter, this.taskPorts), view, writes);
    const comparison = new CopyComparison(copier, view, writes);
    return [new CopyReview(this.options, trust, comparison, fromPrimary, fence, clock, random, this.ports.logger)];
  }
}
