import { connect, type ClientHttp2Session, type ClientHttp2Stream } from 'node:http2';
import type { SecureContext } from 'node:tls';
import { DISCOVERY_SERVICE, loadService, type DiscoveryProto, type Received } from '@tribune/protocol';
import { SERVER_NAME } from '../plan';

export type XdsResponse = Received<DiscoveryProto['DeltaDiscoveryResponse']>;

export interface XdsTarget {
  /** `host:port` */
  readonly address: string;
  readonly token: string;
  readonly secureContext: SecureContext;
}

/** A gRPC message begins with a flag and its length. */
const HEAD_BYTES = 5;
const method = () => loadService(DISCOVERY_SERVICE).definition['DeltaAggregatedResources']!;

/** One TLS connection with one delta xDS stream. It uses plain HTTP/2, as thousands of grpc-js channels would outweigh the servers. */
export class XdsConnection {
  private readonly session: ClientHttp2Session;
  private readonly stream: ClientHttp2Stream;
  private pending: Buffer = Buffer.alloc(0);

  constructor(
    { address, token, secureContext }: XdsTarget,
    private readonly events: { received(response: XdsResponse): void; closed(): void },
  ) {
    // Verifying the server's certificate would double the load generator's CPU time for a handshake.
    this.session = connect(`https://${address}`, { secureContext, servername: SERVER_NAME, rejectUnauthorized: false });
    this.stream = this.session.request({
      ':method': 'POST',
      ':path': method().path,
      'content-type': 'application/grpc',
      te: 'trailers',
      'x-consul-token': token,
    });
    // The event `close` follows each error.
    this.session.on('error', () => undefined);
    this.stream.on('error', () => undefined).on('data', (chunk: Buffer) => this.read(chunk));
    this.stream.on('end', () => this.close());
    this.stream.on('close', () => {
      this.close();
      events.closed();
    });
  }

  send(request: object): void {
    const message = method().requestSerialize(request);
    const head = Buffer.alloc(HEAD_BYTES);
    head.writeUInt32BE(message.length, 1);
    if (this.stream.writable) this.stream.write(Buffer.concat([head, message]));
  }

  close(): void {
    this.session.destroy();
  }

  private read(chunk: Buffer): void {
    this.pending = this.pending.length === 0 ? chunk : Buffer.concat([this.pending, chunk]);
    while (this.pending.length >= HEAD_BYTES) {
      const end = HEAD_BYTES + this.pending.readUInt32BE(1);
      if (this.pending.length < end) return;
      const message = this.pending.subarray(HEAD_BYTES, end);
      this.pending = end === this.pending.length ? Buffer.alloc(0) : this.pending.subarray(end);
      this.events.received(method().responseDeserialize(message) as XdsResponse);
    }
  }
}
