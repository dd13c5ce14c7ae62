/**
 * The state of the service mesh that one proxy needs, from the tables of the state store.
 * @packageDocumentation
 */
export { proxyState, type ProxyResult, type ProxyState } from './proxy-state';
export { refreshLiveValues } from './live-value';
export type { Message } from './registration/message-text';
export { identityOf, type AccessLogs } from './registration/registration';
export type { ProxySettings, UpstreamSettings } from './registration/settings';
export type { ApiGatewayListener, ApiGatewayState } from './api-gateway/api-gateway';
export type { ListenerCertificate } from './api-gateway/certificates';
export { endpointOf, isNamed, type Endpoint } from './endpoint/endpoint';
export type { InstanceSubset } from './endpoint/subsets';
export type { GatewayBinding } from './gateway/bindings';
export type { GatewayState } from './gateway/gateway-state';
export type { IngressGatewayState, IngressListener, IngressUpstream } from './ingress/ingress-gateway';
export type { ListenerTls, SecretSource } from './gateway/listener-tls';
export type { MeshGatewayState, RemoteDatacenter } from './mesh-gateway/mesh-gateway';
export { replicatedGateways } from './mesh-gateway/replicated-gateways';
export type { NamedServers } from './mesh-gateway/federated-servers';
export { nameAtPeer, type Peer } from './peering/peers';
export { ExportedMesh } from './peering/exported-mesh';
export type { ExportedService, ImportedService } from './mesh-gateway/peered-services';
export type { TerminatedService, TerminatingGatewayState } from './terminating/terminating-gateway';
export { hasIpv6 } from './own-hosts';
export type { CommonState } from './common-state';
export type { Trust } from './trust';
export type { DirectTarget } from './sidecar/direct-targets';
export type { ExposedPath } from './sidecar/exposed-paths';
export type { LocalPort } from './sidecar/local-ports';
export type { LocalService, Sidecar } from './sidecar/sidecar';
export type { Destination, TransparentProxy, VirtualUpstream } from './sidecar/transparent-proxy';
export {
  GATEWAYS,
  type MaybeKnown,
  type ProxyAccess,
  type RemoteDatacenters,
  type RemoteQuestion,
  type Sources,
} from './sources';
export { failoverOrder } from './upstream/failover-order';
export type { LambdaFunction } from './upstream/function';
export type { Binding, BoundUpstream, Upstream, UpstreamTarget } from './upstream/upstream';
export { certificateRootOf, activeRoot } from './certificate-roots';
