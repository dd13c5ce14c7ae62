/**
 * The replicated state machine: tables, commands, queries and deltas. Pure: no I/O, no clock, no randomness.
 * @packageDocumentation
 */
export { StateMachine, type Applied } from './state-machine';
export { forecast } from './commands/forecast';
export {
  adds,
  isStatusChange,
  limitedBytesAfter,
  limitedBytesBefore,
  STATUS_BYTES,
  withShortOutputs,
} from './commands/growth';
export { isKnownCommand } from './commands/command-shape';
export { readProposal, type Proposal } from './commands/proposal';
export { changesNode } from './commands/register';
export { LOCK_DELAY_NS_MAX } from './commands/session';
export type {
  BatchCommand,
  BatchOperation,
  Command,
  DeregisterCommand,
  EntryCommand,
  EntryCondition,
  EntryDeleteCommand,
  EntrySetCommand,
  KvOperation,
  LeaseEndCommand,
  OverrideCommand,
  RegisterCommand,
  RestoreCommand,
  SettingCommand,
  StateHashes,
  StateReport,
  TxnOperation,
  Unindexed,
} from './commands/command';
export {
  checkOf,
  completeInstance,
  healthOf,
  instanceOf,
  instanceProblem,
  nodeOf,
  nodeProblem,
  peerProblem,
  registerCommand,
  type GivenCheck,
  type Registration,
} from './commands/register-command';
export type { Outcome, TxnError, TxnResult } from './commands/outcome';

export { decodeCommand, encodeCommand, mayConcernKeys } from './encoding/command-codec';
export { commandKind } from './encoding/command-kind';
export { failingInstances } from './staging/failing-instances';
export { firstProblem, isFirst, type KeyReader } from './staging/first-clients';
export { hasStaged, StagedTables } from './staging/staged-tables';
export { usageOf, usageOfInstances, type Usage } from './queries/usage';
export { decodeDeltas, encodeDeltas, viewDeltas } from './encoding/delta-codec';
export { appliedResult, outcomeOf } from './encoding/applied-result';
export { decodeOutcome, encodeOutcome } from './encoding/outcome-codec';
export { EncodingError } from './encoding/packer';
export { decodeStamp, stampCommand, stampLength, stampTimeMs } from './encoding/stamp';
export { levelMarkOf } from './encoding/level-codec';
export { LeastMemory } from './snapshot/least-memory';
export { RESTORE_BELOW_LEVEL } from './snapshot/kept-records';
export { RestorePlan, type RestoreEffect } from './snapshot/restore-plan';
export { encodeChunks, joinChunks } from './snapshot/chunks';

export type { Change } from './journal/change';
export { decodeChange, encodeChange } from './journal/change-codec';
export { differences } from './journal/differences';
export { isIncident, kindOf, kindOfEntry } from './journal/kind';
export { recordedChange } from './journal/recorded-change';
export { SETTING, subjectsOf } from './journal/subjects';

export { tagsByService } from './tables/service-tags';
export { kvGet, kvKeys, kvList, prefixWatch } from './queries/kv';
export { coversKey, plainPrefixes, spansNamespaces } from './tables/key-prefix';
export { isRowIn, tenantOfRow, type TableRow } from './tenancy/row-tenant';
export { resumptionStart, tenantHistory, type TenantHistory } from './tenancy/history-start';
export { isNameIn, ownerOfRow } from './tenancy/stored-names';
export { allTenants, inTenant } from './tenancy/tenant-tables';
export {
  listInstances,
  listNodes,
  metaTest,
  listServices,
  nodeServices,
  serviceInstances,
  type InstanceFilter,
  type Meta,
  type NodeServices,
  type ServiceNode,
  connectWatch,
} from './queries/catalog';
export {
  changesEntry,
  isDefaultsOf,
  linkedGateways,
  mayLeadTo,
  SERVICE_DEFAULTS,
  namedServices,
  servicesBehind,
  TERMINATING_GATEWAY,
} from './queries/linked-gateways';
export {
  checksInState,
  instanceHealth,
  nodeChecks,
  serviceChecks,
  serviceHealth,
  type HealthFilter,
} from './queries/health';
export { hasExpiredLease } from './commands/expired-lease';
export { maxIndex, serviceIndex } from './queries/indexed';
export { instanceTest, serviceWatch } from './queries/catalog';
export { protectedServices } from './protection/incident';
export { thresholdNamed } from './protection/thresholds';
export { overrideFrom, overrideOf, overrideRows, overridesOn, registeredCheck } from './queries/overrides';
export { coordinates, entries, latestEntryIndex, nodeSessions, session, sessions, setting } from './queries/records';

export { frozenTables, Tables, TABLE_NAMES, type ReadTables } from './tables/tables';
export { WrappedTables } from './tables/wrapped-tables';
export { PastKeys } from './tables/past-keys';
export type { ForeignTransaction } from './transaction/foreign-transaction';
export { connectTarget, inCatalogOrder, isPlainInstance } from './tables/services';
export { cutBy, rowAfter, rowBefore, withCutKeys } from './view/delta';
export type { CoordinateRow, Delta, DeltaOf, EntryRow, LockDelayRow, Rows, SettingRow, TableName } from './view/delta';
export {
  holdBack,
  needsLeaderFor,
  type ChangeListener,
  type DeferredFence,
  type Indexed,
  type View,
  type WatchKey,
} from './view/view';
export { Replica } from './view/replica';
export { isRowOf, topicKey } from './view/topics';
export { TopicFilter } from './view/topic-filter';
export { isInstanceOf } from './view/topics';
export { serviceEntries, topicInstances, topicSnapshot } from './view/topic-snapshot';
export { isReadOnlyTxn, limitedResults, READ_VERBS, readTxn, TXN_ROWS_MAX, WRITE_RESULTS } from './commands/txn';
export { forecastTxn } from './commands/txn-forecast';
export type { TxnOutcome } from './commands/outcome';
export { malformedUuid } from './commands/uuid';
export { HASH_FORMAT } from './snapshot/hash';
export {
  entryWatch,
  instanceWatch,
  nodeRowWatch,
  serviceKindWatch,
  settingWatch,
  sourceWatch,
  sourceWatchesOf,
} from './view/row-watches';
export {
  gossipPartitions,
  hasOtherTenants,
  hasTenants,
  tenancyOf,
  isTenancySwitch,
  namespaceOf,
  namespacesIn,
  partitionNames,
  partitionOf,
  TENANT_KINDS,
  tenantIdOf,
} from './queries/tenancy';
export {
  bytesOf,
  bytesOfKey,
  bytesOfRow,
  COUNTED_AS,
  noAmounts,
  payerOfRow,
  RESOURCES,
  type Amounts,
} from './tenancy/row-usage';
export { hasFirstQuota, keepQuotaVersions, keptQuota } from './tenancy/quota-version';
export { totalBytesIn, usageIn } from './tenancy/tenant-usage';
export { IndexReads } from './queries/index-reads';
export { sharedIndexes } from './view/topics';
export { memoryOf, retainedBy } from './view/memory';
export {
  isConfirmed,
  isSealed,
  orphanedSeals,
  recordRows,
  requiresSeals,
  sealedAt,
  sealOf,
} from './queries/directory-records';
