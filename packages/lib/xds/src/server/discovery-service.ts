import type { EventEmitter } from 'node:events';
import { senderNode, senderOf, tokenOf, type DiscoveryProto, type Implementation } from '@tribune/protocol';
import { EnvoyStream, type EnvoyConnection, type EnvoyRequest } from './envoy-stream';
import { GrpcClientStream } from './grpc-client-stream';
import type { XdsCollaborators, XdsOptions } from './proxy-configuration';
import type { ReportCollaborators } from './rejection-report';
import { responseToWire } from './wire';

export interface DiscoveryCollaborators extends XdsCollaborators, ReportCollaborators {
  /** Called with each new stream, and with its end. @default nothing */
  readonly connected?: (change: 1 | -1) => void;
}

/** The discovery service of proxies and gRPC clients. Agents pass on the streams of their proxies, and say which node they are. */
export function discoveryService(
  options: XdsOptions,
  collaborators: DiscoveryCollaborators,
): Implementation<DiscoveryProto['AggregatedDiscoveryService']> {
  return {
    deltaAggregatedResources(call) {
      count(call, collaborators);
      const agent = senderOf(call).relayed;
      const envoy: EnvoyConnection = {
        token: tokenOf(call),
        agentNode: senderNode(agent ?? { node: '', address: '' }),
        agentDefault: agent?.defaultIntention,
        write: (response) => void call.write(responseToWire(response)),
        refuse: (code, details) => void call.emit('error', { code, details }),
      };
      const stream = new EnvoyStream(envoy, options, collaborators);
      call.on('data', (request: EnvoyRequest) => stream.receive(request));
      call.on('end', () => call.end());
      // An Envoy that goes away is no error.
      call.on('error', () => undefined);
      for (const event of ['cancelled', 'close', 'end'] as const) call.on(event, () => stream.close());
    },
    streamAggregatedResources(call) {
      count(call, collaborators);
      return new GrpcClientStream(call, options, collaborators);
    },
  };
}

function count(call: EventEmitter, { connected }: DiscoveryCollaborators): void {
  connected?.(1);
  let isOpen = true;
  const end = (): void => {
    if (isOpen) connected?.(-1);
    isOpen = false;
  };
  for (const event of ['cancelled', 'close', 'end'] as const) call.on(event, end);
}
