import type { Clock, Logger, Timer } from '@tribune/platform';
import { messageOf } from '@tribune/platform';
import type { Server } from '../core/message';
import type { NodeStatus } from '../node/outcomes';
import type { GossipServer, LanMembers } from './lan-members';

/** What bootstrapping needs from consensus. */
export interface BootstrapTarget {
  status(): Pick<NodeStatus, 'hasConfiguration'>;
  bootstrap(servers: readonly Server[]): Promise<void>;
}

export interface BootstrapCollaborators {
  readonly target: BootstrapTarget;
  readonly members: LanMembers;
  /** Asks another server by its address. */
  readonly stateOf: (address: string) => Promise<BootstrapState>;
  readonly clock: Clock;
  readonly logger: Logger;
}

const RETRY_MS = 250;
/** The term of the first configuration. A cluster that ever elected a leader is in a later one. */
const BOOTSTRAP_TERM = 1;

/** The state of another server before there is a leader. */
export interface BootstrapState {
  readonly serverId?: string | undefined;
  readonly term: number;
  /** Its configuration; empty if it has none. */
  readonly servers: readonly Server[];
}

/** Whether the servers that gossip knows are enough to bootstrap. */
export type Gathering =
  | { readonly kind: 'waiting'; readonly reason: string }
  | { readonly kind: 'conflict'; readonly reason: string }
  | { readonly kind: 'complete'; readonly founders: readonly Server[]; readonly all: readonly Server[] };

/**
 * Complete when `expect` servers are alive that can vote, whether they have the setting or not. Those that have it form the cluster, and
 * its leader adds the others. Never beside servers of Consul, named in `consul`: their state would be missing.
 */
export function gather(servers: readonly GossipServer[], expect: number, consul: readonly string[] = []): Gathering {
  if (consul.length > 0) return { kind: 'conflict', reason: `there are servers of Consul: ${consul.join(', ')}` };
  const alive = servers.filter(({ status }) => status === 'alive');
  const founder = alive.find(({ bootstrap }) => bootstrap);
  if (founder) return { kind: 'conflict', reason: `${founder.name} is in bootstrap mode` };
  const other = alive.find(({ bootstrapExpect }) => bootstrapExpect > 0 && bootstrapExpect !== expect);
  if (other)
    return { kind: 'conflict', reason: `${other.name} expects ${other.bootstrapExpect} servers, this one ${expect}` };
  const able = alive.filter(({ isReadReplica }) => !isReadReplica);
  if (able.length < expect) return { kind: 'waiting', reason: `${able.length} of ${expect} expected servers found` };
  const founders = able.filter(({ bootstrapExpect }) => bootstrapExpect > 0);
  return { kind: 'complete', founders: inOrder(founders), all: inOrder(alive) };
}

const inOrder = (servers: readonly GossipServer[]): readonly Server[] =>
  servers.map(({ id, rpcAddress }) => ({ id, address: rpcAddress })).sort((a, b) => (a.id < b.id ? -1 : 1));

/**
 * Bootstraps a cluster by `bootstrap_expect`. Once enough servers are alive, each founder asks all others. If none of them
 * was ever part of a cluster, the founder with the smallest id writes the first configuration, and the other founders copy
 * it: a server without a log does not vote (see `core/log-recovery.ts`). A single author, so that servers with different
 * views of the pool do not form two clusters. All have to answer: a server that lost its data learns here that its cluster
 * exists.
 */
export class ExpectBootstrap {
  private timer: Timer | undefined;
  private unfollow: (() => void) | undefined;
  private working = false;
  private lastReason = '';

  constructor(
    private readonly options: { readonly id: string; readonly expect: number },
    private readonly collaborators: BootstrapCollaborators,
  ) {}

  start(): void {
    this.unfollow = this.collaborators.members.follow(() => void this.work());
    this.tick();
  }

  stop(): void {
    this.unfollow?.();
    this.timer?.cancel();
  }

  private tick(): void {
    this.timer = this.collaborators.clock.setTimer(RETRY_MS, () => this.tick());
    void this.work();
  }

  private async work(): Promise<void> {
    if (this.working) return;
    this.working = true;
    try {
      const { target, members } = this.collaborators;
      if (target.status().hasConfiguration) return this.stop();
      const consul = members.consulServers().map(({ name }) => name);
      const gathering = gather(members.servers(), this.options.expect, consul);
      if (gathering.kind !== 'complete') return this.note(gathering.reason, gathering.kind === 'conflict');
      const servers = await this.initialServers(gathering.founders, gathering.all);
      if (servers) await this.found(servers);
    } catch (error) {
      // Some servers are still starting or unreachable: all must answer.
      this.note(messageOf(error), false);
    } finally {
      this.working = false;
    }
  }

  /** The first configuration, when it is time for this server to write it. */
  private async initialServers(
    founders: readonly Server[],
    all: readonly Server[],
  ): Promise<readonly Server[] | undefined> {
    const { id: self } = this.options;
    const others = all.filter(({ id }) => id !== self);
    const states = await Promise.all(others.map(({ address }) => this.collaborators.stateOf(address)));
    if (states.some(({ term }) => term > BOOTSTRAP_TERM)) {
      this.note('the cluster exists already: waiting for its leader', false);
      return undefined;
    }
    // After a rebuild, gossip can still name the former server at an address. A configuration with that ID would never get a quorum.
    const replaced = others.find(({ id }, i) => (states[i]!.serverId ?? id) !== id);
    if (replaced) {
      this.note(`waiting until gossip knows the new server at ${replaced.address}`, false);
      return undefined;
    }
    const written = states.find(({ servers }) => servers.length > 0)?.servers;
    if (!written && founders[0]!.id === self) return founders;
    const isWriter =
      written?.some(({ id }) => id === self) && written.every(({ id }) => founders.some((one) => one.id === id));
    if (isWriter) return written;
    this.note('waiting for the first configuration', false);
    return undefined;
  }

  private async found(servers: readonly Server[]): Promise<void> {
    if (this.collaborators.target.status().hasConfiguration) return;
    this.collaborators.logger.info('bootstrapping the cluster', { servers });
    await this.collaborators.target.bootstrap(servers);
    this.stop();
  }

  // Logged once per reason, not at each attempt.
  private note(reason: string, isProblem: boolean): void {
    if (reason === this.lastReason) return;
    this.lastReason = reason;
    if (isProblem) this.collaborators.logger.error('cannot bootstrap the cluster', { reason });
    else this.collaborators.logger.info('cluster not bootstrapped yet', { reason });
  }
}
