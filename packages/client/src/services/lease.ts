import { TribuneError } from '../errors';
import { pause } from '../transport/backoff';
import { sendRenewal } from '../transport/renewal';
import { isInDoubt, retried } from '../transport/retry';
import type { LeasedInstance, Transport } from '../transport/transport';
import type { ServiceDefinition } from './definition';
import { orderedLease } from './ordered-lease';
import type { Cancellation, Registrar } from './registrar';

/**
 * An instance that the servers keep while its lease is renewed, at any of them. The process chooses the lease, so that a late copy
 * of its registration cannot take the instance from itself or from a successor.
 */
export class Lease implements Registrar {
  readonly canGoBack = true;
  private held: LeasedInstance;
  private definition!: ServiceDefinition;
  /** A registration under the present lease has had no response, and can still arrive. */
  private hasLateCopy = false;
  /** The instance has a lease that nobody renews, so the next registration takes it over. */
  private isDisplaced = false;

  constructor(
    private readonly transport: Transport,
    id: string,
    private readonly ttlMs: number,
  ) {
    this.held = { id, lease: orderedLease(), address: '' };
  }

  get maintenance(): Registrar['maintenance'] {
    const { modifyIndex, maintenanceReason } = this.held;
    return modifyIndex === undefined ? undefined : { reason: maintenanceReason };
  }

  async register(definition: ServiceDefinition, cancellation: Cancellation): Promise<void> {
    await this.take(definition, this.held.lease, cancellation);
  }

  async update(definition: ServiceDefinition): Promise<void> {
    const isAtRisk = this.hasLateCopy && definition !== this.definition;
    if (!this.isDisplaced) await this.write(definition, this.held.lease);
    // A late copy would undo this change, unless the instance gets a new lease.
    if (isAtRisk || this.isDisplaced) await this.take(definition, orderedLease(this.held.lease));
  }

  async renew(signal: AbortSignal): Promise<void> {
    const { held, transport } = this;
    try {
      const renewed = await sendRenewal(transport.settings, (copy) => transport.leases.renew(held, copy), signal);
      if (this.held === held) this.held = renewed;
    } catch (error) {
      // A change has registered it meanwhile, perhaps under a new lease.
      if (this.held !== held) return;
      if (!isTaken(error) || !(await this.isHere(signal))) throw error;
      this.isDisplaced = true;
      throw new TribuneError('NOT_FOUND', `The lease of ${held.id} was replaced by another one of this process`);
    }
    if (this.held.lease === held.lease && (this.held.modifyIndex ?? Infinity) < (held.modifyIndex ?? 0))
      throw new TribuneError('NOT_FOUND', `A restore has undone changes of ${held.id}`);
  }

  suspend(reason: string | undefined): Promise<unknown> {
    const { settings, leases } = this.transport;
    return retried(settings, () => leases.suspend(this.held, reason));
  }

  async release(drainMs: number, signal?: AbortSignal): Promise<void> {
    const { settings, leases } = this.transport;
    await retried(settings, () => leases.release(this.held, drainMs, signal), { isRepeatable: true, signal }).catch(
      (error: unknown) => {
        if (!isTaken(error) && (error as TribuneError).code !== 'NOT_FOUND') throw error;
      },
    );
    await pause(drainMs);
  }

  /** Takes the instance with a new lease. If the present one is not older, for example because of its clock, the agent chooses. */
  private async take(definition: ServiceDefinition, lease: string, cancellation?: Cancellation): Promise<void> {
    const wasAtRisk = this.hasLateCopy;
    this.hasLateCopy = false;
    try {
      await this.write(definition, lease, cancellation).catch(async (error: unknown) => {
        if (!isTaken(error)) throw error;
        await this.write(definition, undefined, cancellation);
        this.hasLateCopy = false;
      });
    } catch (error) {
      this.hasLateCopy ||= wasAtRisk;
      throw error;
    }
    this.isDisplaced = false;
  }

  private async write(
    definition: ServiceDefinition,
    lease: string | undefined,
    { signal, ofRequest }: Cancellation = {},
  ): Promise<void> {
    const { settings, leases } = this.transport;
    const attempt = (): Promise<LeasedInstance> =>
      leases.register({ ...definition, ttlMs: this.ttlMs, lease }, ofRequest).catch((error: unknown) => {
        this.hasLateCopy ||= isInDoubt(error);
        throw error;
      });
    this.held = await retried(settings, attempt, { isRepeatable: true, signal });
    this.definition = definition;
  }

  /**
   * Resolves with whether the instance is still that of this process, although under another lease. That happens when a takeover
   * was sent twice and the first request was executed last, and when a backup is restored.
   */
  private async isHere(signal: AbortSignal): Promise<boolean> {
    const { settings, catalog } = this.transport;
    const read = (): ReturnType<typeof catalog.instances> =>
      catalog.instances(this.definition.name, { passing: false, signal });
    return (await retried(settings, read, { isRepeatable: true, signal })).rows.some(
      ({ id, address, port }) => id === this.held.id && address === this.held.address && port === this.definition.port,
    );
  }
}

const isTaken = (error: unknown): boolean => (error as TribuneError).code === 'CONFLICT';
