import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Client, credentials, Metadata, status, type ClientDuplexStream, type ServiceError } from '@grpc/grpc-js';
import { loadSync, type MethodDefinition, type ServiceDefinition } from '@grpc/proto-loader';
import { ROOT, WAIT_MAX_MS } from '@tribune/testkit';
import { servicesAt } from '../../../src/plain-grpc';
import { headerOptions, type Agent, type Headers, type Response } from './messages';
import { hasMore, joinedParts } from './pages';

const PROTO = join(ROOT, 'proto');
const definitions = readdirSync(PROTO, { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.proto'))
  .map((file) => loadSync(file, { includeDirs: [PROTO], longs: String, enums: String, bytes: String }));
const services = Object.assign({}, ...definitions) as Record<string, ServiceDefinition | undefined>;

/** Returns the methods that an agent serves on its public port, such as `tribune.kv.v1.KV/Get`. */
export async function publicMethods({ ports }: Agent): Promise<readonly string[]> {
  const names = await servicesAt(ports.grpc);
  return names.flatMap((service) => Object.keys(services[service] ?? {}).map((method) => `${service}/${method}`));
}

const HTTP_STATUS: Partial<Record<status, number>> = {
  [status.INVALID_ARGUMENT]: 400,
  [status.FAILED_PRECONDITION]: 400,
  [status.UNAUTHENTICATED]: 403,
  [status.PERMISSION_DENIED]: 403,
  [status.NOT_FOUND]: 404,
  [status.RESOURCE_EXHAUSTED]: 429,
};

/** As in Consul, some methods report a denial only in words. */
const statusOfError = ({ code, details }: ServiceError): number =>
  HTTP_STATUS[code] ?? (/Permission denied|ACL not found/.test(details) ? 403 : 500);

/** A transaction reports the errors of its operations in a message. */
const statusOfResult = (message: any): number =>
  message?.errors ? (/Permission denied/.test(message.errors[0].what) ? 403 : 409) : 200;

/** grpc-js records the stack of each call and prints it when the call is refused or cancelled, for which Jest reads source maps. */
function withoutStack<T>(call: () => T): T {
  const { stackTraceLimit } = Error;
  Error.stackTraceLimit = 0;
  try {
    return call();
  } finally {
    Error.stackTraceLimit = stackTraceLimit;
  }
}

/** One call of any kind. On the wire, each is a stream in both directions. */
export class GrpcCall {
  private readonly sent: object[] = [];
  private readonly received: Buffer[] = [];
  private readonly messages: unknown[] = [];
  private readonly arriving: AsyncIterator<Buffer>;
  private error: ServiceError | undefined;
  private isKeptOpen = false;

  constructor(
    readonly method: MethodDefinition<object, object>,
    private readonly stream: ClientDuplexStream<object, Buffer>,
    private readonly command: (data: string) => string,
  ) {
    this.arriving = stream.on('error', () => undefined)[Symbol.asyncIterator]();
  }

  /** All messages that have been read, as they arrived. */
  get bytes(): Buffer {
    return Buffer.concat(this.received);
  }

  write(message: object): this {
    this.sent.push(message);
    this.stream.write(message);
    if (!this.method.requestStream) this.stream.end();
    return this;
  }

  /** Returns the next message, or undefined after the last one. */
  async next(): Promise<any> {
    try {
      const { done, value } = await this.arriving.next();
      if (done) return undefined;
      this.received.push(value);
      this.messages.push(this.method.responseDeserialize(value));
      return this.messages.at(-1);
    } catch (error) {
      this.error = error as ServiceError;
      return undefined;
    }
  }

  /** Leaves it to the server to end the call. The returned function reads it to that end. */
  keepOpen(): () => Promise<Response> {
    this.isKeptOpen = true;
    return async () => {
      while (await this.next());
      return this.finish();
    };
  }

  /** Ends the call, and returns what has been read. */
  finish(): Response {
    const { error } = this;
    if (!this.isKeptOpen) this.stream.cancel();
    return {
      status: error ? statusOfError(error) : statusOfResult(this.messages[0]),
      headers: {},
      body: error ? `${status[error.code]}: ${error.details}` : JSON.stringify(joinedParts(this.messages)),
      bytes: this.bytes,
      replay: () => this.command(this.sent.map((message) => JSON.stringify(message).slice(0, 400)).join(' ')),
    };
  }
}

/** Clients of the agents' gRPC ports with TLS, which know only the files in `proto/`. */
export class GrpcConnections {
  private readonly clients = new Map<string, Client>();

  /** `bridge` is the address of a bridge to the agent's RPC port, for the methods that Consul's agents call there. */
  open(agent: Agent, name: string, headers: Headers, bridge?: string): GrpcCall {
    const address = bridge ?? `127.0.0.1:${agent.ports.grpc_tls}`;
    const [service, methodName] = name.split('/') as [string, string];
    const method = services[service]![methodName] as MethodDefinition<object, object>;
    const metadata = new Metadata();
    for (const [header, value] of Object.entries(headers)) metadata.set(header, value);
    const client = this.clientOf(address, bridge ? undefined : agent.tls.ca);
    const stream = withoutStack(() =>
      client.makeBidiStreamRequest(method.path, method.requestSerialize, (bytes) => bytes, metadata, {
        deadline: Date.now() + WAIT_MAX_MS,
      }),
    );
    const command = (data: string): string =>
      `grpcurl -insecure${headerOptions(headers)} -d '${data}' ${address} ${name} # ${agent.role}`;
    return new GrpcCall(method, stream, command);
  }

  /** Returns the response, or the first event of a stream. */
  async send(agent: Agent, name: string, headers: Headers, request: object): Promise<Response> {
    const call = this.open(agent, name, headers).write(request);
    let message = await call.next();
    while (hasMore(message)) message = await call.next();
    // A single response is read to its end, because a server limits how many calls a client may cancel.
    if (message && !call.method.responseStream) await call.next();
    return call.finish();
  }

  close(): void {
    for (const client of this.clients.values()) client.close();
  }

  private clientOf(address: string, ca: Buffer | undefined): Client {
    const options = {
      'grpc.ssl_target_name_override': 'localhost',
      'grpc.enable_http_proxy': 0,
      'grpc.max_receive_message_length': -1,
    };
    if (!this.clients.has(address))
      this.clients.set(
        address,
        new Client(address, ca ? credentials.createSsl(ca) : credentials.createInsecure(), options),
      );
    return this.clients.get(address)!;
  }
}
