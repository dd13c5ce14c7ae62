import type { Client } from '@grpc/grpc-js';
import { TribuneError } from '../../errors';
import type { OpenWatch, RenewalCopy } from '../../transport/transport';
import { attempt, type Method } from '../call';
import type { Connection, ServiceName, Tenant } from '../connection';
import type { GrpcApi } from '../connect';
import type { ListDatacentersResponse } from '../proto/catalog';
import { type EventOptions, eventsOf, type Message } from '../watch';
import { failureOf } from './failure';

type Api<Service extends ServiceName> = GrpcApi[Service];
type RequestOf<F> = F extends (request: infer Request) => unknown ? Request : never;
type ResponseOf<F> = F extends (request: never) => Promise<infer R> | AsyncIterable<infer R> ? R : never;

interface Options {
  readonly signal?: AbortSignal | undefined;
  readonly tenant?: Tenant;
  /** The number of a renewal's copy. */
  readonly copy?: RenewalCopy['number'];
}

/** Makes single attempts at the methods of one service, and rejects with a `TribuneError`. */
export class Calls<Service extends ServiceName> {
  private isLocal: boolean;

  /** @param datacenter the calls are refused unless this is the agent's, because the service is not forwarded */
  constructor(
    private readonly connection: Connection,
    private readonly service: Service,
    private readonly datacenter?: string,
  ) {
    this.isLocal = !datacenter;
  }

  async send<Name extends keyof Api<Service> & string>(
    name: Name,
    request: RequestOf<Api<Service>[Name]>,
    options: Options = {},
  ): Promise<ResponseOf<Api<Service>[Name]>> {
    await this.requireDatacenter(options.signal);
    return (await this.ask(this.methodOf(name), request as object, options)) as ResponseOf<Api<Service>[Name]>;
  }

  /** Yields the messages of each complete event. When it is opened again, it continues after the last one. */
  watch<Name extends keyof Api<Service> & string>(
    name: Name,
    request: RequestOf<Api<Service>[Name]>,
    options?: EventOptions,
  ): (signal: AbortSignal) => ReturnType<OpenWatch<readonly ResponseOf<Api<Service>[Name]>[]>> {
    const open = eventsOf(this.connection, this.methodOf(name), request as object, options);
    return (signal) => this.read(open, signal) as AsyncIterable<readonly ResponseOf<Api<Service>[Name]>[]>;
  }

  private async *read(
    open: (signal: AbortSignal) => AsyncIterable<readonly Message[]>,
    signal: AbortSignal,
  ): AsyncGenerator<readonly Message[]> {
    await this.requireDatacenter(signal);
    try {
      yield* open(signal);
    } catch (error) {
      throw failureOf(error, this.service);
    }
  }

  private async ask(method: Method, request: object, { signal, tenant, copy }: Options): Promise<unknown> {
    const { connection } = this;
    const { agents, settings } = connection;
    // An agent that does not answer leaves time for the others.
    const limitMs = settings.timeoutMs / agents.count;
    const call = async (client: Client): Promise<unknown> => {
      const metadata = connection.metadataFor(tenant);
      return attempt(client, { method, request, metadata, signal, limitMs });
    };
    try {
      return await (copy ? agents.askAhead(copy, call) : agents.ask(call, signal));
    } catch (error) {
      signal?.throwIfAborted();
      throw failureOf(error, this.service);
    }
  }

  private async requireDatacenter(signal: AbortSignal | undefined): Promise<void> {
    if (this.isLocal) return;
    const method = this.connection.methodsOf('catalog').ListDatacenters!;
    const [own] = ((await this.ask(method, {}, { signal })) as ListDatacentersResponse).datacenters;
    this.isLocal = own === this.datacenter!.toLowerCase();
    if (!this.isLocal) throw needsHttp(`datacenter: only the catalog of ${this.datacenter} can be read from ${own}`);
  }

  private methodOf(name: string): Method {
    return this.connection.methodsOf(this.service)[name[0]!.toUpperCase() + name.slice(1)]!;
  }
}

export const needsHttp = (reason: string): TribuneError =>
  new TribuneError('UNSUPPORTED', `${reason} over gRPC. Use the HTTP transport for this`);

const UINT32_MAX = 2 ** 32 - 1;

/** Another number would be sent as 0, which asks for the default. */
export function ttlOf(ttlMs: number): number {
  if (!(ttlMs > 0 && ttlMs <= UINT32_MAX)) throw new TribuneError('REFUSED', `ttlMs: ${ttlMs} is not a valid TTL`);
  return Math.ceil(ttlMs);
}
