import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import type { ServerDuplexStream } from '@grpc/grpc-js';
import type { Received, TunnelProto } from '../../grpc/messages';
import { VirtualSocket } from '../../grpc/virtual-socket';
import { ExchangeResponse, type Outlet, type ResponsePart } from './exchange-response';
import { PART_BYTES, ReceivedRequest } from './received-message';

type Request = Received<TunnelProto['Request']>;
type Dispatch = (request: IncomingMessage, response: ServerResponse) => void;

/** The limits for blocking queries and watches are lower, so only a faulty agent reaches this. */
const OPEN_MAX = 1 << 18;

/** The server's end of an agent's stream of forwarded requests. */
export class ServedExchange implements Outlet {
  /** This stands for the stream as the socket of its requests. Destroying it ends them all. */
  readonly socket = new VirtualSocket({ read: () => undefined }) as unknown as Socket;
  private readonly open = new Map<number, ExchangeResponse>();
  /** These take turns, one part at a time, so that a short response waits for no long one. */
  private readonly offering = new Set<ExchangeResponse>();
  private isSending = false;
  private isClosing = false;

  constructor(private readonly call: ServerDuplexStream<Request, ResponsePart>) {}

  /** @param headBytesMax the limit of a request's target and headers */
  serve(dispatch: Dispatch, headBytesMax: number): void {
    const { call, socket } = this;
    call.on('data', (request: Request) => this.receive(request, dispatch, headBytesMax));
    call.on('drain', () => call.resume());
    for (const event of ['end', 'close', 'cancelled', 'error']) call.on(event, () => socket.destroy());
    socket.once('close', () => {
      for (const response of this.open.values()) response.finish();
      call.end();
    });
  }

  /** Sends the agent to another server. It ends the stream when it has the responses to its open requests. */
  retire(): void {
    this.isClosing = true;
    this.send({ closing: true });
  }

  /** No further requests are read from an agent that does not read its responses. */
  send(part: ResponsePart): void {
    if (!this.socket.destroyed && !this.call.write(part)) this.call.pause();
  }

  offer(response: ExchangeResponse): void {
    this.offering.add(response);
    if (this.isSending) return;
    this.isSending = true;
    process.nextTick(this.sendPart);
  }

  forget(response: ExchangeResponse): void {
    this.open.delete(response.id);
    this.offering.delete(response);
  }

  private readonly sendPart = (): void => {
    const [next] = this.offering;
    if (!next || this.socket.destroyed) return void (this.isSending = false);
    this.offering.delete(next);
    this.call.write(next.nextPart(), this.sendPart);
  };

  private receive(message: Request, dispatch: Dispatch, headBytesMax: number): void {
    const { id, method, target, headers, body } = message;
    const known = this.open.get(id);
    if (known || method === '') return message.cancel ? known?.finish() : known?.credit(message.credit);
    if (this.isClosing || this.socket.destroyed) return this.send({ id, closing: true });
    if (target.length + headers.length > headBytesMax) return this.send({ id, status: 431 });
    if (PART_BYTES.isExceededBy(body.length)) return this.send({ id, status: 413 });
    if (this.open.size >= OPEN_MAX) return this.send({ id, status: 429 });
    const request = new ReceivedRequest(this.socket, headers, body);
    request.method = method;
    request.url = target;
    const response = new ExchangeResponse(request, id, this);
    this.open.set(id, response);
    dispatch(request, response);
  }
}
