import type { GrpcCall, GrpcConnections } from './grpc';
import type { Agent, Headers, Response } from './messages';

const SERVICE = 'envoy.service.discovery.v3.AggregatedDiscoveryService';
export const XDS_OF_ENVOY = `${SERVICE}/DeltaAggregatedResources`;
export const XDS_OF_GRPC_CLIENTS = `${SERVICE}/StreamAggregatedResources`;

const typeUrl = (type: string): string => `type.googleapis.com/envoy.config.${type}`;
const CLUSTERS = typeUrl('cluster.v3.Cluster');
const ENDPOINTS = typeUrl('endpoint.v3.ClusterLoadAssignment');
const LISTENERS = typeUrl('listener.v3.Listener');
const SECRETS = 'type.googleapis.com/envoy.extensions.transport_sockets.tls.v3.Secret';
const ROUTES = typeUrl('route.v3.RouteConfiguration');

/** An xDS client describes itself with an ID and metadata, such as `node_name` and `namespace`. */
export interface XdsNode {
  readonly id: string;
  readonly metadata: Readonly<Record<string, string>>;
}

function nodeOf({ id, metadata }: XdsNode): object {
  const fields = Object.entries(metadata).map(([name, stringValue]) => [name, { stringValue }]);
  return { id, metadata: { fields: Object.fromEntries(fields) } };
}

/** Returns the next response of a type, and acknowledges all on the way. */
async function nextOfType(call: GrpcCall, type: string, acknowledgement: (response: any) => object): Promise<any[]> {
  for (let response; (response = await call.next());) {
    call.write(acknowledgement(response));
    if (response.typeUrl === type) return response.resources ?? [];
  }
  return [];
}

/** Fetches the clusters, endpoints, listeners, routes and certificates of a proxy, as Envoy does. */
export async function proxyResources(
  grpc: GrpcConnections,
  agent: Agent,
  headers: Headers,
  node: XdsNode,
): Promise<Response> {
  const call = grpc.open(agent, XDS_OF_ENVOY, headers);
  const fetch = async (type: string, resourceNamesSubscribe: readonly string[] = []): Promise<string[]> => {
    call.write({ node: nodeOf(node), typeUrl: type, resourceNamesSubscribe });
    const resources = await nextOfType(call, type, (one) => ({ typeUrl: one.typeUrl, responseNonce: one.nonce }));
    return resources.map(({ name }) => name);
  };
  // The server reports an unknown name as removed, so each request gets a response.
  await fetch(ENDPOINTS, ['unknown', ...(await fetch(CLUSTERS))]);
  const listeners = await fetch(LISTENERS);
  await fetch(ROUTES, ['unknown', ...listeners.map((name) => name.replace(/:[\d.]+:\d+$/, ''))]);
  await fetch(SECRETS, ['unknown', ...(call.bytes.toString('latin1').match(/leaf~[\w./-]+/g) ?? [])]);
  return call.finish();
}

/** Fetches the listener and the routes of a service, as a gRPC client with the target `xds:///<service>` does. */
export async function serviceResources(
  grpc: GrpcConnections,
  agent: Agent,
  headers: Headers,
  node: XdsNode,
  service: string,
): Promise<Response> {
  const call = grpc.open(agent, XDS_OF_GRPC_CLIENTS, headers);
  const resourceNames = [service];
  for (const type of [LISTENERS, ROUTES]) {
    call.write({ node: nodeOf(node), typeUrl: type, resourceNames });
    const acknowledgement = (one: any): object => ({ typeUrl: one.typeUrl, responseNonce: one.nonce, resourceNames });
    if ((await nextOfType(call, type, acknowledgement)).length === 0) break;
  }
  return call.finish();
}
