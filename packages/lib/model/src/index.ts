/**
 * The records that all parts share, and the rules for those that users write.
 * @packageDocumentation
 */
export {
  aggregatedStatus,
  CONSUL_SERVICE_NAME,
  hasIpv6Mesh,
  MESH_FAMILY_META,
  isMaintenance,
  NODE_MAINTENANCE_CHECK_ID,
  SERF_HEALTH_CHECK_ID,
  derivedCheckId,
  type CheckServiceNode,
  type HealthCheck,
  type JsonObject,
  type JsonValue,
  type Locality,
  type Node,
  type ServiceAddress,
  type ServiceInstance,
  type ServicePort,
  type Unindexed,
  type Weights,
} from './catalog';
export {
  generationsOf,
  newestVersion,
  voteLabels,
  voteRules,
  type RatedServer,
  type VoteTags,
} from './autopilot/voters';
export { failureTolerance, nextVoteChange, type VoteChange } from './autopilot/vote-change';
export { upgradeStatus } from './autopilot/upgrade-status';
export { decidingChecks, healthy, isAnswered, withTag } from './discovery/instance-choice';
export { nodeAddress, ownAddress, type AddressFamily } from './discovery/instance-address';
export {
  distanceBetween,
  levelsOf,
  localityOf,
  localityText,
  parseLocality,
  sharesOf,
  type Distance,
  type Level,
} from './discovery/locality';
export { hostNameOf, namedPort, portNameOf, type NamedPort } from './discovery/named-port';
export { udpAnswersMax } from './discovery/dns-limits';
export {
  drainCheck,
  isDrain,
  isOverrideCheck,
  maintenanceCheck,
  OVERRIDE_KINDS,
  overriddenWeights,
  overrideKind,
  overrideName,
  overridingCheckOf,
  overridingChecks,
  type CheckSubject,
  type Override,
} from './override';
export {
  expiredLeaseCheck,
  isLeasedNode,
  LEASED_NODE,
  leasedNode,
  leasedNodeOf,
  type Lease,
  type LeaseKey,
  type LeaseRenewal,
} from './lease';
export { isNewerLease, isSingleUseLease, leaseAfter } from './lease-order';
export {
  authorityProblem,
  authoritySettings,
  type AuthoritySettings,
  type SigningRates,
} from './definitions/authority-settings';
export { authorityKeyProblem } from './definitions/authority-keys';
export { awsAuthoritySettings } from './definitions/aws-settings';
export { loginFilesOf, vaultSettings, type VaultLogin, type VaultSettings } from './definitions/vault-settings';
export { RPC_METHODS } from './rpc-methods';
export { PROXY_REJECTION, rejectionName, type ProxyRejection } from './proxy-rejection';
export {
  connectsDatacenters,
  connectsServers,
  FEDERATION_STATE,
  FEDERATION_TAG,
  GOSSIP_PROTOCOLS,
  isMeshGateway,
  serverNameOf,
  type FederationState,
} from './federation-state';
export {
  DELETED_PEERING,
  IMPORTS_UNKNOWN,
  isOfPeer,
  PEER_EXPORTS,
  PEER_INSTANCES,
  PEER_MESH,
  PEERING,
  peerInstances,
  type PeerMesh,
  type PeerService,
} from './peering';
export { ownTrust, recognizedPeers, type Trust } from './trust';
export {
  ACL_CONFIRMATION,
  ACL_DISTRUST,
  CHANGE_TIMES,
  COPIED_KEYS,
  OWNERSHIP,
  PRIMARY_STATUS,
  REPLICATION_STATUS,
  SYNCED_KEYS,
  type Ownership,
} from './replication';
export { PREPARED_QUERY } from './prepared-query';
export {
  CHOSEN_ADDRESSES,
  LINKED_ADDRESSES,
  PEER_ADDRESS,
  PEER_ADDRESSES,
  peerAddressName,
  VIRTUAL_ADDRESS,
  VIRTUAL_ADDRESS_POOL,
  VIRTUAL_NETWORK,
  DEFAULT_VIRTUAL_NETWORK,
  VIRTUAL_ADDRESS_TAG,
} from './virtual-address';
export {
  ACL_MODE_LEVEL,
  ACL_MODES,
  aclModeNamed,
  aclModeOf,
  isWeakerMode,
  storedAclModeIn,
  StrongerAclMode,
  WeakerServer,
  type AclMode,
  type StoredAclMode,
} from './acl-mode';
export { CLUSTER_ID, CLUSTER_ID_FILE, CLUSTER_TAG, clusterIdIn, foundingIdOf } from './cluster-id';
export { KEYRING_FILES } from './keyring-files';
export { SAVED_SNAPSHOT } from './saved-snapshot';
export { areWritesFrozen, WRITE_FREEZE, WRITE_FREEZE_LEVEL } from './write-freeze';
export {
  isKeyChange,
  isSameChange,
  isSameWrite,
  KEY_PROPOSAL,
  keyChangeIn,
  STAGED_KEY,
  WITHDRAWN_PROPOSAL,
  type KeyChange,
  type KeyWrite,
} from './key-change';
export { ANY_CASE, KEY_RULES } from './config-entry';
export { HISTORY_PURGE } from './history-purge';
export {
  ACL_KINDS,
  ACL_MODE_SETTING,
  BOOTSTRAP_SETTING,
  SERVER_TOKEN_SETTING,
  INITIAL_MANAGEMENT_SETTING,
  TOKEN_USES,
} from './acl-kinds';
export { CLUSTER_CA, CLUSTER_CA_FILE, clusterCaIn, trustedCertificates, type ClusterCa } from './cluster-ca';
export {
  FOUNDING_FILE,
  FOUNDING_SNAPSHOT_FILE,
  INVITATION,
  type Founding,
  type Invitation,
  type InvitedRole,
  type Welcome,
} from './invitation';
export { BATCH_KINDS, CONFIG_ENTRY_KINDS, ENTRY_KINDS, entryKind, type EntryKind } from './entry-kinds';
export {
  ENFORCED_LEVEL,
  KEPT_ACCESS_LEVEL,
  KEPT_OVERRIDES_LEVEL,
  LEVEL,
  KEY_PROOF_LEVEL,
  RECOVERY_LEVEL,
  LEVEL_MARKS,
  CHANGE_TIMES_LEVEL,
  CLUSTER_CA_LEVEL,
  LEVEL_SETTING,
  LEVEL_TAGS,
  levelOf,
  levelTags,
} from './cluster-level';
export { memberRefusal, OLDEST_PEER, poolRefusal, versionRefusal } from './oldest-peer';
export {
  AUTHORITY_PROVIDERS,
  type AuthorityProvider,
  AUTHORITY_CONFIGURATION,
  CERTIFICATE_ROOT,
  shortSerialNumber,
  SIGNING_AUTHORITY,
  type AuthorityConfiguration,
  type CertificateRoot,
  type SigningAuthority,
} from './certificate-authority';
export {
  agentIdentity,
  gatewayIdentity,
  identifiedName,
  identifiedService,
  readIdentity,
  serverIdentity,
  serviceIdentity,
  trustDomainOf,
  type SpiffeId,
} from './identity';
export {
  FEATURE_GATE_SETTING,
  FEATURE_GATES,
  gateChoices,
  gateChoicesProblem,
  type FeatureGate,
  type GateChoice,
  type GateChoices,
} from './feature-gates';
export { indexedCheck, indexedNode, indexedService, localInstance, type RecordIndexes } from './indexed-records';
export { type KvEntry } from './kv';
export { type Session } from './session';
export { segmentAddressTag, segmentsOf } from './segment';
export {
  READ_REPLICA_TAGS,
  VERSION_TAG,
  isConsulAgent,
  followerTags,
  isFollower,
  isOfConsul,
  servingTags,
  waitingTags,
  memoryTags,
  MEMORY_TAG,
  RESTART_TAG,
  serverOf,
  type Member,
  type MemberStatus,
  type ServerTags,
} from './member';
export { EMPTY_CHECK_DEFINITION } from './check-definition';
export {
  catalogDefinitionProblem,
  EXTERNAL_CHECKS_TAG,
  externalDefinitionFrom,
  externalNodeMeta,
  hasOwnCheckFields,
} from './definitions/external-check';
export { bodyPattern, expectationProblems, statusTest, type BodyPattern } from './definitions/check-expectations';
export {
  leaseRegistrationIn,
  LEASE_TTL_MAX_MS,
  LEASE_TTL_MIN_MS,
  LEASE_TTL_MS,
  type LeaseRegistration,
} from './lease-registration';
export { type CheckDefinition, type ServiceDefinition } from './service-definition';
export { instanceWithoutCredentials, maskedOutput, withoutCredentials } from './check-credentials';
export { secretMasker } from './echoed-secrets';
export { maskedUrl } from './masked-request';
export {
  checkDefinitionIn,
  checkIn,
  dnsTenantLabels,
  instanceIn,
  markedNameOf,
  nodeIn,
  proxyDestination,
  proxyDestinationId,
  recordsOf,
  serviceDefinitionIn,
  upstreamService,
} from './catalog-tenants';
export { checkOfFile, serviceOfFile } from './definitions/file-tenant';
export { probesLocally } from './definitions/check-rules';
export { checkDefinitionFromJson } from './definitions/check-definition-json';
export { defaultPortOf, serviceDefinitionFromJson } from './definitions/service-definition-json';
export {
  instanceProblems,
  isAnyAddress,
  multiError,
  weightsProblem,
  type InstanceDraft,
} from './definitions/instance-rules';
export { leaseRegistrationFromJson, leaseRegistrationSchema } from './definitions/lease-registration-json';
export {
  aimedCheck,
  leasedAddressRules,
  NO_LEASED_CHECKS_TAG,
  leasedCheckKind,
  leasedDefinitionFrom,
  leasedDefinitionJson,
} from './definitions/leased-check';
export { type DecodedDefinition, type DefinitionProblem } from './definitions/definition-problem';
export { exactJson, parseExactJson } from './definitions/exact-json';
export {
  metadataProblem,
  nodeIdProblem,
  nodeMetadataProblem,
  serviceMetadataProblem,
} from './definitions/metadata-rules';
export { AI_ROLE_KEY } from './definitions/service-role';
export {
  NAMESPACE,
  namespaceEntryName,
  namespaceOfEntry,
  isQuotaRefusal,
  isTenantRefusal,
  NAMESPACE_METRICS,
  PARTITION_POOLS_MAX,
  QUOTA_EXCEEDED,
  QUOTA_RATE_EXCEEDED,
  TENANT_DELETED,
  PARTITION,
  hasTenants,
  TENANCY,
  type Namespace,
  type Partition,
  type Quota,
} from './tenancy';
export { nodeOfMember, PARTITION_TAG, partitionOfMember, partitionOfPool, partitionPool } from './partition-pool';
export {
  chainNodeName,
  chainTargetId,
  ingressHost,
  partitionServerName,
  peerClusterName,
  peeredServerName,
  peerStatisticsName,
  queryServerName,
  peerInServerName,
  resourceName,
  serviceServerName,
  statisticsName,
} from './mesh-names';
export {
  inPartitionOf,
  isCoveredBy,
  isWildcard,
  movedTo,
  partitionOfName,
  partitionWildcard,
  referredName,
  wildcardsOf,
  type ReferredTenant,
} from './service-reference';
export {
  decodeRecord,
  encodeRecord,
  isRecordKey,
  KEY_KIND,
  NO_RECORD,
  RECORD_PREFIX,
  type DirectoryRecord,
  type ObjectId,
} from './directory-record';
export { LARGEST_SIZES } from './largest-sizes';
export {
  API_TAG,
  apiAddressOf,
  apiHostOf,
  BOOTSTRAP_RESET_FILE,
  checksStoppedBy,
  COMPONENT_GRACE_MS,
  COMPONENTS_TAG,
  componentVersions,
  hasSeparateGossip,
  MISSING_TAG,
  missingComponents,
  OWNER_TAG,
  REGISTRATION_DIRECTORIES,
} from './node-components';
export { defaultIntentionOf, isAllowedByDefault, type DefaultIntention } from './default-intention';
export { embeddedCheckIds, maintainedInstance, sidecarCheckIds, sidecarIdOf } from './check-ids';
export { RECORD_SEAL, sealDigest, SEALS_REQUIRED } from './record-seal';
export { COPIED_TAG_BYTES_MAX, sharedTags } from './shared-tags';
