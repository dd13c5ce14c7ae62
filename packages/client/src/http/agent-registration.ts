import type { ApiPath } from '../api/types';
import type { ServiceDefinition } from '../services/definition';
import type { Cancellation, Registrar } from '../services/registrar';
import { pause } from '../transport/backoff';
import { sendRenewal } from '../transport/renewal';
import { retried } from '../transport/retry';
import { bodyOf } from './definition';
import { pathOf, renewalOf, type Request } from './request';
import type { Requests } from './requests';

/** The shortest time that agents accept. */
const REMOVED_AFTER = '1m';

/** An instance at the agent that answers. A check does what else a lease does: it fails when this process no longer reports. */
export class AgentRegistration implements Registrar {
  readonly canGoBack = false;
  /** The agent may have this many checks of the definition. */
  private checkCount = 0;

  constructor(
    private readonly requests: Requests,
    private readonly id: string,
    private readonly ttlMs: number,
  ) {}

  /** It also removes the checks of a predecessor with the same ID. */
  register(definition: ServiceDefinition, cancellation: Cancellation): Promise<unknown> {
    return this.write(definition, { query: { 'replace-existing-checks': true }, ...cancellation });
  }

  /** It removes only its own former checks, because others are an operator's, and so is Consul's check for maintenance. */
  async update(definition: ServiceDefinition): Promise<void> {
    await this.write(definition, {});
    for (const count = definition.checks?.length ?? 0; this.checkCount > count; this.checkCount--) {
      // Agents number the checks from 1, and the first is the report.
      const id = `service:${this.id}:${this.checkCount + 1}`;
      await this.put(`/v1/agent/check/deregister/${pathOf(id)}`, { accepts: [404] });
    }
  }

  renew(signal: AbortSignal): Promise<unknown> {
    const { requests } = this;
    const path: ApiPath = `/v1/agent/check/pass/${pathOf(this.checkId)}`;
    return sendRenewal(requests.settings, (copy) => requests.send(path, renewalOf(copy)), signal);
  }

  /** It is not repeated, because a late copy would undo the next call. */
  suspend(reason: string | undefined, isRepeatable = false): Promise<unknown> {
    const query = { enable: `${reason !== undefined}`, reason };
    return this.put(`/v1/agent/service/maintenance/${pathOf(this.id)}`, { query }, isRepeatable);
  }

  async release(drainMs: number, signal?: AbortSignal): Promise<void> {
    if (drainMs > 0) await this.suspend('The process is shutting down', true);
    await pause(drainMs);
    // 404: the agent has removed it already.
    await this.put(`/v1/agent/service/deregister/${pathOf(this.id)}`, { accepts: [404], signal, ofRequest: signal });
  }

  private get checkId(): string {
    return `process:${this.id}`;
  }

  private write(definition: ServiceDefinition, request: Pick<Request, 'query'> & Cancellation): Promise<unknown> {
    const { Checks, ...others } = bodyOf(definition, definition.address ?? '127.0.0.1');
    const report = {
      ...{ CheckID: this.checkId, Name: 'Process reports', Status: 'passing' },
      ...{ TTL: `${this.ttlMs}ms`, DeregisterCriticalServiceAfter: REMOVED_AFTER },
    };
    const body = JSON.stringify({ ...others, Checks: [report, ...(Checks as object[])] });
    this.checkCount = Math.max(this.checkCount, definition.checks?.length ?? 0);
    return this.put('/v1/agent/service/register', { ...request, body });
  }

  private put(
    path: ApiPath,
    { signal, ofRequest, ...request }: Omit<Request, 'method' | 'signal'> & Cancellation,
    isRepeatable = true,
  ): Promise<unknown> {
    const { requests } = this;
    const attempt = (): Promise<unknown> => requests.send(path, { ...request, method: 'PUT', signal: ofRequest });
    return retried(requests.settings, attempt, { isRepeatable, signal });
  }
}
