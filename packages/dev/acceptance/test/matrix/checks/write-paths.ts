import type { Caller } from '../fixture/callers';
import type { Subject } from '../fixture/subject';
import { DEFAULT, type Tenant } from '../fixture/tenants';
import type { World } from '../fixture/world';
import { GRPC_METHODS } from '../operations/grpc-methods';
import type { WriteSample } from '../operations/http-writes';
import { sendGrpc, sendRpc } from '../operations/other-reads';
import { acceptedBy, requestOf, type Route } from '../operations/routes';
import { RPC_METHODS } from '../operations/rpc-methods';
import { writesOf } from '../operations/twins';
import type { Framing, HttpConnections } from '../transports/http';
import type { Agent, Response } from '../transports/messages';
import { onPath, waysToName, type NamedBy } from './http-paths';

/** One interface of one agent. */
export interface WritePath {
  /** The name of the write on this interface. */
  readonly operation: string;
  readonly agent: Agent;
  /** What a stream holds ends with the stream. */
  readonly isUndoneAtOnce?: boolean;
  /** It changes its objects, although the route whose permissions it shares does not. */
  readonly leavesChange?: boolean;
  /** `turn` selects one of the ways to name the tenant. */
  send(subject: Subject, caller: Caller, turn: number): Promise<Response>;
}

function wayOf({ naming, tenant }: Subject, caller: Caller, turn: number): NamedBy {
  const ways = waysToName(naming, caller, tenant);
  return ways[turn % ways.length]!;
}

export function writePaths(
  world: World,
  http: HttpConnections,
  route: Route,
  sample: WriteSample,
  tenant: Tenant,
): readonly WritePath[] {
  const overHttp = (agent: Agent, framing: Framing): WritePath => ({
    operation: route.name,
    agent,
    send(subject, caller, turn) {
      const path = { namedBy: wayOf(subject, caller, turn) };
      return http.send(
        agent,
        onPath(requestOf(route, sample, subject), caller, acceptedBy(route, subject.naming), path),
        framing,
      );
    },
  });
  const overOthers = (agent: Agent, twins: typeof GRPC_METHODS, send: typeof sendGrpc): readonly WritePath[] =>
    writesOf(twins, route.name).map(([method, { request }]) => ({
      operation: `${method} as ${route.name}`,
      agent,
      isUndoneAtOnce: method.endsWith('/Hold'),
      leavesChange: method.endsWith('/Suspend'),
      send(subject, caller, turn) {
        const naming = wayOf(subject, caller, turn) === 'token' ? {} : subject.naming;
        return send(method, request(subject), { world, agent, caller, subject, naming });
      },
    }));
  const framings: readonly Framing[] = sample.body ? ['HTTP/1.1', 'chunked', 'HTTP/2'] : ['HTTP/1.1', 'HTTP/2'];
  const { agents } = world.cluster;
  const servers = tenant === DEFAULT ? agents.filter(({ isServer }) => isServer) : [];
  return [
    ...agents.flatMap((agent) => framings.map((framing) => overHttp(agent, framing))),
    ...agents.flatMap((agent) => overOthers(agent, GRPC_METHODS, sendGrpc)),
    ...servers.flatMap((agent) => overOthers(agent, RPC_METHODS, sendRpc)),
  ];
}
