import { isLocal, type AgentConfig } from '@tribune/config';
import {
  API_TAG,
  COMPONENTS_TAG,
  levelTags,
  MISSING_TAG,
  OWNER_TAG,
  segmentAddressTag,
  serverOf,
  type Member,
} from '@tribune/model';
import { splitHostPort } from '@tribune/platform';
import type { ComponentStatus } from '@tribune/protocol';
import type { TagStore } from '@tribune/raft-core';
import { startingTagsOf } from '../../options/gossip-tags';
import type { AgentIdentity } from '../../options/identity';
import { without, type Tags } from '../announced-tags';

/** What a node tells the others through `gossip`: the owner's level, memory and cluster, and what its components have reported. */
export class Announcement implements TagStore {
  private own: Tags;
  private reported: Tags = {};
  private missing: readonly string[] = [];

  constructor(
    private readonly config: AgentConfig,
    identity: AgentIdentity,
    private readonly changed: () => void,
  ) {
    const { here, node } = config.pieces;
    const ofGossip = ['segment', 'wan_join_port', ...config.segments.map(({ name }) => segmentAddressTag(name))];
    const owner = here.includes('gossip') ? 'gossip' : node.ownerPiece!;
    this.own = { ...without(startingTagsOf(config, identity), ofGossip), [OWNER_TAG]: owner };
  }

  get tags(): Tags {
    return { ...this.own, ...this.reported, ...(this.missing.length > 0 && { [MISSING_TAG]: this.missing.join() }) };
  }

  async localMember(): Promise<Pick<Member, 'tags'>> {
    return { tags: this.own };
  }

  async setTags(tags: Tags): Promise<void> {
    this.own = tags;
    this.changed();
  }

  holdLevel(levelMax: number): Promise<void> {
    return this.setTags({ ...this.own, ...levelTags(levelMax) });
  }

  observe(components: readonly ComponentStatus[], missing: readonly string[]): void {
    this.missing = missing;
    if (this.config.mode === 'server') return this.chooseApi(components);
    const versions = new Map(components.map(({ kind, version }) => [kind, version]));
    this.reported = versions.size > 0 ? { [COMPONENTS_TAG]: [...versions].map((pair) => pair.join('=')).join() } : {};
  }

  /** The address stays while its instance is ready, or no other one is. */
  private chooseApi(components: readonly ComponentStatus[]): void {
    const apis = components.filter(({ addresses, isReplica }) => addresses['catalog-api'] && !isReplica);
    const ready = apis.filter(({ state }) => state === 'ready');
    const isAnnounced = ({ addresses }: ComponentStatus): boolean =>
      addresses['catalog-api'] === this.reported[API_TAG];
    const chosen = ready.find(isAnnounced) ?? ready[0] ?? apis.find(isAnnounced) ?? apis[0];
    if (chosen) this.reported = apiTagsOf(chosen);
    else if (this.missing.includes('catalog-api')) this.reported = {};
  }
}

function apiTagsOf({ addresses: { 'catalog-api': address = '', grpc, grpc_tls } }: ComponentStatus): Tags {
  const portOf = (given: string): string => String(splitHostPort(given)?.port ?? 0);
  return {
    ...(splitHostPort(address) && !isLocal(address) && { [API_TAG]: address }),
    ...(grpc && { grpc_port: portOf(grpc) }),
    ...(grpc_tls && { grpc_tls_port: portOf(grpc_tls) }),
  };
}

/** Returns where other servers answer for a `catalog-api` that is away. None of these passes a call on to a further server. */
export const fallbackApisAmong = (servers: readonly Member[]): readonly string[] =>
  servers.flatMap((server) => (server.tags[OWNER_TAG] ? server.tags[API_TAG] : serverOf(server)?.rpcAddress) ?? []);
