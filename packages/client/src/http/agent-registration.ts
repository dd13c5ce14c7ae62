import type { ApiPath } from '../api/types';
import { pause } from '../transport/backoff';
import { pathOf, type Request } from '../transport/request';
import { sendRenewal } from '../transport/renewal';
import type { Transport } from '../transport/transport';
import { bodyOf, type ServiceDefinition } from './definition';
import type { Registrar } from './registrar';

/** The shortest time that agents accept. */
const REMOVED_AFTER = '1m';

/** An instance at the agent that answers. A check does what else a lease does: it fails when this process no longer reports. */
export class AgentRegistration implements Registrar {
  constructor(
    private readonly transport: Transport,
    private readonly id: string,
    private readonly ttlMs: number,
  ) {}

  register(definition: ServiceDefinition, signal?: AbortSignal): Promise<unknown> {
    const { Checks, ...others } = bodyOf(definition, definition.address ?? '127.0.0.1');
    const report = {
      ...{ CheckID: this.checkId, Name: 'Process reports', Status: 'passing' },
      ...{ TTL: `${this.ttlMs}ms`, DeregisterCriticalServiceAfter: REMOVED_AFTER },
    };
    const body = JSON.stringify({ ...others, Checks: [report, ...(Checks as object[])] });
    return this.put('/v1/agent/service/register', { body, query: { 'replace-existing-checks': true }, signal });
  }

  update(definition: ServiceDefinition): Promise<unknown> {
    return this.register(definition);
  }

  renew(signal: AbortSignal): Promise<unknown> {
    return sendRenewal(this.transport, `/v1/agent/check/pass/${pathOf(this.checkId)}`, { signal });
  }

  suspend(reason: string | undefined): Promise<unknown> {
    return this.put(`/v1/agent/service/maintenance/${pathOf(this.id)}`, {
      query: { enable: `${reason !== undefined}`, reason },
    });
  }

  async release(drainMs: number): Promise<void> {
    if (drainMs > 0) await this.suspend('The process is shutting down');
    await pause(drainMs);
    // 404: the agent has removed it already.
    await this.put(`/v1/agent/service/deregister/${pathOf(this.id)}`, { accepts: [404] });
  }

  private get checkId(): string {
    return `process:${this.id}`;
  }

  private put(path: ApiPath, request: Omit<Request, 'method'> = {}): Promise<unknown> {
    return this.transport.send(path, { ...request, method: 'PUT', isRepeatable: true });
  }
}
