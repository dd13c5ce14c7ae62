import { status } from '@grpc/grpc-js';
import { messageOf } from '@tribune/platform';
import type { DiscoveryProto, Received, Sent } from '@tribune/protocol';
import { DeltaStream } from '../delta/delta-stream';
import { ProxyConfiguration, type XdsCollaborators, type XdsOptions } from './proxy-configuration';
import { RejectionReport, type ReportCollaborators } from './rejection-report';
import { statusOf } from './status';
import { envoyVersionOf, nodeNameOf, requestFromWire, responseToWire } from './wire';

export type EnvoyRequest = Received<DiscoveryProto['DeltaDiscoveryRequest']>;

/** The way to one Envoy: a gRPC call, or a stream in the tunnel from the agent. */
export interface EnvoyConnection {
  readonly token: string;
  /** The node of the agent that Envoy is connected to. */
  readonly agentNode: string;
  write(response: Sent<DiscoveryProto['DeltaDiscoveryResponse']>): void;
  refuse(code: status, details: string): void;
}

/** Without a reason, each abort would create an exception with a stack trace. */
const CLOSED = new Error('the stream has ended');

/** The connection of one Envoy, from its first request to its end. */
export class EnvoyStream {
  private readonly delta = new DeltaStream();
  private readonly ended = new AbortController();
  private proxy = '';
  private report: RejectionReport | undefined;

  constructor(
    private readonly envoy: EnvoyConnection,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators & ReportCollaborators,
  ) {}

  /** Envoy has gone away. */
  close(): void {
    this.ended.abort(CLOSED);
  }

  receive(wire: EnvoyRequest): void {
    if (this.ended.signal.aborted) return;
    if (this.proxy === '') {
      if (!wire.node?.id) return this.fail(status.INVALID_ARGUMENT, 'the first request must have a node with an id');
      this.proxy = wire.node.id;
      void this.follow(wire.node);
    }
    const request = requestFromWire(wire);
    if (!request) return;
    this.delta.receive(request);
    if (request.nonce !== '') this.report?.replace(this.delta.rejections.all);
    this.send();
  }

  private async follow(wire: Received<DiscoveryProto['Node']>): Promise<void> {
    const { options, collaborators, ended } = this;
    const node = nodeNameOf(wire) || this.envoy.agentNode;
    const proxy = { node, id: wire.id, token: this.envoy.token, envoyVersion: envoyVersionOf(wire) };
    this.report = new RejectionReport({ node, proxy: wire.id }, collaborators);
    try {
      await new ProxyConfiguration(proxy, options, collaborators, ended.signal).follow((resources) => {
        this.delta.replace(resources);
        this.send();
      });
    } catch (thrown) {
      if (!ended.signal.aborted) this.fail(statusOf(thrown), messageOf(thrown));
    }
  }

  private send(): void {
    for (let response = this.delta.next(); response; response = this.delta.next())
      this.envoy.write(responseToWire(response));
  }

  private fail(code: status, details: string): void {
    this.collaborators.logger.warn('the connection of a proxy was refused', { proxy: this.proxy, reason: details });
    this.close();
    this.envoy.refuse(code, details);
  }
}
