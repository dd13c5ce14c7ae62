import type { Need } from '@tribune/http-api';
import { headersOf, type Caller } from '../fixture/callers';
import type { Subject } from '../fixture/subject';
import { asHeaders, type Naming } from '../fixture/tenants';
import type { World } from '../fixture/world';
import type { Agent, Response } from '../transports/messages';
import { withinTimeLimits } from '../transports/time-limits';
import { proxyResources, serviceResources, type XdsNode } from '../transports/xds';
import { GRPC_METHODS } from './grpc-methods';
import { HTTP_READS, type HttpRead } from './http-reads';
import { RPC_METHODS, usualMembers } from './rpc-methods';
import { readsOf, type ReadTwin } from './twins';

export interface Sending {
  readonly world: World;
  readonly agent: Agent;
  readonly caller: Caller;
  readonly subject: Subject;
  readonly naming: Naming;
  /** Further members of a read over Consul's RPC. */
  readonly rpcOptions?: object;
}

/** A read over gRPC, xDS or Consul's RPC. */
export interface OtherRead {
  readonly name: string;
  readonly like: HttpRead | undefined;
  readonly needs: readonly Need[];
  /** Consul's RPC exists only at servers, and only for the default tenant. */
  readonly isConsulRpc: boolean;
  send(sending: Sending): Promise<Response>;
}

export const sendGrpc = (
  method: string,
  request: object,
  { world, agent, caller, naming }: Sending,
): Promise<Response> =>
  withinTimeLimits(() => world.grpc.send(agent, method, { ...headersOf(caller), ...asHeaders(naming) }, request));

export const sendRpc = (method: string, request: object, { world, agent, caller }: Sending): Promise<Response> =>
  withinTimeLimits(() => world.rpc.send(agent, method, caller.token, request));

function described(name: string, twin: ReadTwin): Pick<OtherRead, 'name' | 'like' | 'needs'> {
  const like = HTTP_READS.find((read) => read.name === twin.like);
  if (twin.like !== undefined && !like) throw new Error(`${name} is compared with ${twin.like}, which does not exist.`);
  return { name, like, needs: like?.needs ?? twin.needs! };
}

const overGrpc = readsOf(GRPC_METHODS).map(([method, twin]): OtherRead => ({
  ...described(method, twin),
  isConsulRpc: false,
  send: (sending) => sendGrpc(method, twin.request?.(sending.subject) ?? {}, sending),
}));

const overRpc = readsOf(RPC_METHODS).map(([method, twin]): OtherRead => ({
  ...described(method, twin),
  isConsulRpc: true,
  send: (sending) =>
    sendRpc(
      method,
      { ...usualMembers(sending.subject), ...twin.request?.(sending.subject), ...sending.rpcOptions },
      sending,
    ),
}));

const nodeOf = ({ subject: { name }, naming }: Sending, suffix: string): XdsNode => ({
  id: name + suffix,
  metadata: { node_name: name, ...naming },
});

const overXds: readonly OtherRead[] = [
  ...['-proxy', '-in', '-out'].map((suffix): OtherRead => ({
    ...described(`xDS of $${suffix}`, { needs: ['service:write'] }),
    isConsulRpc: false,
    send: (sending) =>
      proxyResources(sending.world.grpc, sending.agent, headersOf(sending.caller), nodeOf(sending, suffix)),
  })),
  {
    ...described('xDS of a gRPC client', { needs: ['service:read'] }),
    isConsulRpc: false,
    send(sending) {
      const { world, agent, caller, subject } = sending;
      return serviceResources(world.grpc, agent, headersOf(caller), nodeOf(sending, '-client'), subject.name);
    },
  },
];

const subscriptions = ['ServiceHealth', 'ServiceHealthConnect'].map((Topic): OtherRead => ({
  ...described(`Subscribe to ${Topic}`, { needs: ['node:read', 'service:read'] }),
  isConsulRpc: true,
  send: ({ world, agent, caller, subject }) =>
    world.rpc.subscribe(world.grpc, agent, { Topic, Key: subject.name, Token: caller.token, Datacenter: 'dc1' }),
}));

export const OTHER_READS: readonly OtherRead[] = [...overGrpc, ...overXds, ...overRpc, ...subscriptions];
