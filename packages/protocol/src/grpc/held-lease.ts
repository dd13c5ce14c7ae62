import { systemClock, type Timer } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import type { LeaseRegistration } from '@tribune/model';
import type { Local } from '@tribune/tenancy';
import { type LocalCalls } from '../api/catalog';
import type { LeaseApi, LeasedInstance } from '../api/lease';

/** A renewal has until the next one is due, which leaves the holder a third of the TTL to move to another agent. */
const RENEWALS_PER_TTL = 3;
const RETRY_MS = 1_000;
/** No further attempt can succeed. */
const FINAL: ReadonlySet<string> = new Set([
  ...['FAILED_PRECONDITION', 'INVALID_ARGUMENT', 'PERMISSION_DENIED', 'UNAUTHENTICATED'],
]);

export interface HeldLeaseEvents {
  /** The instance has changed without the holder's doing. */
  readonly changed: (instance: LeasedInstance) => void;
  readonly lost: (error: unknown) => void;
}

/** Renews the lease of one instance until it is released or abandoned. */
export class HeldLease {
  private registration: Local<LeaseRegistration> | undefined;
  private held: LeasedInstance | undefined;
  private timer: Timer | undefined;
  private retry: Timer | undefined;
  private isRenewing = false;
  private isOver = false;

  constructor(
    private readonly api: LocalCalls<LeaseApi>,
    private readonly events: HeldLeaseEvents,
  ) {}

  /** Registers the instance, or changes it. */
  async register(registration: Local<LeaseRegistration>): Promise<LeasedInstance> {
    const { held } = this;
    const instance = await this.api.register(held ? ofHolder(registration, held) : registration);
    this.registration = registration;
    this.held = instance;
    this.isRenewing = false;
    this.schedule();
    return instance;
  }

  /** The instance is gone at once, or after `drainMs`. */
  async release(drainMs: number): Promise<void> {
    this.abandon();
    if (this.held) await this.api.release(this.held, drainMs);
  }

  /** The instance ends with its TTL, unless its holder renews it elsewhere. */
  abandon(): void {
    this.isOver = true;
    this.timer?.cancel();
    this.retry?.cancel();
  }

  private schedule(): void {
    this.timer?.cancel();
    this.retry?.cancel();
    if (!this.isOver) this.timer = systemClock.setTimer(this.held!.ttlMs / RENEWALS_PER_TTL, () => this.due());
  }

  private due(): void {
    if (this.isRenewing)
      return this.lose(
        new ApiError({ code: 'UNAVAILABLE' }, 'this agent cannot renew the lease: hold it at another one'),
      );
    this.isRenewing = true;
    this.schedule();
    void this.renew();
  }

  private async renew(): Promise<void> {
    const held = this.held!;
    try {
      const instance = await this.api.renew(held).catch((error: unknown) => this.again(held, error));
      if (this.isOver || this.held !== held) return;
      this.held = instance;
      this.isRenewing = false;
      if (instance.address !== held.address) this.events.changed(instance);
    } catch (error) {
      if (this.isOver || this.held !== held) return;
      if (error instanceof ApiError && FINAL.has(error.code)) this.lose(error);
      else this.retry = systemClock.setTimer(Math.min(RETRY_MS, held.ttlMs / 10), () => void this.renew());
    }
  }

  private lose(error: ApiError): void {
    this.abandon();
    this.events.lost(error);
  }

  /** No server has heard of the lease for a whole TTL, but its holder is still there. */
  private again(held: LeasedInstance, error: unknown): Promise<LeasedInstance> {
    if (this.isOver || !(error instanceof ApiError) || error.code !== 'NOT_FOUND') throw error;
    return this.api.register(ofHolder(this.registration!, held));
  }
}

const ofHolder = (
  registration: Local<LeaseRegistration>,
  { instance: id, lease }: LeasedInstance,
): Local<LeaseRegistration> => ({
  ...registration,
  service: { ...registration.service, id },
  lease,
});
