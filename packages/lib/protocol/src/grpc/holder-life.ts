import { systemClock } from '@tribune/platform';
import type { ServedCall } from '../api/origin';
import { isAwaited, silenceOf } from './caller-presence';

/**
 * Tells whether the client of a `Hold` is alive. A proxy answers pings itself, so only messages count once the client has sent a
 * heartbeat. For other clients, pings are all there is.
 */
export class HolderLife {
  private hasHeartbeats = false;
  private heardMs = -Infinity;
  private next: PromiseWithResolvers<boolean> | undefined;

  constructor(
    private readonly call: ServedCall,
    private readonly broken: AbortSignal,
  ) {
    broken.addEventListener('abort', () => this.next?.resolve(false));
  }

  heard(isHeartbeat: boolean): void {
    this.hasHeartbeats ||= isHeartbeat;
    this.heardMs = systemClock.monotonicMs();
    this.next?.resolve(true);
    this.next = undefined;
  }

  /** After a longer silence, it is pending until the next sign of life, or until the stream breaks. */
  isAlive(silenceMsMax: number): boolean | Promise<boolean> {
    if (!this.hasHeartbeats) return silenceOf(this.call) < silenceMsMax || isAwaited(this.call);
    if (this.broken.aborted) return false;
    return systemClock.monotonicMs() - this.heardMs < silenceMsMax || (this.next ??= Promise.withResolvers()).promise;
  }
}
