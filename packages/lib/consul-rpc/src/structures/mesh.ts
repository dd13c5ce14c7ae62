import * as entries from '@tribune/config-entry';
import {
  formOf,
  anything,
  duration,
  durations,
  flag,
  flags,
  float,
  integer,
  integers,
  list,
  map,
  optional,
  structure,
  text,
  texts,
  time,
} from '@tribune/consul-data/forms';
import * as api from '@tribune/http-api';
import { INDEXES, META, READ } from './read-options';
import {
  accessLogsConfig,
  checkServiceNode,
  envoyExtension,
  exposeConfig,
  gatewayService,
  locality,
  meshGatewayConfig,
  querySource,
  serviceName,
  transparentProxyConfig,
} from './catalog';

/** Consul's structures for the service mesh. Records have the members that the HTTP API describes. */

export const caSignRequest = structure({ ...texts('Datacenter', 'CSR', 'Token') });

export const issuedCert = structure({
  ...texts('SerialNumber', 'CertPEM', 'PrivateKeyPEM', 'Service', 'ServiceURI', 'Agent', 'AgentURI'),
  ...texts('ServerURI', 'Kind', 'KindURI'),
  ValidAfter: time,
  ValidBefore: time,
  ...INDEXES,
});

export const caRoot = structure({
  ...texts('ID', 'Name', 'SigningKeyID', 'ExternalTrustDomain', 'RootCert', 'SigningCert', 'SigningKey'),
  ...texts('PrivateKeyType'),
  ...integers('SerialNumber', 'PrivateKeyBits'),
  Active: flag,
  NotBefore: time,
  NotAfter: time,
  IntermediateCerts: list(text),
  RotatedOutAt: time,
  ...INDEXES,
});

export const indexedCARoots = structure({
  ...texts('ActiveRootID', 'TrustDomain'),
  Roots: list(optional(caRoot)),
  ...META,
});

export const caConfiguration = structure({
  ...texts('ClusterID', 'Provider'),
  ForceWithoutCrossSigning: flag,
  Config: map(anything),
  State: map(text),
  ...INDEXES,
});

export const caConsulProviderState = structure({
  ...texts('ID', 'PrivateKey', 'RootCert', 'IntermediateCert'),
  ...INDEXES,
});

export const caRequest = structure({
  ...texts('Op', 'Datacenter', 'Token'),
  Index: integer,
  Roots: list(optional(caRoot)),
  Config: optional(caConfiguration),
  ProviderState: optional(caConsulProviderState),
});

export const signedResponse = structure({
  VerifyServerHostname: flag,
  GossipKey: text,
  IssuedCert: issuedCert,
  ConnectCARoots: indexedCARoots,
  ManualCARoots: list(text),
});

export const intentionMatchEntry = structure({ ...texts('Partition', 'Namespace', 'Name') });

export const intentionQueryMatch = structure({
  WithSamenessGroups: flag,
  Type: text,
  Entries: list(intentionMatchEntry),
});

export const intentionQueryCheck = structure({
  ...texts('SourceNS', 'SourceName', 'DestinationNS', 'DestinationName', 'SourcePartition'),
  ...texts('DestinationPartition', 'SourceType'),
});

export const intentionQueryExact = structure({
  ...texts('SourceNS', 'SourceName', 'DestinationNS', 'DestinationName', 'SourcePartition'),
  ...texts('DestinationPartition', 'SourcePeer', 'SourceSamenessGroup'),
});

export const intentionQueryRequest = structure({
  ...texts('Datacenter', 'IntentionID'),
  Match: optional(intentionQueryMatch),
  Check: optional(intentionQueryCheck),
  Exact: optional(intentionQueryExact),
  ...READ,
});

export const intention = formOf(api.intentionRecord);

export const indexedIntentionMatches = structure({ Matches: list(list(optional(intention))), ...META });

export const indexedIntentions = structure({ DataOrigin: text, Intentions: list(optional(intention)), ...META });

export const intentionListRequest = structure({ Legacy: flag, Datacenter: text, ...READ });

export const intentionQueryCheckResponse = structure({ Allowed: flag });

export const sourceIntention = formOf(entries.intentionSource);

export const intentionMutation = structure({
  ID: text,
  Destination: serviceName,
  Source: serviceName,
  Value: optional(sourceIntention),
});

export const intentionRequest = structure({
  ...texts('Datacenter', 'Op', 'Token'),
  Intention: optional(intention),
  Mutation: optional(intentionMutation),
});

export const discoveryChainRequest = structure({
  ...texts('Name', 'EvaluateInDatacenter', 'EvaluateInNamespace', 'EvaluateInPartition', 'OverrideProtocol'),
  ...texts('Datacenter'),
  OverrideConnectTimeout: duration,
  OverrideMeshGateway: meshGatewayConfig,
  ...READ,
});

