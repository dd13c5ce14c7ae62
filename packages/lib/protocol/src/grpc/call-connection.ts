import type { ClientDuplexStream, ServerDuplexStream } from '@grpc/grpc-js';
import { declareSize } from '@tribune/platform';
import type { Received, Sent, TunnelProto } from './messages';
import { VirtualSocket } from './virtual-socket';

type Bytes = Sent<TunnelProto['Bytes']>;
type TunnelCall = ClientDuplexStream<Bytes, Bytes> | ServerDuplexStream<Bytes, Bytes>;

/** Well below the limit of a message, and small enough that other calls of the same channel get their turn. */
const CHUNK_BYTES = declareSize({ name: 'protocol.tunnelChunkBytes', default: 64 << 10, min: 128 });

/** As of a TCP connection: gRPC's own errors are about calls, and whoever sees this one knows of none. */
const lost = (reason: string): Error => Object.assign(new Error(reason), { code: 'ECONNRESET' });

/** A gRPC stream of bytes as a connection that `node:http` can use on both sides. */
export class CallConnection extends VirtualSocket {
  constructor(
    private readonly call: TunnelCall,
    /** Ends the call when the connection is destroyed. */
    private readonly cancel: () => void,
    /** Whether this side can still send after the other has ended. `node:http` expects it of servers only. */
    allowHalfOpen: boolean,
  ) {
    super({ allowHalfOpen });
    // It can fail before or after it has a user, and an error that nobody hears ends the process.
    this.on('error', () => undefined);
    call.on('data', ({ data }: Received<TunnelProto['Bytes']>) => {
      if (!this.push(data)) call.pause();
    });
    let hasEnded = false;
    call.on('end', () => {
      hasEnded = true;
      this.push(null);
    });
    call.on('error', ({ message }: Error) => this.destroy(lost(message)));
    call.on('cancelled', () => this.destroy());
    // What has arrived is still to be read. The stream closes itself after it.
    call.on('close', () => (hasEnded && !allowHalfOpen ? undefined : this.destroy()));
  }

  override _read(): void {
    this.call.resume();
  }

  override _write(bytes: Buffer, _encoding: BufferEncoding, written: (error?: Error | null) => void): void {
    this.send(bytes, written);
  }

  /** `node:http` writes the head and the body of a message together, and they then share one gRPC message. */
  override _writev(parts: { readonly chunk: Buffer }[], written: (error?: Error | null) => void): void {
    this.send(Buffer.concat(parts.map(({ chunk }) => chunk)), written);
  }

  override _final(ended: () => void): void {
    this.call.end();
    ended();
  }

  override _destroy(error: Error | null, destroyed: (error: Error | null) => void): void {
    this.cancel();
    destroyed(error);
  }

  private send(bytes: Buffer, sent: (error?: Error | null) => void): void {
    const length = CHUNK_BYTES.limit(bytes.length);
    const rest = bytes.subarray(length);
    const next = (error?: Error | null): void => {
      this.noteActivity();
      if (error || rest.length === 0) sent(error);
      else this.send(rest, sent);
    };
    this.call.write({ data: bytes.subarray(0, length) }, next);
  }
}
