/**
 * Other datacenters and peered clusters: connections to them, and what is copied from them.
 * @packageDocumentation
 */
export { Duties } from './duties';
export { Datacenters } from './datacenters/datacenters';
export { JsonCatalog } from './datacenters/json-catalog';
export { PrimaryDatacenter } from './datacenters/primary-datacenter';
export { RemoteWrites } from './datacenters/remote-writes';
export { otherDatacenter, type RemoteCatalogs } from './datacenters/remote-catalogs';
export { SharedWatches } from './datacenters/shared-watches';
export { roundTrip } from './datacenters/distances';
export { GatewayDialer } from './datacenters/gateway-dialer';
export { GatewayRoutes } from './datacenters/gateway-routes';
export { ImportsUnknown, requireImports, unknownImports } from './peering/migrated-imports';
export { mayReadImported, ofPeer, PeerReads } from './peering/peer-reads';
export { certificateAdvice } from './peering/stream/advice';
export { exchangeSecret, statusOf } from './peering/stream/dialing';
export { importedNames } from './peering/stream/imported-rows';
export { importedTables } from './peering/stream/imported-tables';
export { hasWildcard, namedExports } from './peering/stream/own-exports';
export { peerStatus, type PeerStreams } from './peering/stream/peer-streams';
export { gatewaysToPeers, PeeringContact, type ContactOptions } from './peering/peering-contact';
export { PeeringRows } from './peering/stream/peering-rows';
export { trustDomainIn } from './peering/stream/trust-domain';
export {
  peeringNamed,
  peeringOf,
  shownPeering,
  stateIn,
  type PeerContact,
  type Peering,
  type PeerStatus,
} from './peering/peering';
export { exposedAddress } from './peering/encryption';
export { contactOf, decodePeeringToken, encodePeeringToken, type PeeringToken } from './peering/peering-token';
export { ServerWrites } from './replication/server-writes';
export { TokenLookup } from './replication/primary/token-lookup';
export { FROM_PRIMARY, type PrimaryStatus } from './replication/primary/status';
export { statusNamed, type ReplicationStatus } from './replication/status-record';
export { SinglePass } from './replication/kv/single-pass';
export { nameIn, ruleId, type ReplicationRule } from './replication/kv/rule';
export { TokenCopier } from './replication/acl/token-copier';
export { PrimarySource } from './replication/primary/primary-source';
export { BOOTSTRAP_HEADER } from './replication/source/remote-source';
export { Source } from './replication/source/source';
