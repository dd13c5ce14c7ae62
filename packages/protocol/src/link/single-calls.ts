import { sleep, type Logger } from '@tribune/platform';
import type { FenceResult } from '../api/state';
import { askServers } from '../client/ask-servers';
import type { ChosenServer } from '../client/server-choice';
import { callUnary } from '../grpc/channel';
import type { Ask, StateProto } from '../grpc/messages';
import { permissionDenied, permissionDeniedReason, withToken } from '../grpc/permission';
import { unavailable } from '../grpc/state-service';
import { fenceFromWire } from '../grpc/state-wire';
import type { Link } from './batcher';
import { backoffMs, isUnreachable } from './method';

/** Without a leader, a server waits up to seven seconds before it responds. */
export const RESPONSE_MS = 10_000;

type Mode = 'repeatable' | 'once';

/** Sends the requests that are too rare for a stream. Repeatable ones go to the next server when one cannot be reached. */
export class SingleCalls {
  constructor(
    private readonly link: Link,
    private readonly logger: Logger,
  ) {}

  readonly ask: Ask<StateProto['State'], [mode: Mode, token?: string]> = (method, request, mode, token) =>
    this.call(method, mode, ({ stub, metadata, patienceMs }) =>
      callUnary(stub, method, request, RESPONSE_MS + patienceMs, withToken(metadata, token)),
    );

  async readFence(): Promise<FenceResult> {
    const response = await this.ask('readFence', {}, 'repeatable').catch(unlessUnreachable);
    return response ? fenceFromWire(response) : { kind: 'noLeader' };
  }

  private async call<Response>(
    method: string,
    mode: Mode,
    ask: (server: ChosenServer) => Promise<Response>,
  ): Promise<Response> {
    const { own, clock, random, holdMs } = this.link;
    const endMs = clock.monotonicMs() + holdMs;
    for (let failures = 0; ; failures++) {
      try {
        if (!own.get()) throw noServers();
        return await askServers(own, { servers: 1, ask, isUnavailable: isUnreachable });
      } catch (error) {
        if (mode === 'once' || !isUnreachable(error)) throw refusalOf(error);
        if (clock.monotonicMs() >= endMs) throw noServers();
        this.logger.debug('state call failed, trying again', { method, error });
        await sleep(clock, backoffMs(failures) * (0.5 + random.next()));
      }
    }
  }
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
