import { type ServiceError, status } from '@grpc/grpc-js';
import { Session } from '../coordination/session';
import { TribuneError } from '../errors';
import { withDeadline } from '../transport/deadline';
import type { Agents } from './agents';
import type { CallOptions, Given } from './call';
import type { CreateRequest, Sessions } from './proto/session';

/** A session that the client renews. */
export interface OpenSession {
  readonly id: string;
  /** It aborts before the servers can give the session's locks to others for lack of renewals. */
  readonly lost: AbortSignal;
  /** Destroys the session. Unlock its keys first, or the next holder has to wait for the lock delay. */
  end(): Promise<void>;
}

/** An agent that takes longer than this part of the TTL for a renewal is left, so that there is time to ask the next one. */
const ATTEMPT_PART = 0.2;

export async function openSession(
  sessions: Sessions,
  agents: Agents,
  request: Given<CreateRequest> = {},
  options?: CallOptions,
): Promise<OpenSession> {
  const startMs = performance.now();
  const { id, ttlMs } = await sessions.create(request, options);
  const attemptMs = agents.count > 1 ? ttlMs * ATTEMPT_PART : ttlMs;
  const renew = async (outer: AbortSignal): Promise<void> => {
    const asked = agents.current;
    try {
      await withDeadline(attemptMs, outer, (signal) => sessions.renew({ id }, { signal }));
    } catch (error) {
      const { code, name, message } = error as ServiceError;
      if (name === 'TimeoutError') agents.leave(asked);
      throw code === status.NOT_FOUND ? new TribuneError('NOT_FOUND', message) : error;
    }
  };
  const abandon = (): void => session.abandon(agents.closed.reason);
  const destroy = (): Promise<unknown> => {
    agents.closed.removeEventListener('abort', abandon);
    return sessions.destroy({ id });
  };
  const session = new Session({ renew, destroy }, id, ttlMs, startMs);
  agents.closed.addEventListener('abort', abandon, { signal: session.lost });
  if (agents.closed.aborted) abandon();
  return session;
}
