import type { Agent } from 'node:http';
import { unavailable } from '../grpc/state-service';
import type { ExchangeClient, ExchangeListener } from './exchange/exchange-client';
import { PART_BYTES } from './exchange/received-message';
import {
  sendAsHttp,
  type ForwardedRequest,
  type ResponseListener,
  type ShortResponse,
  type StreamedResponse,
} from './http-request';
import { SENDS_MAX } from './retry-rule';
import type { Tunnel } from './tunnel-client';

/** The response to `HEAD` announces a body that it does not have. */
const fitsMessage = ({ method, body }: ForwardedRequest): boolean =>
  method !== 'HEAD' && (!body || (Buffer.isBuffer(body) && !PART_BYTES.isExceededBy(body.length)));

/** Takes one request to a server: as a message if it fits into one, and otherwise through a tunnel. */
export class Delivery implements ExchangeListener {
  private address: string | undefined;
  private stop: (() => void) | undefined;
  private sends = 0;

  /** @param route its set has the delivery until its response begins */
  constructor(
    private readonly route: { readonly tunnel: Tunnel; readonly agent: Agent; readonly waiting: Set<Delivery> },
    private readonly request: ForwardedRequest,
    private readonly listener: ResponseListener,
  ) {}

  start(): void {
    const { tunnel, waiting } = this.route;
    if (++this.sends > SENDS_MAX) return this.failed(unavailable('the servers are stopping'), false);
    waiting.add(this);
    const exchange = fitsMessage(this.request) ? tunnel.exchange?.() : undefined;
    if (!(exchange instanceof Promise)) return this.send(exchange);
    exchange
      .then((opened) => waiting.has(this) && this.send(opened))
      .catch((error: Error) => this.failed(error, false));
  }

  cancel(): void {
    this.route.waiting.delete(this);
    this.stop?.();
  }

  /** A read that waits at this server fails, so that its caller repeats it at the current one. */
  leave(address: string): void {
    if (address !== this.address || !this.listener.repeats) return;
    this.stop?.();
    this.failed(new Error('the server was abandoned'), true);
  }

  whole(response: ShortResponse): void {
    if (this.route.waiting.delete(this)) this.listener.whole(response);
  }

  streamed(response: StreamedResponse): void {
    if (this.route.waiting.delete(this)) this.listener.streamed(response);
  }

  failed(error: Error, wasSent: boolean): void {
    if (this.route.waiting.delete(this)) this.listener.failed(error, wasSent);
  }

  declined(): void {
    this.start();
  }

  private send(exchange: ExchangeClient | undefined): void {
    const { tunnel, agent } = this.route;
    if (exchange && !exchange.takesRequests) return this.start();
    this.address = exchange?.connection.address ?? tunnel.link?.address;
    try {
      this.stop = exchange ? exchange.send(this.request, this) : sendAsHttp(agent, this.request, this);
    } catch (error) {
      this.failed(error as Error, false);
    }
  }
}
