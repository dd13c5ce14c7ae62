import { HttpFailure } from '@tribune/agent-client/failure';
import type { HttpClient } from '@tribune/agent-client/http-client';
import { messageOf, sleep, type Clock, type Logger } from '@tribune/platform';
import type { HostPort } from '../../../network/address';

/** Three times in the TTL of the check. */
const HEARTBEAT_MS = 10_000;
const TTL = '30s';
const ATTEMPTS_MAX = 3;
const RETRY_MS = 500;
const NOT_FOUND = 404;

export interface RegistrationOptions {
  readonly service: string;
  /** Distinguishes it from other proxies of the service on this agent. */
  readonly suffix: string;
  /** Of the proxy. */
  readonly address: HostPort;
}

interface Ports {
  readonly client: Pick<HttpClient, 'tell'>;
  readonly clock: Clock;
  readonly logger: Logger;
}

/** The registration of a proxy that nobody else registers. It has a check that the proxy keeps passing. */
export class Registration {
  private readonly id: string;

  constructor(
    private readonly options: RegistrationOptions,
    private readonly ports: Ports,
  ) {
    this.id = `${options.service}-proxy${options.suffix === '' ? '' : `-${options.suffix}`}`;
  }

  /** Registers it, and again whenever the agent has lost it, until the signal aborts. */
  async keep(signal: AbortSignal): Promise<void> {
    for (let isKnown = false; !signal.aborted; await sleep(this.ports.clock, HEARTBEAT_MS, signal))
      isKnown = (isKnown && (await this.beat())) || (await this.register());
  }

  async end(): Promise<void> {
    const { client, clock, logger } = this.ports;
    for (let attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
      try {
        return await client.tell('PUT /v1/agent/service/deregister/{id}', { id: this.id });
      } catch (error) {
        logger.warn('service deregister failed', { error: messageOf(error) });
        await sleep(clock, RETRY_MS);
      }
    }
  }

  private async register(): Promise<boolean> {
    const { client, logger } = this.ports;
    const { service, address } = this.options;
    const body = {
      ...{ Kind: 'connect-proxy', ID: this.id, Name: `${service}-proxy`, Address: address.host, Port: address.port },
      Proxy: { DestinationServiceName: service },
      Check: {
        ...{ CheckID: this.checkId, Name: 'proxy heartbeat', TTL, Status: 'passing' },
        Notes: 'Built-in proxy will heartbeat this check.',
      },
    };
    try {
      await client.tell('PUT /v1/agent/service/register', {}, { body: JSON.stringify(body) });
      logger.info('registered Consul service', { service: this.id });
      return true;
    } catch (error) {
      logger.warn('Failed to register Consul service', { error: messageOf(error) });
      return false;
    }
  }

  /** False when the agent does not know the check. */
  private async beat(): Promise<boolean> {
    try {
      await this.ports.client.tell('PUT /v1/agent/check/pass/{id}', { id: this.checkId });
      return true;
    } catch (error) {
      this.ports.logger.warn('heartbeat failed', { error: messageOf(error) });
      return !(error instanceof HttpFailure && error.status === NOT_FOUND);
    }
  }

  private get checkId(): string {
    return `${this.id}-ttl`;
  }
}
