/**
 * Replicas of the state that are kept current by a feed: they reconnect, continue at their revision, and subscribe to
 * topics on first use. Consistent reads and writes for requests. And the certificates of an agent's services, which are renewed when
 * the roots in the state change.
 * @packageDocumentation
 */
export { createReplica } from './create-replica';
export type { FeedView } from './feed-view';
export type { StoredAnswersOptions } from './stored/options';
export { leafMetrics } from './leaf-certificates/leaf-metrics';
export { LeafCertificates } from './leaf-certificates/leaf-certificates';
export type { Leaf } from './leaf-certificates/leaf';
export type { GivenResponse } from './stored/stored-answers';
export type { Recording } from './stored/recordings';
export { isDiscoveryTopic } from './stored/stored-rows';
export { Conditions, encodeConditions } from './stored/conditions';
export { placeOf, queryKey, type Filter, type Question } from './stored/question';
export type { ChangesOf, RowChange } from './stored/row-changes';
export type { Recalled } from './stored/recall';
export type { OutageRule, ServerResult } from './stored/outage-rule';
export type { Details, ShownRow } from './stored/values';
export type { StoredAnswers } from './stored/stored-answers';
export { noServer, ReplicaError } from './topic-leases';
export { jointPermit } from './tokens/joint-permit';
export type { Permit } from './tokens/permit';
export type { Permits, PermitUse } from './tokens/permits';
export { Fence, type AskedFence } from './state/fence';
export { askedState } from './state/asked-state';
export { RequestBudget } from './state/request-budget';
export { EntryWrites, type EntryWrite } from './state/entry-writes';
export { LeaderHold } from './state/leader-hold';
export { LeaderWatch } from './state/leader-watch';
export { Writes, type AppliedOutcome, type Requester, succeeded, type Committed } from './state/writes';
export { noLeader, outcomeUnknown, StateError } from './state/state-error';
export { TokenUseReport } from './state/token-use-report';
export { TenancySwitch, type SwitchMemory } from './state/tenancy-switch';
