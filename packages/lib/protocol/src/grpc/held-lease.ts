import { systemClock, type Timer } from '@tribune/platform';
import { ApiError } from '../api/api-error';
import type { LeaseRegistration } from '@tribune/model';
import type { Local } from '@tribune/tenancy';
import { type LocalCalls } from '../api/catalog';
import type { LeaseApi, LeasedInstance } from '../api/lease';
import { callerLeft } from './caller-presence';

/** A renewal has until the next one is due, which leaves the holder a third of the TTL to move to another agent. */
const RENEWALS_PER_TTL = 3;
/** A lease is renewed while its holder has been silent for this part of the TTL, so a dead one is gone within twice the TTL. */
const SILENT_PART = 0.8;
const RETRY_MS = 1_000;
/** No further attempt can succeed. */
const FINAL: ReadonlySet<string> = new Set([
  ...['FAILED_PRECONDITION', 'INVALID_ARGUMENT', 'PERMISSION_DENIED', 'UNAUTHENTICATED'],
]);

export type HoldApi = Omit<LocalCalls<LeaseApi>, 'suspend'>;

/** The client of a stream. */
export interface Holder {
  /** Resolves with whether it still has the stream open. */
  readonly isPresent: () => Promise<boolean>;
  /** Tells whether it has given a sign of life within this time, or else waits for the next one. */
  readonly isAlive: (silenceMsMax: number) => boolean | Promise<boolean>;
  /** The instance has changed without the holder's doing. */
  readonly changed: (instance: LeasedInstance) => void;
  readonly lost: (error: unknown) => void;
}

/**
 * Renews the lease of one instance until it is released or abandoned. It registers only for a holder that is present, and acts only
 * while the leader knows of no newer stream. Streams are ordered by the revisions of their registrations.
 */
export class HeldLease {
  private registration: Local<LeaseRegistration> | undefined;
  private held: LeasedInstance | undefined;
  private timer: Timer | undefined;
  private retry: Timer | undefined;
  private isRenewing = false;
  private isOver = false;

  constructor(
    private readonly api: HoldApi,
    private readonly holder: Holder,
  ) {}

  /** Registers the instance, or changes it. */
  async register(registration: Local<LeaseRegistration>): Promise<LeasedInstance> {
    const { held } = this;
    if (held) await this.claim(held);
    const instance = await this.api.register(held ? ofHolder(registration, held) : registration);
    this.registration = registration;
    this.held = instance;
    if (!held && registration.lease !== undefined) await this.claim(instance);
    this.isRenewing = false;
    this.schedule();
    return instance;
  }

  /** Removes the instance of an abandoned lease at once, or after `drainMs`. It fails if the leader knows a newer stream. */
  async release(drainMs: number): Promise<void> {
    if (!this.held) return;
    await this.renewed(this.held);
    await this.api.release(this.held, drainMs);
  }

  /** The instance ends with its TTL, unless its holder renews it elsewhere. */
  abandon(): void {
    this.isOver = true;
    this.timer?.cancel();
    this.retry?.cancel();
  }

  /** Tells the leader of this stream, and fails if it knows a newer one. */
  private async claim(held: LeasedInstance): Promise<void> {
    await this.requireHolder();
    await this.renewed(held);
  }

  private async requireHolder(): Promise<void> {
    if (!(await this.holder.isPresent())) throw callerLeft();
  }

  /** Resolves with undefined if the lease has ended. */
  private async renewed({ instance, lease, revision }: LeasedInstance): Promise<LeasedInstance | undefined> {
    try {
      return { ...(await this.api.renew({ instance, lease, hold: revision })), revision };
    } catch (error) {
      if (error instanceof ApiError && error.code === 'NOT_FOUND') return undefined;
      throw error;
    }
  }

  private schedule(): void {
    this.timer?.cancel();
    this.retry?.cancel();
    if (!this.isOver) this.timer = systemClock.setTimer(this.held!.ttlMs / RENEWALS_PER_TTL, () => void this.due());
  }

  /** A holder that has been silent for too long keeps its stream, but gets no renewals until it answers. */
  private async due(): Promise<void> {
    if (this.isRenewing)
      return this.lose(
        new ApiError({ code: 'UNAVAILABLE' }, 'this agent cannot renew the lease: hold it at another one'),
      );
    const held = this.held!;
    const isAlive = await this.holder.isAlive(held.ttlMs * SILENT_PART);
    if (!isAlive || !this.isCurrent(held)) return;
    this.isRenewing = true;
    this.schedule();
    await this.renew(held);
  }

  private async renew(held: LeasedInstance): Promise<void> {
    try {
      const instance = (await this.renewed(held)) ?? (await this.again(held));
      if (!instance || !this.isCurrent(held)) return;
      this.held = instance;
      this.isRenewing = false;
      if (instance.address !== held.address) this.holder.changed(instance);
    } catch (error) {
      if (!this.isCurrent(held)) return;
      if (error instanceof ApiError && FINAL.has(error.code)) this.lose(error);
      else this.retry = systemClock.setTimer(Math.min(RETRY_MS, held.ttlMs / 10), () => void this.renew(held));
    }
  }

  /** No server has heard of the lease for a whole TTL, but its holder may still be there. */
  private async again(held: LeasedInstance): Promise<LeasedInstance | undefined> {
    await this.requireHolder();
    if (!this.isCurrent(held)) return undefined;
    const instance = await this.api.register(ofHolder(this.registration!, held));
    // The stream must not overtake a newer one of its lease. Only a rebuilt cluster has a lower revision.
    return { ...instance, revision: Math.min(instance.revision ?? 0, held.revision ?? 0) };
  }

  private isCurrent(held: LeasedInstance): boolean {
    return !this.isOver && this.held === held;
  }

  private lose(error: ApiError): void {
    this.abandon();
    this.holder.lost(error);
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
