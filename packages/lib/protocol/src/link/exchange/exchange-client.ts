import type { ClientDuplexStream } from '@grpc/grpc-js';
import { declareSize, every, type Timer } from '@tribune/platform';
import type { Received, Sent, TunnelProto } from '../../grpc/messages';
import type { Connection } from '../connection';
import type { ForwardedRequest, ResponseListener } from '../http-request';
import type { ServerLink } from '../server-link';
import { packHeaders, ReceivedResponse, unpackHeaders } from './received-message';

type Response = Received<TunnelProto['Response']>;
export type ExchangeCall = ClientDuplexStream<Partial<Sent<TunnelProto['Request']>>, Response>;

export interface ExchangeListener extends ResponseListener {
  /** The server is stopping, and has not executed the request. */
  declined(): void;
}

interface Open {
  readonly listener: ExchangeListener;
  body: ReceivedResponse | undefined;
}

/** An open stream makes the channel send pings, which wake an idle agent, so it ends after one to two times this duration. */
const IDLE_MS = 30_000;
const IDS_MAX = declareSize({ name: 'protocol.exchangeIds', default: 2 ** 31, min: 40 });

/** One stream to one server, on which each forwarded request is a message. */
export class ExchangeClient {
  private readonly open = new Map<number, Open>();
  private state: 'open' | 'retired' | 'ended' = 'open';
  private lastId = 0;
  private readonly idle: Timer;

  /** @param call has been accepted by the server */
  constructor(
    private readonly call: ExchangeCall,
    readonly connection: Connection,
    private readonly link: ServerLink,
  ) {
    link.hold(connection);
    call.on('data', (response: Response) => this.receive(response));
    for (const event of ['error', 'end']) call.on(event, () => this.lose());
    let sweptId = -1;
    this.idle = every(link.clock, IDLE_MS, () => {
      if (sweptId === this.lastId && this.open.size === 0) this.close();
      sweptId = this.lastId;
    });
  }

  get takesRequests(): boolean {
    return this.state === 'open';
  }

  /** Returns a function that cancels the request, also on the server. */
  send({ method, path, headers, body }: ForwardedRequest, listener: ExchangeListener): () => void {
    const id = ++this.lastId;
    this.link.ways.message.count++;
    this.open.set(id, { listener, body: undefined });
    this.call.write({ id, method, target: path, headers: packHeaders(headers), body: body as Buffer | undefined });
    if (IDS_MAX.isReachedBy(id)) this.retire();
    return () => this.cancel(id);
  }

  /** The stream ends with its last request. */
  retire(): void {
    if (this.state === 'open') this.state = 'retired';
    if (this.open.size === 0) this.close();
  }

  /** Requests in progress fail. */
  close(): void {
    if (this.state === 'ended') return;
    this.state = 'ended';
    this.idle.cancel();
    this.call.cancel();
    this.link.release(this.connection);
    for (const [id, open] of this.open) this.abort(id, open);
  }

  private lose(): void {
    if (this.state === 'open') this.link.failed(this.connection);
    this.close();
  }

  private receive(response: Response): void {
    const { id, body, more } = response;
    if (response.closing) this.leave();
    const open = this.open.get(id);
    if (!open) return;
    if (response.aborted) return this.abort(id, open);
    if (!more) this.forget(id);
    if (response.closing) return open.listener.declined();
    if (open.body) open.body.add(body, !more);
    else if (more) this.stream(open, response);
    else {
      const head = {
        statusCode: response.status,
        statusMessage: response.reason,
        rawHeaders: unpackHeaders(response.headers),
      };
      open.listener.whole({ head, body });
    }
  }

  private leave(): void {
    if (this.state === 'open') this.link.failed(this.connection);
    this.retire();
  }

  private stream(open: Open, { id, status, reason, headers }: Response): void {
    const giveCredit = (credit: number): void => void this.call.write({ id, credit });
    open.body = new ReceivedResponse(status, reason, unpackHeaders(headers), giveCredit);
    open.body.once('close', () => this.cancel(id));
    open.listener.streamed(open.body);
  }

  private abort(id: number, { body, listener }: Open): void {
    this.forget(id);
    if (body) body.destroy(new Error('aborted'));
    else listener.failed(new Error('socket hang up'), true);
  }

  private cancel(id: number): void {
    const open = this.open.get(id);
    if (!open) return;
    if (this.state !== 'ended') this.call.write({ id, cancel: true });
    this.forget(id);
    open.body?.destroy();
  }

  private forget(id: number): void {
    this.open.delete(id);
    if (this.state === 'retired') this.retire();
  }
}
