import type { Duplex } from 'node:stream';
import type { Form } from '@tribune/consul-data/forms';
import { MsgpackWriter, unpackFirst, type PackedMap } from '@tribune/formats/msgpack';
import { every, systemClock, type Timer } from '@tribune/platform';
import { MessageEnd } from '../transport/message-end';
import { YamuxSession } from '../transport/yamux-session';

/** While calls run, the server has to be heard this often. Milliseconds. */
const SILENCE_MS = 1_500;

/** What a server of Consul answers in the place of a result. */
export class RemoteError extends Error {
  override readonly name = 'RemoteError';
}

/** Calls at a server of Consul: many at the same time, each on a stream of its own. */
export class RemoteCalls {
  private readonly session: YamuxSession;
  private running = 0;
  private timer: Timer | undefined;
  private hasHeard = true;
  private sequence = 0;

  constructor(private readonly connection: Duplex) {
    const refuse = (stream: Duplex): void => void stream.destroy();
    this.session = new YamuxSession(connection, refuse, () => connection.destroy());
    connection.on('data', () => (this.hasHeard = true));
    connection.once('close', () => this.timer?.cancel());
  }

  get isOpen(): boolean {
    return !this.connection.destroyed && this.session.hasIds;
  }

  /** Calls `listener` when no more calls are possible. */
  onceClosed(listener: () => void): void {
    this.connection.once('close', listener);
  }

  close(): void {
    this.connection.destroy();
  }

  async call<Answer>(
    method: string,
    [form, request]: readonly [Form<unknown>, object],
    answer: Form<Answer>,
    signal?: AbortSignal,
  ): Promise<Answer> {
    const message = new MsgpackWriter()
      .map(2)
      .raw('Seq')
      .integer(++this.sequence)
      .raw('ServiceMethod')
      .raw(method);
    form.write(request, message);
    return answer.read(unpackFirst(await this.relay(message.finish(), signal), 1)[0]!);
  }

  /** Sends a header and a request that are encoded already. Resolves with the encoded result. */
  async relay(message: Buffer, signal?: AbortSignal): Promise<Buffer> {
    this.begin();
    try {
      return await exchange(this.session.dial(), message, signal);
    } finally {
      this.end();
    }
  }

  private begin(): void {
    if (this.running++ > 0) return;
    this.hasHeard = true;
    this.timer = every(systemClock, SILENCE_MS, () => {
      if (!this.hasHeard) return this.close();
      this.hasHeard = false;
      this.session.ping();
    });
  }

  private end(): void {
    if (--this.running === 0) this.timer?.cancel();
  }
}

/** A header and a structure, as the request. */
const VALUES = 2;

function exchange(stream: Duplex, message: Buffer, signal: AbortSignal | undefined): Promise<Buffer> {
  const end = new MessageEnd(VALUES);
  const pieces: Buffer[] = [];
  return new Promise((resolve, reject) => {
    const cancel = (): void => void stream.destroy();
    const settled = (): void => signal?.removeEventListener('abort', cancel);
    signal?.addEventListener('abort', cancel, { once: true });
    stream.once('close', () => {
      settled();
      reject(new Error('EOF'));
    });
    stream.on('data', (piece: Buffer) => {
      pieces.push(piece);
      try {
        if (end.find(piece) === undefined) return;
        settled();
        // The server then ends its half, too.
        stream.end();
        resolve(resultIn(Buffer.concat(pieces)));
      } catch (error) {
        reject(error as Error);
        if (!(error instanceof RemoteError)) stream.destroy();
      }
    });
    stream.write(message);
  });
}

function resultIn(message: Buffer): Buffer {
  const [header] = unpackFirst(message, 1);
  const error = String((header as PackedMap).get('Error') ?? '');
  if (error !== '') throw new RemoteError(error);
  return message.subarray(new MessageEnd(1).find(message));
}
