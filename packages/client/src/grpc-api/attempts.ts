import { type ServiceError, status } from '@grpc/grpc-js';
import type { Resumption } from '../transport/follow';
import { isInterruption } from './agents';
import type { Connection } from './connection';

/** Decides when a stream of `connectGrpc` ends. It fails if no agent accepts it, but resumes without a limit once one has. */
export class Attempts implements Resumption {
  readonly longestPauseMs = 1_000;
  private readonly ending = new AbortController();
  private readonly causes: readonly AbortSignal[];
  private left: number;
  /** How many refusals of the token are still retried. */
  private refusalsLeft = 0;

  constructor(
    private readonly connection: Connection,
    signal: AbortSignal | undefined,
  ) {
    const { count, closed } = connection.agents;
    this.left = count;
    this.causes = signal ? [signal, closed] : [closed];
    for (const cause of this.causes) cause.addEventListener('abort', this.end);
    if (this.causes.some(({ aborted }) => aborted)) this.end();
  }

  /** It aborts with the caller's signal, and when the client is closed. */
  get signal(): AbortSignal {
    return this.ending.signal;
  }

  readonly end = (): void => {
    for (const cause of this.causes) cause.removeEventListener('abort', this.end);
    this.ending.abort(this.causes.find(({ aborted }) => aborted)?.reason);
  };

  /** From now on, interruptions do not end it. */
  persist(): void {
    this.left = Infinity;
  }

  /** If its token is revoked later, it gets one more attempt, because the token's file may have a new one. */
  succeeded(): void {
    this.persist();
    this.refusalsLeft = 1;
  }

  /** From now on, each agent gets only one more attempt. */
  limit(): void {
    this.left = Math.min(this.left, this.connection.agents.count + 1);
  }

  failed(error: unknown): void {
    const { code } = error as ServiceError;
    const isRefusal = code === status.UNAUTHENTICATED || code === status.PERMISSION_DENIED;
    const isRetried = isRefusal ? this.refusalsLeft-- > 0 : code === status.RESOURCE_EXHAUSTED || isInterruption(error);
    if (!isRetried || --this.left === 0) throw error;
    // After an outage, the cluster may be a new one, which knows the token only when its backup is restored.
    if (isInterruption(error) && this.refusalsLeft > 0) this.refusalsLeft = Infinity;
    this.connection.settings.onWarning(error as Error);
  }
}
