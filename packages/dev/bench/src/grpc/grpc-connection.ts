import { connect, type ClientHttp2Session, type ClientHttp2Stream, type IncomingHttpHeaders } from 'node:http2';
import { join } from 'node:path';
import { loadSync, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader';
import { ROOT } from '@tribune/testkit';
import type { Endpoint } from './application';

const FILES = ['tribune/kv/v1/kv.proto', 'tribune/session/v1/session.proto', 'etcd-kv.proto', 'etcd-lock.proto'];
const services = loadSync(FILES, { includeDirs: [join(ROOT, 'proto'), join(__dirname, '../../proto')], longs: String });
const PREFIX_BYTES = 5;

function methodOf(name: string): MethodDefinition<object, object> {
  const [service = '', method = ''] = name.split('/');
  return (services[service] as ServiceDefinition)[method]!;
}

/** A gRPC client that costs about as little as `node:https` does. */
export class GrpcConnection {
  private readonly session: ClientHttp2Session;

  constructor(private readonly endpoint: Endpoint) {
    this.session = connect(`https://127.0.0.1:${endpoint.port}`, { ca: endpoint.ca, servername: 'localhost' });
    // Its streams report the error.
    this.session.on('error', () => undefined);
  }

  call<Response>(name: string, request: object): Promise<Response> {
    const method = methodOf(name);
    return new Promise((resolve, reject) => {
      const chunks: Buffer[] = [];
      let status: IncomingHttpHeaders = {};
      const keep = (headers: IncomingHttpHeaders): void => void (status = headers);
      const stream = this.open(method, request).on('error', reject).on('response', keep).on('trailers', keep);
      stream.on('data', (chunk: Buffer) => chunks.push(chunk));
      stream.on('end', () => {
        if (status['grpc-status'] !== '0') reject(new Error(`${name}: ${String(status['grpc-message'])}`));
        else resolve(method.responseDeserialize(Buffer.concat(chunks).subarray(PREFIX_BYTES)) as Response);
      });
    });
  }

  /** Returns a function that closes the connection. */
  stream(name: string, request: object, received: (bytes: Buffer) => void): () => void {
    this.open(methodOf(name), request).on('data', received);
    return () => this.close();
  }

  close(): void {
    this.session.destroy();
  }

  private open(
    { path, requestSerialize, requestStream }: MethodDefinition<object, object>,
    request: object,
  ): ClientHttp2Stream {
    const frame = Buffer.concat([Buffer.alloc(PREFIX_BYTES), requestSerialize(request)]);
    frame.writeUInt32BE(frame.length - PREFIX_BYTES, 1);
    const authorization = this.endpoint.token || undefined;
    const stream = this.session.request({
      ':method': 'POST',
      ':path': path,
      'content-type': 'application/grpc',
      te: 'trailers',
      authorization,
    });
    if (requestStream) stream.write(frame);
    else stream.end(frame);
    return stream;
  }
}