export const serviceRoute = formOf(entries.route);

export const discoveryRoute = structure({ NextNode: text, Definition: optional(serviceRoute) });

export const serviceSplit = formOf(entries.split);

export const discoverySplit = structure({ NextNode: text, Weight: float, Definition: optional(serviceSplit) });

export const serviceResolverFailoverPolicy = formOf(entries.failoverPolicy);

export const discoveryFailover = structure({
  Targets: list(text),
  Policy: optional(serviceResolverFailoverPolicy),
  Regions: list(text),
});

export const discoveryResolver = structure({
  ...durations('ConnectTimeout', 'RequestTimeout'),
  Target: text,
  Default: flag,
  Failover: optional(discoveryFailover),
});

export const loadBalancer = formOf(entries.loadBalancer);

export const discoveryGraphNode = structure({
  ...texts('Type', 'Name'),
  Routes: list(optional(discoveryRoute)),
  Splits: list(optional(discoverySplit)),
  Resolver: optional(discoveryResolver),
  LoadBalancer: optional(loadBalancer),
});

export const serviceResolverSubset = formOf(entries.subset);

export const discoveryPrioritizeByLocality = formOf(entries.prioritizeByLocality);

export const discoveryTarget = structure({
  ...texts('ID', 'Service', 'ServiceSubset', 'Namespace', 'Partition', 'Datacenter', 'Peer', 'SNI', 'Name'),
  External: flag,
  ConnectTimeout: duration,
  Locality: optional(locality),
  MeshGateway: meshGatewayConfig,
  Subset: serviceResolverSubset,
  TransparentProxy: transparentProxyConfig,
  PrioritizeByLocality: optional(discoveryPrioritizeByLocality),
});

export const compiledDiscoveryChain = structure({
  ...texts('ServiceName', 'Namespace', 'Partition', 'Datacenter', 'CustomizationHash', 'Protocol'),
  ...texts('StartNode'),
  Default: flag,
  ServiceMeta: map(text),
  EnvoyExtensions: list(envoyExtension),
  Nodes: map(optional(discoveryGraphNode)),
  Targets: map(optional(discoveryTarget)),
  AutoVirtualIPs: list(text),
  ManualVirtualIPs: list(text),
});

export const discoveryChainResponse = structure({ Chain: optional(compiledDiscoveryChain), ...META });

export const peeredServiceName = structure({ Peer: text, ServiceName: serviceName });

export const serviceConfigRequest = structure({
  ...texts('Name', 'Datacenter', 'Mode'),
  MeshGateway: meshGatewayConfig,
  UpstreamServiceNames: list(peeredServiceName),
  ...READ,
});

export const opaqueUpstreamConfig = structure({ Upstream: peeredServiceName, Config: map(anything) });

export const destinationConfig = formOf(entries.destination);

export const rateLimits = formOf(entries.serviceRateLimits);

export const serviceConfigResponse = structure({
  ...texts('MutualTLSMode', 'Mode'),
  ProxyConfig: map(anything),
  UpstreamConfigs: list(opaqueUpstreamConfig),
  MeshGateway: meshGatewayConfig,
  Expose: exposeConfig,
  TransparentProxy: transparentProxyConfig,
  Destination: destinationConfig,
  AccessLogs: accessLogsConfig,
  RateLimits: rateLimits,
  Meta: map(text),
  EnvoyExtensions: list(envoyExtension),
  ...META,
});

export const configEntryQuery = structure({ ...texts('Kind', 'Name', 'Datacenter'), ...READ });

export const configEntryDeleteResponse = structure({ Deleted: flag });

export const configEntryListAllRequest = structure({ Datacenter: text, Kinds: list(text), ...READ });

export const serviceDumpRequest = structure({
  ...texts('Datacenter', 'ServiceKind', 'PeerName'),
  ...flags('UseServiceKind', 'NodesOnly'),
  Source: querySource,
  ...READ,
});

export const indexedNodesWithGateways = structure({
  ImportedNodes: list(checkServiceNode),
  Nodes: list(checkServiceNode),
  Gateways: list(optional(gatewayService)),
  ...META,
});

export const partitionSpecificRequest = structure({ Datacenter: text, ...READ });

export const datacenterIndexedCheckServiceNodes = structure({
  DatacenterNodes: map(list(checkServiceNode)),
  ...META,
});

export const indexedExportedServiceList = structure({ Services: map(list(serviceName)), ...META });

export const indexedPeeredServiceList = structure({ Services: list(peeredServiceName), ...META });
