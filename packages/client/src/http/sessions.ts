import type { TribuneError } from '../errors';
import type { NewSession, SessionCalls } from '../transport/transport';
import { LEASED_NODE } from './leases';
import { renewalOf } from './request';
import type { Requests } from './requests';

export function sessionCalls(requests: Requests): SessionCalls {
  const create = async (
    { name, ttlMs, behavior }: NewSession,
    signal?: AbortSignal,
    Node?: string,
  ): Promise<string> => {
    // Without checks, it survives the agent that it was created with.
    const body = JSON.stringify({ Name: name, TTL: `${ttlMs}ms`, Behavior: behavior, NodeChecks: [], Node });
    return (await requests.send('/v1/session/create', { method: 'PUT', body, signal })).json<{ ID: string }>().ID;
  };
  return {
    create: (session, signal) =>
      create(session, signal).catch((error: TribuneError) => {
        if (!isOfReplica(error)) throw error;
        return create(session, signal, LEASED_NODE);
      }),
    renew: (id, copy) => requests.send(`/v1/session/renew/${id}`, renewalOf(copy)),
    destroy: (id) => requests.send(`/v1/session/destroy/${id}`, { method: 'PUT' }),
  };
}

/** A replica of `catalog-api` belongs to no node, so its sessions use the same one as those over gRPC. */
const isOfReplica = ({ status, message }: TribuneError): boolean => status === 400 && message.includes('needs a node');
