import { status, type ServerDuplexStream } from '@grpc/grpc-js';
import { messageOf } from '@tribune/platform';
import type { DiscoveryProto, Received, Sent } from '@tribune/protocol';
import { readable } from '@tribune/tenancy';
import { WholeStateStream } from '../grpc-client/whole-state-stream';
import { ClientConfiguration } from './client-configuration';
import { clientOfCall } from './followed-state';
import type { XdsCollaborators, XdsOptions } from './proxy-configuration';
import { refusalLogOf } from './refusal-log';
import { statusOf } from './status';
import { tenantInNode, tokenInNode, wholeRequestFromWire, wholeResponseToWire } from './wire';

type Request = Received<DiscoveryProto['DiscoveryRequest']>;
type Call = ServerDuplexStream<Request, Sent<DiscoveryProto['DiscoveryResponse']>>;

/** Services that one client can use at a time. */
const TARGETS_MAX = 1_024;

/** The connection of one gRPC client that finds services by `xds:///<service>`, without a proxy. */
export class GrpcClientStream {
  private readonly stream = new WholeStateStream();
  private readonly ended = new AbortController();
  private configuration: ClientConfiguration | undefined;

  constructor(
    private readonly call: Call,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators,
  ) {
    call.on('data', (request: Request) => this.receive(request));
    call.on('end', () => call.end());
    // A client that goes away is no error.
    call.on('error', () => undefined);
    for (const event of ['cancelled', 'close', 'end'] as const) call.on(event, () => this.ended.abort());
  }

  private receive(wire: Request): void {
    const request = wholeRequestFromWire(wire);
    if (this.ended.signal.aborted || !request) return;
    const { kind, names } = request;
    if (kind === 'listeners' && names.length > TARGETS_MAX)
      return this.fail(status.RESOURCE_EXHAUSTED, `a client can use ${TARGETS_MAX} services at a time`);
    if (wire.errorDetail)
      this.collaborators.logger.error('a gRPC client has rejected its configuration', {
        ...{ kind, reason: wire.errorDetail.message },
      });
    const before = this.stream.names('listeners');
    this.stream.receive(request);
    if (!this.configuration) this.begin(wire.node);
    else if (this.stream.names('listeners').join() !== before.join()) this.retarget(this.configuration);
    this.send();
  }

  private retarget(configuration: ClientConfiguration): void {
    this.stream.hold();
    configuration.retarget();
  }

  private begin(node: Request['node']): void {
    if (!node) return this.fail(status.INVALID_ARGUMENT, 'the first request must have a node');
    const { token, origin } = clientOfCall(this.call);
    const client = {
      token: token || tokenInNode(node),
      origin,
      tenant: tenantInNode(node),
      locality: node.locality,
      targets: () => this.stream.names('listeners'),
    };
    this.configuration = new ClientConfiguration(client, this.options, this.collaborators, this.ended.signal);
    const used = this.configuration.follow((resources) => {
      this.stream.replace(resources);
      this.send();
    });
    used.catch((thrown: unknown) => {
      if (!this.ended.signal.aborted) this.fail(statusOf(thrown), readable(messageOf(thrown)));
    });
  }

  private send(): void {
    for (let response = this.stream.next(); response; response = this.stream.next())
      this.call.write(wholeResponseToWire(response));
  }

  private fail(code: status, details: string): void {
    refusalLogOf(this.collaborators).add(code, 'the connection of a gRPC client was refused', { reason: details });
    this.ended.abort();
    this.call.emit('error', { code, details });
  }
}
