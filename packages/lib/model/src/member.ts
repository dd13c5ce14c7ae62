import type { MemoryLimits } from '@tribune/platform';
import { CLUSTER_TAG } from './cluster-id';
import { levelOf } from './cluster-level';

export type MemberStatus = 'none' | 'alive' | 'leaving' | 'left' | 'failed';

/** One agent as gossip sees it. Servers carry `role=consul` in their tags, clients `role=node`. */
export interface Member {
  readonly name: string;
  readonly address: string;
  /** Gossip port. */
  readonly port: number;
  readonly tags: Readonly<Record<string, string>>;
  readonly status: MemberStatus;
  readonly protocolMin: number;
  readonly protocolMax: number;
  readonly protocolCurrent: number;
  readonly delegateMin: number;
  readonly delegateMax: number;
  readonly delegateCurrent: number;
}

/** What a server says of itself in its gossip tags. */
export interface ServerTags {
  readonly id: string;
  readonly datacenter: string;
  /** `host:port` of the server RPC listener (8300): the tag `rpc_addr`, else the member's address with the tag `port`. */
  readonly rpcAddress: string;
  /** 0 when the server was not started with bootstrap_expect. */
  readonly bootstrapExpect: number;
  readonly bootstrap: boolean;
  readonly memory?: MemoryLimits;
  /** It gets the log and never votes. */
  readonly isReadReplica: boolean;
  /** Which stored features it knows, see `cluster-level.ts`. */
  readonly level: number;
  /** The ID of its cluster, if it announces one. */
  readonly cluster?: string | undefined;
}

/** Consul's older and newer name. */
export const READ_REPLICA_TAGS = ['nonvoter', 'read_replica'] as const;

/** Tells a server that waits from the client agents, whose role it takes. */
const WAITING_TAG = 'waits';

/**
 * The tags of a server that waits until those of Consul are replaced. Agents do not ask it, and Consul's servers do not count it: to
 * them it is a client agent.
 */
export const waitingTags = (tags: Member['tags']): Member['tags'] => ({ ...tags, role: 'node', [WAITING_TAG]: '1' });

const FOLLOWER_TAG = 'follows';

/** The tags of a server that is in the Raft group of Consul until the cutover. To Consul it is one of its own servers. */
export const followerTags = (tags: Member['tags']): Member['tags'] => ({ ...tags, [FOLLOWER_TAG]: 'consul' });

export const isFollower = ({ tags }: Pick<Member, 'tags'>): boolean => tags[FOLLOWER_TAG] !== undefined;

/** The same server when it waits or follows no longer. Other tags stay as they are. */
export function servingTags(tags: Member['tags']): Member['tags'] {
  const { [WAITING_TAG]: waits, [FOLLOWER_TAG]: follows, ...others } = tags;
  return waits === undefined && follows === undefined ? tags : { ...others, role: 'consul' };
}

/** The gossip tag with an agent's version of Tribune. The tag `build` names the compatible version of Consul, which clients parse. */
export const VERSION_TAG = 'tribune';

/** An agent sets this tag before it stops for a restart. Its next process does not have it. */
export const RESTART_TAG = 'restarts';

export const MEMORY_TAG = 'memory';
const MIB = 1_048_576;

/** A server whose heap was limited announces that, so that the leader accepts no more data than it can hold. */
export const memoryTags = ({ heapBytes, totalBytes }: MemoryLimits): Member['tags'] => ({
  [MEMORY_TAG]: `${Math.floor(heapBytes / MIB)}/${Math.floor(totalBytes / MIB)}`,
});

function memoryIn(tags: Member['tags']): Pick<ServerTags, 'memory'> {
  const [, heap, total] = /^([1-9]\d*)\/([1-9]\d*)$/.exec(tags[MEMORY_TAG] ?? '') ?? [];
  return heap ? { memory: { heapBytes: Number(heap) * MIB, totalBytes: Number(total) * MIB } } : {};
}

/** The server behind a member, or undefined for a client agent. */
export function serverOf(member: Member): ServerTags | undefined {
  const { tags } = member;
  if (tags.role !== 'consul' || !tags.port) return undefined;
  const host = member.address.includes(':') ? `[${member.address}]` : member.address;
  return {
    id: tags.id ?? '',
    datacenter: tags.dc ?? '',
    rpcAddress: tags.rpc_addr || `${host}:${tags.port}`,
    bootstrapExpect: Number(tags.expect ?? 0),
    bootstrap: tags.bootstrap === '1',
    isReadReplica: READ_REPLICA_TAGS.some((tag) => tags[tag] === '1'),
    level: levelOf(tags),
    cluster: tags[CLUSTER_TAG],
    ...memoryIn(tags),
  };
}

/**
 * Whether it is a server of Consul: a member like others, but it answers nothing that Tribune's servers ask each other. The
 * tag `build` tells them apart: that of Tribune ends with its name.
 */
export const isOfConsul = ({ tags: { role, build } }: Member): boolean =>
  role === 'consul' && build !== undefined && !build.endsWith(':tribune');

/** Whether it is a client agent of Consul, which asks the servers here as if they were its own. */
export const isConsulAgent = ({ tags: { role, build } }: Member): boolean =>
  role === 'node' && build !== undefined && !build.endsWith(':tribune');
