import type { UntypedServiceImplementation } from '@grpc/grpc-js';
import type { OperatorProto, PeeringProto, Received } from '@tribune/protocol';
import type { Question, ServerApi } from '../http/server-api';
import { metaOf, readParameters } from '../methods/method';
import { answeredCall } from './answered-call';
import { timestampOf } from './timestamp';

type Json = Readonly<Record<string, unknown>>;

/** A call that an operation of the HTTP API answers. `shape` makes the answer of its JSON, which is `null` if nothing was found. */
const call = <Request>(api: ServerApi, ask: (request: Request) => Question, shape: (json: never) => object) =>
  answeredCall<Request>((request) => async (options, signal, address) => {
    const question = ask(request);
    const isRead = (question.method ?? 'GET') === 'GET';
    const query = { ...(isRead && readParameters(options)), ...question.query };
    const asker = { agent: { node: '', address }, token: options.Token, signal };
    const found = await api.ask({ ...question, query }, asker);
    return [shape(found.json as never), metaOf(found)];
  });

/** Peered clusters, for the clients of an agent. */
export const peerings = (api: ServerApi): UntypedServiceImplementation => ({
  peeringRead: call<Received<PeeringProto['PeeringReadRequest']>>(
    api,
    ({ Name }) => ({ path: ['peering', Name] }),
    (peering: Json | null) => ({ Peering: peering && peeringMessage(peering) }),
  ),
  peeringList: call(
    api,
    () => ({ path: ['peerings'] }),
    (found: readonly Json[]) => ({ Peerings: found.map(peeringMessage) }),
  ),
  peeringDelete: call<Received<PeeringProto['PeeringDeleteRequest']>>(
    api,
    ({ Name }) => ({ method: 'DELETE', path: ['peering', Name] }),
    nothing,
  ),
  generateToken: call<object>(
    api,
    (body) => ({ method: 'POST', path: ['peering', 'token'], body }),
    (token) => token,
  ),
  establish: call<object>(api, (body) => ({ method: 'POST', path: ['peering', 'establish'], body }), nothing),
});

const nothing = (): object => ({});

/** gRPC has no `null`, and times as numbers. */
function peeringMessage(peering: Json): object {
  const { StreamStatus, ...members } = present(peering);
  const stream = Object.entries(present(StreamStatus as Json)).map(([name, value]) => [
    name,
    typeof value === 'string' ? timestampOf(value) : value,
  ]);
  return { ...members, StreamStatus: Object.fromEntries(stream) as object };
}

const present = (members: Json): Json =>
  Object.fromEntries(Object.entries(members).filter(([, value]) => value !== null));

/** What operators do with servers. */
export const operations = (api: ServerApi): UntypedServiceImplementation => ({
  transferLeader: call<Received<OperatorProto['TransferLeaderRequest']>>(
    api,
    ({ ID }) => ({ method: 'POST', path: ['operator', 'raft', 'transfer-leader'], query: { id: ID } }),
    ({ Success }: { readonly Success: boolean }) => ({ success: Success }),
  ),
});

/** Services that this cluster and others let each other use. */
export const sharedServices = (api: ServerApi): UntypedServiceImplementation => ({
  getResolvedExportedServices: call(
    api,
    () => ({ path: ['exported-services'] }),
    (services: readonly object[] | null) => ({ services: services ?? [] }),
  ),
  getImportedServices: call(
    api,
    () => ({ path: ['imported-services'] }),
    (services: readonly object[] | null) => ({ Services: services ?? [] }),
  ),
});
