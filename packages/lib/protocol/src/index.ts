/**
 * Communication between processes: service interfaces (`api`), their gRPC form (`grpc`), and their clients (`client`).
 * @packageDocumentation
 */
export {
  FirstSnapshot,
  INSTANCE_IDS,
  keepWatching,
  WatchedItems,
  watchName,
  type ItemsDescription,
  type WatchCollaborators,
  type WatchHandler,
} from './client/watched-items';
export { isConnected } from './link/connection';
export { followMembership } from './client/follow-membership';
export {
  COMMAND_BYTES_MAX,
  COMMAND_MESSAGE_BYTES_MAX,
  COMMAND_TOO_LARGE,
  LARGE_COMMAND_BYTES_MAX,
  LEASES_PER_RENEWAL_MAX,
  NO_ACLS,
  renewAndRead,
} from './api/state';
export {
  type DeltaStep,
  type FeedEvent,
  type FeedRequest,
  type FeedStream,
  type ConfirmedFence,
  type FenceResult,
  type IntentionPolicy,
  type LeaderStatus,
  type OperatorResult,
  type PeerRemoval,
  type ProposeResult,
  type RaftConfigurationInfo,
  type RaftServerInfo,
  type RenewalRequest,
  type SessionRenewal,
  type TermConfirmation,
  type TermInfo,
  type StateApi,
  type Topic,
  type ForeignServerInfo,
} from './api/state';
export { type LeaseApi, type LeasedInstance } from './api/lease';
export type { HeldKey, LockRequest, UnlockRequest, NewSession, PublicSession, SessionApi } from './api/session';
export {
  MESSAGE_BYTES_MAX,
  originProblem,
  ownChange,
  senderNode,
  readMessage,
  type Origin,
  type ReadMessage,
  type Reasoned,
  type Sender,
} from './api/origin';
export {
  JOURNAL_KINDS,
  type Author,
  type JournalApi,
  type JournalEntry,
  type JournalKind,
  type JournalPage,
  type JournalQuery,
  type JournalSubject,
  type Stamp,
} from './api/journal';
export {
  type AnswerOutcome,
  type Coordinate,
  type Detection,
  type KeyringResponse,
  type MemberQuery,
  type MemberQueryOutcome,
  type MembershipApi,
  type MembershipEvent,
  type Pool,
  type QueryEvent,
  type ReceivedQuery,
  type UserEvent,
} from './api/membership';
export {
  type AgentApi,
  type AgentOutcome,
  type AskedBy,
  type CheckSelector,
  type LocalNode,
  type LocalService,
  type ServiceSelector,
} from './api/agent';
export { proxyOf } from '@tribune/http-api';
export {
  ApiError,
  checkTenantName,
  invalidArgument,
  isFinal,
  unmarked,
  unknownOutcome,
  type ApiErrorDetail,
} from './api/api-error';
export {
  type CatalogApi,
  type LocalCalls,
  type CatalogDeregistration,
  type CatalogRegistration,
  type ListOptions,
  type PageOptions,
  type InstanceKey,
  type InDatacenter,
  type InstancesQuery,
  type QueryExecution,
  type QueryResponse,
  type QueryResult,
  type NodesQuery,
  type NodesWatchEvent,
  type ReadConsistency,
  type ReadOptions,
  type Revisioned,
  type ServiceNamesWatchEvent,
  type ServiceSummary,
  type ServiceWatchEvent,
  type Watch,
  type WatchChange,
  type WatchEvent,
  type InTenant,
  type WatchedInstances,
  type WatchOptions,
} from './api/catalog';
export { onlyNode } from './api/only-node';
export {
  KV_TXN_OPERATIONS_MAX,
  KV_VALUE_BYTES_MAX,
  type KvApi,
  type KvDelete,
  type KvGet,
  type KvHistory,
  type KvHistoryRequest,
  type KvVersion,
  type KvList,
  type KvPut,
  type KvTxnOp,
  type KvTxnOutcome,
  type KvWatchEvent,
  type KvWatchOptions,
} from './api/kv';
export {
  DISCOVERY_SERVICE,
  DNS_SERVICE,
  NODE_HTTP,
  loadService,
  PROTO_ROOT,
  PROXY_SERVICES,
  PUBLIC_SERVICES,
  type ServiceName,
} from './grpc/load-service';
export {
  type AclProto,
  type Ask,
  type AutoConfigProto,
  type ConnectCaProto,
  type DataplaneProto,
  type DiscoveryProto,
  type Implementation,
  type OperatorProto,
  type PeeringProto,
  type RaftProto,
  type Received,
  type Sent,
  type ServerDiscoveryProto,
  type StateProto,
  type SubscribeProto,
} from './grpc/messages';
export { type DnsApi, type DnsTransport } from './api/dns';
export { connectDns } from './client/dns-client';
export { dnsService } from './grpc/dns-service';
export { apiErrorToStatus } from './grpc/api-status';
export {
  GrpcServer,
  refused,
  RpcError,
  unary,
  type Access,
  type GrpcServerOptions,
  type TakeConsul,
} from './grpc/server';
export { CallMetrics } from './grpc/call-metrics';
export { CANCELLATIONS_OF_AGENTS } from './grpc/http2-sessions';
export { callUnary, openClient, unreachableReason } from './grpc/channel';
export { RefusalLog } from './grpc/refusal-log';
export { senderOf, vouchedSender, type Callers, type CallSender } from './grpc/call-sender';
export { callerLeft, isAwaited } from './grpc/caller-presence';
export { httpErrorOfRpc } from './grpc/http-error';
export { rateLimited, rateLimitReason, ABOVE_SHARE, RETRY_ELSEWHERE, RETRY_LATER } from './grpc/rate-limit';
export { permissionDenied, permissionDeniedReason, bearerToken, tokenOf } from './grpc/permission';
export { FOR_SERVERS, StateService, unavailable } from './grpc/state-service';
export { MembershipService } from './grpc/membership-service';
export { pingSlackFor, type Connection } from './link/connection';
export { LEADERLESS_MS, LinkState } from './link/link-state';
export { lineageOf, type ListedServer } from './link/own-cluster';
export { SENDS_MAX } from './link/retry-rule';
export { ServerLink } from './link/server-link';
export { WAYS, type Ways } from './link/ways';
export { ServerRotation } from './client/server-rotation';
export { Coalesced } from './client/coalesced';
export {
  areDefaultKeyLimits,
  forwardedKeyLimits,
  KEY_LIMITS_HEADER,
  keyLimitHeaders,
  jointKeyLimits,
  type KeyLimits,
} from './client/key-limits';
export { connectState, type StateClient } from './client/state-client';
export { enforcedAclMode, type EnforcedAclMode } from './client/enforced-acl-mode';
export { statsOfServer } from './client/server-stats';
export { connectMembership, type MembershipClient } from './client/membership-client';
export { AgentService } from './grpc/agent-service';
export { connectAgent, type AgentClient } from './client/agent-client';
export { addRelay, type OfferedStream, type RelayOptions } from './grpc/relayed-service';
export { tunnelService } from './grpc/tunnel-service';
export { VirtualSocket } from './grpc/virtual-socket';
export { PEER_RESOURCES, type InstanceRecord, type PeerResources } from './grpc/peer-resources';
export {
  PEER_MESSAGE_BYTES_MAX,
  PEER_STREAM_SERVICE,
  peerStreamService,
  type PeerCall,
  type PeerCalls,
  type PeerMessage,
} from './grpc/peer-service';
export { connectPeer, type PeerConnection } from './client/peer-client';
export { status as RpcStatus } from '@grpc/grpc-js';
export type { ServedExchange } from './link/exchange/served-exchange';
export {
  sendAsHttp,
  type ForwardedRequest,
  type ResponseListener,
  type ShortResponse,
  type StreamedResponse,
} from './link/http-request';
export { TunnelAgent } from './link/tunnel-agent';
export { connectTunnel, openTunnel, type Tunnel, type TunnelOptions } from './link/tunnel-client';
export { connectAnsweringServers, type AnsweringServers } from './client/answering-servers';
export { journalService } from './grpc/journal-service';
export { invalidQuery } from './grpc/journal-wire';
export { connectJournal } from './client/journal-client';
export { controlService } from './grpc/control-service';
export { connectControl } from './client/control-client';
export { authorityService } from './grpc/authority-service';
export { connectAuthority } from './client/authority-client';
export {
  type AuthorityApi,
  type GivenConfiguration,
  type IntermediateRequest,
  type IssuedIntermediate,
  type IssuedLeaf,
  type LeafRequest,
  type ShownConfiguration,
} from './api/authority';
export { enrolmentService } from './grpc/enrolment-service';
export { connectEnrolment } from './client/enrolment-client';
export {
  type CertificateRequest,
  type EnrolmentApi,
  type EnrolmentCertificate,
  type EnrolmentConfiguration,
} from './api/enrolment';
export { type ControlApi } from './api/control';
export {
  AGENT_TOKENS,
  ownTokenOf,
  type AgentTokenName,
  type AgentTokens,
  type AgentTokenSecrets,
} from './api/agent-tokens';
export { catalogService } from './grpc/catalog-service';
export { kvService } from './grpc/kv-service';
export { leaseService } from './grpc/lease-service';
export { sessionService } from './grpc/session-service';
export { entryBytes, instanceBytes, nameBytes, nodeBytes, summaryBytes } from './grpc/row-bytes';
export { connectSessions } from './client/session-client';
export { connectCatalog } from './client/catalog-client';
export { connectKv } from './client/kv-client';
export { connectLeases } from './client/lease-client';
export { connectPublicApi, type PublicClient } from './client/public-client';
export { callDirectly, serveDirectly } from './grpc/direct-stream';
export { framed } from './grpc/message-frames';
export { queueLittle } from './grpc/read-ahead';
export { TlsCredentials } from './grpc/tls-credentials';
export type {
  AttachingCaller,
  ComponentHello,
  ComponentMessage,
  ComponentReport,
  ComponentRequest,
  ComponentStatus,
  Detachment,
  NodeFile,
  NodeListener,
  NodeState,
  NodeStream,
  OwnerMessage,
  OwnerWelcome,
} from './api/node';
export type { ChannelSettings } from './grpc/channel';
export { listenAt } from './grpc/port-listeners';
export { unreported } from './api/node';
export { requestOwnApi, type ApiAddress } from './link/own-api';
