import { Readable } from 'node:stream';
import type { Client, ClientDuplexStream } from '@grpc/grpc-js';
import { pause } from '../transport/backoff';
import { resumed } from '../transport/follow';
import { Attempts } from './attempts';
import { type CallOptions, type Given, messagesOf, type Method } from './call';
import type { Connection } from './connection';
import type { HoldRequest, Instance } from './proto/lease';

type Request = Given<HoldRequest>;

const HEARTBEATS_PER_TTL = 3;

/** Holds a lease, and moves it to another agent when necessary. That also happens while the caller reads no responses. */
export async function* held(
  connection: Connection,
  method: Method,
  requests: AsyncIterable<Request>,
  { signal }: CallOptions = {},
): AsyncGenerator<Instance> {
  const attempts = new Attempts(connection, signal);
  const responses = new Readable({ objectMode: true, read: () => undefined });
  const hold = new Hold(connection, method, attempts, (instance) => responses.push(instance));
  const fail = (error: Error): void => {
    responses.destroy(error);
    attempts.end();
  };
  hold.send(requests).catch(fail);
  hold.keep().then(() => responses.push(null), fail);
  try {
    yield* responses;
  } finally {
    attempts.end();
  }
}

class Hold {
  /** What a new stream has to say first. */
  private wanted: Request = {};
  private instance: Instance | undefined;
  private call: ClientDuplexStream<object, object> | undefined;
  /** It is set while a registration awaits its response. */
  private confirm: (() => void) | undefined;
  private isReleased = false;

  constructor(
    private readonly connection: Connection,
    private readonly method: Method,
    private readonly attempts: Attempts,
    private readonly respond: (instance: Instance) => void,
  ) {
    attempts.signal.addEventListener('abort', () => this.confirm?.());
  }

  /** Sends each request after the response to the previous one. */
  async send(requests: AsyncIterable<Request>): Promise<void> {
    for await (const request of requests) {
      if (this.attempts.signal.aborted) return;
      this.wanted = { drainMs: request.drainMs, registration: request.registration ?? this.wanted.registration };
      if (request.release) break;
      this.call?.write(request);
      if (request.registration) await new Promise<void>((resolve) => (this.confirm = resolve));
    }
    this.isReleased = true;
    // The lease ends with its TTL anyway, so a shutdown does not wait for an outage to end.
    this.attempts.limit();
    this.release();
  }

  private release(): void {
    this.call?.end({ release: true, drainMs: this.wanted.drainMs });
  }

  /** Opens one stream after another, until the instance is released. */
  async keep(): Promise<void> {
    const { attempts, connection } = this;
    const open = (): AsyncIterable<boolean> => connection.agents.read((client) => this.holdAt(client), attempts.signal);
    for await (const isOver of resumed(open, attempts)) if (isOver) return;
  }

  /** Yields after each response and at the end, with whether the instance is released. */
  private async *holdAt(client: Client): AsyncGenerator<boolean> {
    const { path, requestSerialize, responseDeserialize } = this.method;
    const { signal } = this.attempts;
    const metadata = this.connection.metadataFor();
    const call = (this.call = client.makeBidiStreamRequest(path, requestSerialize, responseDeserialize, metadata));
    let isRepeated = this.instance !== undefined && !this.confirm;
    call.write({ ...this.firstRequest(), heartbeat: true });
    if (this.isReleased) this.release();
    let beating: AbortController | undefined;
    try {
      for await (const instance of messagesOf<Instance>(call, signal)) {
        // Each response can have another TTL.
        beating?.abort();
        void this.beat(instance.ttlMs, (beating = new AbortController()).signal);
        this.received(instance, isRepeated);
        isRepeated = false;
        yield false;
      }
    } finally {
      beating?.abort();
      this.call = undefined;
    }
    yield this.isReleased;
  }

  private async beat(ttlMs: number, signal: AbortSignal): Promise<void> {
    while (!signal.aborted && !this.isReleased) {
      this.call?.write({ heartbeat: true, drainMs: this.wanted.drainMs });
      await pause(ttlMs / HEARTBEATS_PER_TTL, signal);
    }
  }

  private firstRequest(): Request {
    const { wanted, instance } = this;
    return instance
      ? { ...wanted, registration: { ...wanted.registration, id: instance.id, lease: instance.lease } }
      : wanted;
  }

  /** The response to a repeated registration is news only if the address has changed. */
  private received(instance: Instance, isRepeated: boolean): void {
    if (!this.isReleased) this.attempts.succeeded();
    if (!isRepeated || instance.address !== this.instance?.address) this.respond(instance);
    this.instance = instance;
    if (isRepeated) return;
    this.confirm?.();
    this.confirm = undefined;
  }
}
