import {
  formOf,
  membersOf,
  duration,
  flag,
  flags,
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
import { checkServiceNode, querySource } from './catalog';
import { coordinate } from './agents';
import { peeredServiceName } from './mesh';

/** Consul's structures for operators. Records have the members that the HTTP API describes. */

export const autopilotConfig = formOf(api.autopilotRequest);

export const autopilotSetConfigRequest = structure({
  ...texts('Datacenter', 'Token'),
  CAS: flag,
  Config: autopilotConfig,
});

export const autopilotServerHealth = structure({
  ...texts('ID', 'Name', 'Address', 'Version'),
  ...integers('SerfStatus', 'LastTerm', 'LastIndex'),
  ...flags('Leader', 'Healthy', 'Voter'),
  LastContact: duration,
  StableSince: time,
});

export const autopilotHealthReply = structure({
  FailureTolerance: integer,
  Healthy: flag,
  Servers: list(autopilotServerHealth),
});

export const autopilotServerState = structure({
  Server: structure({
    ...texts('ID', 'Name', 'Address', 'NodeStatus', 'Version', 'NodeType'),
    Meta: map(text),
    RaftVersion: integer,
    IsLeader: flag,
  }),
  State: text,
  Stats: structure({ LastContact: duration, ...integers('LastTerm', 'LastIndex') }),
  Health: structure({ Healthy: flag, StableSince: time }),
});

export const autopilotState = structure({
  Healthy: flag,
  FailureTolerance: integer,
  Servers: map(optional(autopilotServerState)),
  Leader: text,
  Voters: list(text),
});

export const raftServer = structure({
  ...texts('ID', 'Node', 'Address', 'ProtocolVersion'),
  ...flags('Leader', 'Voter'),
  LastIndex: integer,
});

export const raftConfigurationResponse = structure({ Index: integer, Servers: list(optional(raftServer)) });

export const raftRemovePeerRequest = structure({ ...texts('Datacenter', 'Address', 'ID', 'Token') });

export const operatorUsageRequest = structure({
  ...texts('Datacenter', 'PeerName'),
  Global: flag,
  NodeMetaFilters: map(text),
  Source: querySource,
  ...READ,
});

export const serviceUsage = structure({
  ...integers('Services', 'ServiceInstances', 'BillableServiceInstances', 'Nodes'),
  ConnectServiceInstances: map(integer),
});

export const usage = structure({ Usage: map(serviceUsage), ...META });

export const keyringRequest = structure({
  ...texts('Operation', 'Key', 'Datacenter'),
  ...flags('Forwarded', 'LocalOnly'),
  RelayFactor: integer,
  ...READ,
});

export const keyringResponse = structure({
  ...texts('Datacenter', 'Segment', 'Partition', 'Error'),
  NumNodes: integer,
  WAN: flag,
  Messages: map(text),
  Keys: map(integer),
  PrimaryKeys: map(integer),
});

export const keyringResponses = structure({ Responses: list(optional(keyringResponse)), ...META });

export const federationStateQuery = structure({ ...texts('Datacenter', 'TargetDatacenter'), ...READ });

export const federationState = structure({
  PrimaryModifyIndex: integer,
  Datacenter: text,
  MeshGateways: list(checkServiceNode),
  UpdatedAt: time,
  ...INDEXES,
});

export const federationStateRequest = structure({
  ...texts('Datacenter', 'Op', 'Token'),
  State: optional(federationState),
});

export const federationStateResponse = structure({ State: optional(federationState), ...META });

export const indexedFederationStates = structure({ States: list(optional(federationState)), ...META });

export const nodeInfo = structure({ ...membersOf(api.nodeInfoRecord), Partition: text });

export const indexedNodeDump = structure({
  ImportedDump: list(optional(nodeInfo)),
  Dump: list(optional(nodeInfo)),
  ...META,
});

export const healthSummary = structure({ ...integers('Total', 'Passing', 'Warning', 'Critical'), Name: text });

export const catalogSummary = structure({
  Nodes: list(healthSummary),
  Services: list(healthSummary),
  Checks: list(healthSummary),
});

export const intentionDecisionSummary = structure({
  ...flags('Allowed', 'HasPermissions', 'HasExact', 'DefaultAllow'),
  ExternalSource: text,
});

export const serviceTopology = structure({
  TransparentProxy: flag,
  MetricsProtocol: text,
  Upstreams: list(checkServiceNode),
  Downstreams: list(checkServiceNode),
  UpstreamDecisions: map(intentionDecisionSummary),
  DownstreamDecisions: map(intentionDecisionSummary),
  UpstreamSources: map(text),
  DownstreamSources: map(text),
});

export const indexedServiceTopology = structure({
  FilteredByACLs: flag,
  ServiceTopology: optional(serviceTopology),
  ...META,
});

export const assignServiceManualVIPsRequest = structure({
  ...texts('Service', 'Datacenter', 'PeerName'),
  ManualVIPs: list(text),
  NodeMetaFilters: map(text),
  Source: querySource,
  ...READ,
});

export const assignServiceManualVIPsResponse = structure({ Found: flag, UnassignedFrom: list(peeredServiceName) });

export const datacenterMap = structure({ ...texts('Datacenter', 'AreaID'), Coordinates: list(optional(coordinate)) });
