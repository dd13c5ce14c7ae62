import { callUnary } from '../grpc/channel';
import type { Ask, StateProto } from '../grpc/messages';
import { permissionDenied, permissionDeniedReason, withToken } from '../grpc/permission';
import { unavailable } from '../grpc/state-service';
import { isUnreachable } from './method';
import type { ServerLink } from './server-link';

/** Without a leader, a server waits up to seven seconds before it responds. */
export const RESPONSE_MS = 10_000;

type Mode = 'repeatable' | 'once';

/** Sends the requests that are too rare for a stream. Repeatable ones go to the next server when one cannot be reached. */
export class SingleCalls {
  constructor(private readonly link: ServerLink) {}

  readonly ask: Ask<StateProto['State'], [mode: Mode, token?: string]> = (method, request, mode, token) =>
    this.link
      .call<never>({
        lane: 'state',
        awaitsServers: mode === 'repeatable',
        send: ({ stub, metadata, patienceMs }) =>
          callUnary(stub, method, request, RESPONSE_MS + patienceMs, withToken(metadata, token)),
        failureOf: (error) => (!isUnreachable(error) ? 'refused' : mode === 'once' ? 'lost' : 'unreached'),
      })
      .catch((error: unknown) =>
        Promise.reject(mode !== 'once' && isUnreachable(error) ? noServers() : refusalOf(error)),
      );
}

export const noServers = (): Error => unavailable('no server can be reached');

/** Throws the error again, unless it says that no server was reached. */
export function unlessUnreachable(error: unknown): undefined {
  if (!isUnreachable(error)) throw error;
}

/** A server that has forwarded a call passes a denial on with the same status. */
export function refusalOf(error: unknown): unknown {
  const denial = permissionDeniedReason(error);
  return denial === undefined ? error : permissionDenied(denial);
}
