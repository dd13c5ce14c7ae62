import { Controller, Inject } from '@nestjs/common';
import { may, toRead } from '@tribune/acl';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import {
  componentVersions,
  missingComponents,
  nodeOfMember,
  OWNER_TAG,
  serverOf,
  VERSION_TAG,
  type Member,
} from '@tribune/model';
import { messageOf, type Security } from '@tribune/platform';
import {
  unreachableReason,
  unreported,
  type ComponentStatus,
  type MembershipApi,
  type StateApi,
} from '@tribune/protocol';
import type * as NodeProtocol from '@tribune/protocol/node';
import { displayName } from '@tribune/tenancy';
import type { Call } from '../../call';
import type { AgentControl, CatalogApiOptions } from '../../../wiring/options';
import { json, type Reply } from '../../reply';
import { Serves } from '../../route';
import { CONTROL, MEMBERSHIP, OPTIONS, SERVER_SECURITY, STATE } from '../../../wiring/tokens';

type Row = AnswerOf<HttpApi['GET /v1/operator/components']>[number];

interface Server {
  readonly node: string;
  readonly address: string;
  readonly tags?: Member['tags'];
}

/** The components of the nodes that run them apart. The owner of each server is asked, and client agents announce theirs. */
@Controller()
export class ComponentsController {
  constructor(
    @Inject(MEMBERSHIP) private readonly membership: MembershipApi,
    @Inject(STATE) private readonly state: StateApi,
    @Inject(CONTROL) private readonly control: AgentControl,
    @Inject(SERVER_SECURITY) private readonly security: Security,
    @Inject(OPTIONS) private readonly options: CatalogApiOptions,
  ) {}

  @Serves('GET /v1/operator/components')
  async list({ query, caller }: Call): Promise<Reply> {
    await caller.require(toRead.operator());
    const { authorizer } = await caller.grant();
    const own = (await this.control.components?.()) ?? [];
    const members = await this.dividedMembers(own);
    const isAsked = (name: string): boolean => [name, ''].includes(query.get('node'));
    const servers = (members?.flatMap(asServer) ?? (await this.raftServers())).filter(({ node }) => isAsked(node));
    const ofServers = await Promise.all(servers.map(async (one) => rowsOf(one.node, await this.ask(one, own))));
    const ofClients = (members ?? [])
      .filter((one) => !serverOf(one) && isAsked(one.name) && may(authorizer, toRead.node(nodeOfMember(one))))
      .map((member) => rowsOf(displayName(nodeOfMember(member)), announcedBy(member)));
    return json([...byNode(ofServers), ...byNode(ofClients)]);
  }

  /** Returns undefined if this server's own `gossip` is away. */
  private async dividedMembers(own: readonly ComponentStatus[]): Promise<readonly Member[] | undefined> {
    if (own.some(({ kind, state }) => kind === 'gossip' && ['detached', 'missing'].includes(state))) return undefined;
    const members = await this.membership.members('lan').catch(() => undefined);
    return members?.filter(({ tags, status }) => OWNER_TAG in tags && status !== 'left');
  }

  private async raftServers(): Promise<readonly Server[]> {
    const own = { node: this.options.nodeName, address: '' };
    const { servers = [] } = await this.state.raftConfiguration().catch(() => ({ servers: undefined }));
    const others = servers.filter(({ id }) => id !== this.options.nodeId);
    return [own, ...others.map(({ node, address }) => ({ node: node || address, address }))];
  }

  private async ask(
    { node, address, tags = {} }: Server,
    own: readonly ComponentStatus[],
  ): Promise<readonly ComponentStatus[]> {
    if (node === this.options.nodeName && own.some(({ isOwner }) => isOwner)) return own;
    const { componentsAt } = require('@tribune/protocol/node') as typeof NodeProtocol;
    return componentsAt({ address, security: this.security }).catch((error: unknown) => {
      const state = missingComponents(tags).includes('raft-core') ? 'missing' : 'unknown';
      const status = unreported('raft-core', state, unreachableReason(error) ?? messageOf(error));
      return [{ ...status, isOwner: true, version: tags[VERSION_TAG] ?? '' }];
    });
  }
}

function asServer(member: Member): readonly Server[] {
  const server = serverOf(member);
  return server ? [{ node: member.name, address: server.rpcAddress, tags: member.tags }] : [];
}

function announcedBy({ tags, status }: Member): readonly ComponentStatus[] {
  return componentVersions(tags).map(([kind, version]) => {
    const known = missingComponents(tags).includes(kind) ? 'missing' : 'running';
    const [state, reason] = status === 'alive' ? [known, ''] : ['unknown', 'the gossip of this node does not respond'];
    return {
      ...unreported(kind, state, reason),
      version,
      isOwner: kind === tags[OWNER_TAG],
    };
  });
}

const byNode = (lists: readonly (readonly Row[])[]): readonly Row[] =>
  lists.flat().sort((a, b) => Number(a.Node > b.Node) - Number(a.Node < b.Node));

const rowsOf = (node: string, components: readonly ComponentStatus[]): readonly Row[] =>
  components.map((one) => ({
    Node: node,
    Component: one.kind,
    State: one.state as Row['State'],
    Reason: one.reason,
    Version: one.version,
    Level: one.level,
    Addresses: one.addresses,
    Owner: one.isOwner,
    Replica: one.isReplica,
  }));
