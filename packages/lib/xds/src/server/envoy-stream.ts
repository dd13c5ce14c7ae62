import { status } from '@grpc/grpc-js';
import { type Grant } from '@tribune/acl';
import { isAllowedByDefault, partitionOfName, type DefaultIntention } from '@tribune/model';
import { messageOf, type Timer } from '@tribune/platform';
import type { DiscoveryProto, Received } from '@tribune/protocol';
import { localName, readable, type StoredName } from '@tribune/tenancy';
import { SECTION_TRIALS } from '../codec/sections';
import { DeltaStream } from '../delta/delta-stream';
import type { DeltaResponse } from '../delta/messages';
import { clientTenant } from './client-tenant';
import { ProxyConfiguration, type ProxyKey, type XdsCollaborators, type XdsOptions } from './proxy-configuration';
import { refusalLogOf } from './refusal-log';
import { RejectionReport, type ReportCollaborators } from './rejection-report';
import { statusOf } from './status';
import { envoyVersionOf, nodeNameOf, requestFromWire, tenantInNode } from './wire';
import { withGrant } from './with-grant';

export type EnvoyRequest = Received<DiscoveryProto['DeltaDiscoveryRequest']>;

/** The way to one Envoy: a gRPC call, or a stream in the tunnel from the agent. */
export interface EnvoyConnection {
  readonly token: string;
  /** The stored name of the agent that Envoy is connected to. Only this service's sender has its partition. */
  readonly agentNode: StoredName;
  /** That agent's default for the calls that no intention matches. */
  readonly agentDefault?: DefaultIntention | undefined;
  write(response: DeltaResponse): void;
  refuse(code: status, details: string): void;
}

/** Without a reason, each abort would create an exception with a stack trace. */
const CLOSED = new Error('the stream has ended');
/** A port can become free, and a file can appear, without any change of the configuration. */
const RETRY_MS = 30_000;

/** The connection of one Envoy, from its first request to its end. */
export class EnvoyStream {
  private readonly delta = new DeltaStream(SECTION_TRIALS);
  private readonly ended = new AbortController();
  private proxy = '';
  private report: RejectionReport | undefined;
  private retry: Timer | undefined;

  constructor(
    private readonly envoy: EnvoyConnection,
    private readonly options: XdsOptions,
    private readonly collaborators: XdsCollaborators & ReportCollaborators,
  ) {}

  /** Envoy has gone away. */
  close(): void {
    this.retry?.cancel();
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
    if (this.delta.wantsTooMany(request.kind))
      return this.fail(status.RESOURCE_EXHAUSTED, `the proxy has subscribed to too many ${request.kind}`);
    if (request.nonce !== '' || request.unsubscribe.length > 0) this.noteRejections();
    this.send();
  }

  private noteRejections(): void {
    const { all } = this.delta.rejections;
    this.report?.replace(all);
    if (all.length === 0) return;
    this.retry ??= this.collaborators.clock.setTimer(RETRY_MS, () => {
      this.retry = undefined;
      this.delta.retry();
      this.send();
    });
  }

  private async follow(wire: Received<DiscoveryProto['Node']>): Promise<void> {
    const { collaborators, ended } = this;
    const options = withAgentDefault(this.options, this.envoy);
    try {
      const { node, id } = await withGrant(collaborators, this.envoy.token, (grant) =>
        this.registrationOf(wire, grant),
      );
      const proxy = { node, id, token: this.envoy.token, envoyVersion: envoyVersionOf(wire) };
      this.report = new RejectionReport({ node, proxy: id }, collaborators);
      await new ProxyConfiguration(proxy, options, collaborators, ended.signal).follow((resources) => {
        this.delta.replace(resources);
        this.send();
      });
    } catch (thrown) {
      if (!ended.signal.aborted) this.fail(statusOf(thrown), readable(messageOf(thrown)));
    }
  }

  /** A proxy that names no node runs on that of its agent, and so in the agent's partition. */
  private registrationOf(wire: Received<DiscoveryProto['Node']>, grant: Grant): Pick<ProxyKey, 'node' | 'id'> {
    const { agentNode } = this.envoy;
    const node = nodeNameOf(wire);
    const named = tenantInNode(wire);
    const partition = named.partition || (node === '' ? partitionOfName(agentNode) : '');
    const client = clientTenant({ ...named, partition }, grant, this.collaborators.view);
    return { node: client.node(node || localName(agentNode)), id: client.name(wire.id) };
  }

  private send(): void {
    for (let response = this.delta.next(); response; response = this.delta.next()) this.envoy.write(response);
  }

  private fail(code: status, details: string): void {
    const fields = { proxy: this.proxy, reason: details };
    refusalLogOf(this.collaborators).add(code, 'the connection of a proxy was refused', fields);
    this.close();
    this.envoy.refuse(code, details);
  }
}

function withAgentDefault(options: XdsOptions, { agentDefault }: EnvoyConnection): XdsOptions {
  const isAllowed = isAllowedByDefault(options.isAllowedByDefault ? 'allow' : 'deny', agentDefault);
  return isAllowed === options.isAllowedByDefault ? options : { ...options, isAllowedByDefault: isAllowed };
}
