import { status, type Client, type ClientReadableStream, type ServiceError } from '@grpc/grpc-js';
import { sleep, type Clock, type Logger, type Readiness, type Security, type Startable } from '@tribune/platform';
import { openClient, type Keepalive } from '../grpc/channel';
import type { ServingStatus } from '../grpc/health';
import type { ServiceName } from '../grpc/load-service';

/** A service that another one needs. */
export interface RequiredService {
  readonly name: string;
  /** `host:port` of its instances; one is enough. */
  readonly addresses: readonly string[];
  readonly security: Security;
  readonly keepalive?: Keepalive;
  /** The service that it must offer. */
  readonly service: ServiceName;
}

type HealthStub = Client & {
  watch(request: { readonly service: string }): ClientReadableStream<{ readonly status: ServingStatus }>;
};

const RETRY_MS = 500;

/**
 * For a service in a separate process: logs when a service that it needs cannot be reached, and when it is available again. The
 * process is ready when it has reached each of them once. The clients reconnect by themselves.
 */
export class RequiredServices implements Startable {
  private readonly missing: Set<RequiredService>;
  private readonly reached = new Set<string>();
  private readonly abort = new AbortController();
  private watches: readonly Promise<void>[] = [];

  constructor(
    required: readonly RequiredService[],
    private readonly collaborators: { readonly clock: Clock; readonly logger: Logger },
  ) {
    this.missing = new Set(required);
  }

  async start(): Promise<void> {
    this.watches = [...this.missing].flatMap((needed) => this.watch(needed));
  }

  async stop(): Promise<void> {
    this.abort.abort();
    await Promise.all(this.watches);
  }

  readiness(): Readiness {
    if (this.missing.size === 0) return { ready: true };
    return { ready: false, reason: `waiting for ${[...this.missing].map(textOf).join(' and ')}` };
  }

  /** Whether an instance of that service responds now. */
  isReached(name: string): boolean {
    return this.reached.has(name);
  }

  private watch(needed: RequiredService): readonly Promise<void>[] {
    const { logger } = this.collaborators;
    const failing = new Set<string>();
    let isLogged = false;
    const changed = (address: string, isReached: boolean): void => {
      if (isReached) {
        this.missing.delete(needed);
        this.reached.add(needed.name);
        failing.delete(address);
        if (isLogged) logger.info(`reached ${textOf(needed)}`);
        isLogged = false;
      } else if (failing.add(address).size === needed.addresses.length && !isLogged) {
        logger.info(`${this.missing.has(needed) ? 'waiting for' : 'lost'} ${textOf(needed)}`);
        this.reached.delete(needed.name);
        isLogged = true;
      }
    };
    return needed.addresses.map((address) => this.follow(address, needed, (isReached) => changed(address, isReached)));
  }

  /** Keeps a call open. A channel without calls does not look up a name again that did not exist at first. */
  private async follow(
    address: string,
    { name, service, security, keepalive }: RequiredService,
    changed: (isReached: boolean) => void,
  ): Promise<void> {
    const { signal } = this.abort;
    const { clock, logger } = this.collaborators;
    const client = openClient<HealthStub>('grpc.health.v1.Health', { address, security, keepalive });
    let isWrong = false;
    while (!signal.aborted) {
      const call = client.watch({ service });
      const cancel = (): void => call.cancel();
      signal.addEventListener('abort', cancel);
      for await (const answer of answersOf(call)) {
        // An agent without a leader is NOT_SERVING, but still answers stale reads.
        if (answer === 'SERVING' || answer === 'NOT_SERVING') changed(true);
        if (answer === 'SERVICE_UNKNOWN' && !isWrong)
          logger.error(`${address} is not ${name}: it does not serve ${service}`);
        isWrong = answer === 'SERVICE_UNKNOWN';
      }
      signal.removeEventListener('abort', cancel);
      if (!signal.aborted && !isWrong) changed(false);
      await sleep(clock, RETRY_MS, signal);
    }
    client.close();
  }
}

/** Ends with the connection. A server without a health service is not one of Tribune's. */
async function* answersOf(call: ReturnType<HealthStub['watch']>): AsyncGenerator<ServingStatus> {
  try {
    for await (const { status: serving } of call) yield serving as ServingStatus;
  } catch (thrown) {
    if ((thrown as ServiceError).code === status.UNIMPLEMENTED) yield 'SERVICE_UNKNOWN';
  }
}

const textOf = ({ name, addresses }: RequiredService): string => `${name} at ${addresses.join(', ')}`;
