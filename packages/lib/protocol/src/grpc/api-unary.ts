import {
  connectivityState,
  Metadata,
  status,
  type Client,
  type ClientReadableStream,
  type ServerUnaryCall,
  type sendUnaryData,
} from '@grpc/grpc-js';
import { systemClock } from '@tribune/platform';
import type { Tenant } from '@tribune/tenancy';
import { apiErrorFromStatus, apiErrorToStatus, asAnswer } from './api-status';
import { callUnary } from './channel';
import { senderOf, withSender, withTenant, type CallSender } from './call-sender';
import type { Sender } from '../api/origin';
import type { Ask } from './messages';
import { tokenOf, withToken } from './permission';

/** Adapts an async function to a unary handler whose failures are {@link ApiError}s. */
export function apiUnary<Request, Response>(
  handle: (request: Request, token: string, sender: CallSender) => Promise<Response>,
): (call: ServerUnaryCall<Request, Response>, callback: sendUnaryData<Response>) => void {
  return (call, callback) => {
    Promise.resolve()
      .then(() => handle(call.request, tokenOf(call), { ...senderOf(call), call }))
      .then(
        (response) => callback(null, response),
        (thrown: unknown) => callback(asAnswer(apiErrorToStatus(thrown))),
      );
  };
}

/** Calls a unary method of `Service`; rejects with {@link ApiError}. */
export class ApiCaller<Service> {
  readonly read: Ask<Service> = (method, request) => this.call(method, request, false);
  readonly write: Ask<Service> = (method, request) => this.call(method, request, true);
  /** Makes a write that can wait for as long as the call that it serves. */
  readonly wait: Ask<Service> = (method, request) => this.call(method, request, true, Infinity);

  constructor(
    private readonly client: Client,
    private readonly timeoutMs: number,
    private readonly token: () => string = () => '',
    private readonly sender?: Sender,
    private readonly tenant?: Partial<Tenant>,
  ) {}

  /** Of a call with the present token. */
  metadata(): Metadata {
    return withTenant(withSender(withToken(new Metadata(), this.token()), this.sender), this.tenant);
  }

  /** A stream has no deadline, so it would wait for as long as TCP tries to connect. This one fails like a call. */
  limited<Wire>(call: ClientReadableStream<Wire>): ClientReadableStream<Wire> {
    const timer = systemClock.setTimer(this.timeoutMs, () => {
      if (this.client.getChannel().getConnectivityState(false) === connectivityState.CONNECTING)
        call.emit('error', { code: status.UNAVAILABLE, details: 'no connection was established in time' });
    });
    for (const event of ['metadata', 'status']) call.once(event, () => timer.cancel());
    return call;
  }

  private async call<Response>(
    method: string,
    request: unknown,
    isWrite: boolean,
    timeoutMs = this.timeoutMs,
  ): Promise<Response> {
    try {
      const { client, sender } = this;
      return await callUnary<unknown, Response>(client, method, request, timeoutMs, this.metadata(), sender?.call);
    } catch (thrown) {
      throw apiErrorFromStatus(thrown, isWrite);
    }
  }
}
