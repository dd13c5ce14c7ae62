import type { LeasedInstance } from '../api/types';
import { TribuneError } from '../errors';
import { pause } from '../transport/backoff';
import { pathOf } from '../transport/request';
import { sendRenewal } from '../transport/renewal';
import type { Transport } from '../transport/transport';
import { bodyOf, type ServiceDefinition } from './definition';
import type { Registrar } from './registrar';

/** Not an agent: all leased instances belong to it. */
const NODE = 'leased';

/** An instance that the servers keep while its lease is renewed, at any of them. */
export class Lease implements Registrar {
  private lease = '';
  private definition: ServiceDefinition | undefined;
  /** Where the servers say that it is. */
  private address = '';

  constructor(
    private readonly transport: Transport,
    private readonly id: string,
    private readonly ttlMs: number,
  ) {}

  register(definition: ServiceDefinition, signal?: AbortSignal): Promise<void> {
    return this.write(definition, undefined, signal);
  }

  update(definition: ServiceDefinition): Promise<void> {
    return this.write(definition, this.lease);
  }

  /** With a lease, it must still be that of the instance. */
  private async write(definition: ServiceDefinition, lease?: string, signal?: AbortSignal): Promise<void> {
    const body = JSON.stringify({ ...bodyOf(definition, ''), TTL: `${this.ttlMs}ms`, Lease: lease });
    const request = { method: 'PUT', body, isRepeatable: true, signal } as const;
    const instance = (await this.transport.send('/v1/lease/register', request)).json<LeasedInstance>();
    this.lease = instance.Lease;
    this.definition = definition;
    this.address = instance.Address;
  }

  async renew(signal: AbortSignal): Promise<void> {
    const query = { lease: this.lease };
    try {
      const answer = await sendRenewal(this.transport, `/v1/lease/renew/${pathOf(this.id)}`, { query, signal });
      this.address = answer.json<LeasedInstance>().Address;
    } catch (error) {
      if ((error as TribuneError).code !== 'CONFLICT' || !(await this.isHere(signal))) throw error;
      throw new TribuneError('NOT_FOUND', `The lease of ${this.id} was replaced by a late request of this process`);
    }
  }

  /**
   * Whether the instance is still that of this process, although under another lease. That happens when a registration took so
   * long that it was sent again, and the first request was carried out last.
   */
  private async isHere(signal: AbortSignal): Promise<boolean> {
    const { name, port } = this.definition!;
    const answer = await this.transport.send('/v1/lease/list', { query: { service: name }, signal });
    const leases = answer.json<{ ID: string; Address: string; Port: number }[]>();
    return leases.some(({ ID, Address, Port }) => ID === this.id && Address === this.address && Port === port);
  }

  suspend(reason: string | undefined): Promise<unknown> {
    const body = JSON.stringify({ Maintenance: reason === undefined ? null : true, Reason: reason ?? null });
    return this.transport.send(`/v1/catalog/instance/${NODE}/${pathOf(this.id)}`, { method: 'PUT', body });
  }

  async release(drainMs: number): Promise<void> {
    const query = { lease: this.lease, drain: drainMs > 0 && `${drainMs}ms` };
    // 404 and 409: it has ended, or belongs to another process.
    const request = { method: 'PUT', query, isRepeatable: true, accepts: [404, 409] } as const;
    await this.transport.send(`/v1/lease/release/${pathOf(this.id)}`, request);
    await pause(drainMs);
  }
}
