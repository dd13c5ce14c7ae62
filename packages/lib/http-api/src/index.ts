/**
 * The HTTP API as data: who answers its operations, the records that they read, and how Go reads and prints them. Works in browsers, too.
 * `@tribune/http-api/operations` has the whole descriptions.
 * @packageDocumentation
 */
export { schema, type JsonOf, type JsonSchema, type RecordName } from './description/json-schema';
export type {
  AnswerOf,
  BodyOf,
  Content,
  Method,
  Need,
  Operation,
  Operations,
  PathOf,
  QueryOf,
  Reach,
} from './description/operation';
export {
  addressOf,
  type Address,
  type ApiPath,
  type ApiPathParts,
  type ApiPattern,
  type ParametersOf,
} from './description/address';
export type { Parameter } from './description/parameters';
export { patternOf, reachOf, type KnownReach } from './description/reach';
export { reaches } from './operations/reaches';
export type { Proxy as ProxyJson } from './description/records';
export type { HttpApi, OperationName } from './operations';
export {
  AI_ROLES,
  ANSWERS,
  GOSSIP_EVENTS,
  JOURNAL_KINDS,
  REASON_KINDS,
  REQUEST_CATEGORIES,
  ROWS,
  ROWS_MAX,
  SEARCHED,
  SEARCH_LENGTH_MAX,
  SEARCH_LIMIT,
  SEARCH_LIMIT_MAX,
  VERSIONS,
  VERSIONS_MAX,
  WATCHERS_MAX,
  type AnswerName,
  type JournalKind,
  type RequestCategory,
  type Searched,
} from './description/choices';
export { aclModeRequest, authorizationRequests, denialReports, bootstrapRequest } from './requests/acl';
export {
  givenPolicy,
  givenRole,
  givenToken,
  policyRecord,
  policySummaryRecord,
  roleRecord,
  templateVariables,
  tokenRecord,
} from './records/acl';
export { aggregatedCheckRecord, checkDefinitionSchema, checkRecord, checkWithTagsOrNull } from './records/check';
export { nodeInfoRecord, serviceHealthRecord } from './records/health';
export { serviceInstancesRecord, serviceSummaryRecord } from './records/services-health';
export { agentServiceRecord, instanceRecord, instanceWithTagsOrNull, serviceNodeRecord } from './records/instance';
export { declaredKey } from './requests/apply';
export { keyFields, keyRecord } from './records/key';
export { memberRecord } from './records/member';
export { nodeRecord } from './records/node';
export { locality, weights } from './records/parts';
export { peeringRecord } from './records/peering';
export {
  deregisterRequest,
  importedHealthRecord,
  registerRequest,
  txnCheck,
  txnInstance,
  txnNode,
} from './records/registration';
export { checkDefinitionRecord, serviceCheckRecord } from './records/check-definition';
export { proxyOf, proxyRecord, proxySchema } from './records/proxy';
export { serviceDefinitionRecord } from './records/service-definition';
export { checkUpdate, agentToken } from './requests/agent';
export { authorizeRequest, chosenAddressesRequest, intermediateRequest } from './requests/connect';
export { coordinateRequest } from './requests/coordinate';
export { intentionRecord, intentionRequest, jwtRequirement, permission } from './records/intention';
export { authMethodRecord, authMethodSummaryRecord, bindingRuleRecord } from './records/login';
export { loginRequest, pageRequest, callbackRequest } from './requests/login';
export {
  AUTOPILOT_SETTING,
  autopilotJson,
  autopilotRequest,
  type Autopilot,
  featureGateRequest,
  tenancyRequest,
  writeFreezeRequest,
  keyringRequest,
} from './requests/operator';
export { namespaceRecord, partitionRecord, quotaRecord, type GivenNamespace } from './records/tenancy';
export { overrideRequest, type OverrideRequest } from './requests/override';
export { tokenRequest, establishRequest } from './requests/peering';
export { serviceQuery, preparedQuery, type PreparedQuery, type ServiceQuery } from './requests/query';
export { fingerprintsRequest, keyRuleRequest } from './requests/replication';
export { newSession, sessionRecord, sessionRequest, type SessionRequest } from './records/session';
export { formatGoDuration, goDurationProblem, parseGoDuration } from './text/go-duration';
export { quoteGo } from './text/quote-go';
export { formatTime, parseTime } from './text/rfc3339';
export { isObject, settingIn, type JsonObject, type JsonValue } from './json/json-value';
export {
  compareUtf8,
  encodeJson,
  encodeString,
  endOfBody,
  joinMap,
  sortedMap,
  writeIndented,
  type JsonLayout,
  boundIndentedText,
  boundMemberNames,
  MEMBER_NAMES_MAX,
} from './json/go-json';
export { decodeJson, DecodeError } from './json/decode-json';
export {
  JsonSyntaxError,
  NumberLiteral,
  parseJson,
  parseJsonFloats,
  type ParsedJson,
  type ParsedObject,
} from './json/parse-json';
export { indexFrom, parseGoBool, uint64Problem } from './text/go-numbers';
export {
  anything,
  as,
  bool,
  duration,
  durationText,
  float32,
  float64,
  int,
  JsonReading,
  list,
  map,
  MapReading,
  named,
  nullable,
  omitEmpty,
  optional,
  Problem,
  record,
  safeUint64,
  scalar,
  selectorsOf,
  text,
  time,
  uint32,
  uint64,
  unprinted,
  unselected,
  type FromField,
  type GivenRecord,
  type PrintedOf,
  type PrintedRecord,
  type PrintedType,
  type RecordOf,
  type RecordType,
  type Selector,
  type Selectors,
  type Type,
  type ValueOf,
} from './type';
export { asksForPeer } from './description/reach';
export { asksForPast, asksForRestore, PAST_PARAMETERS } from './description/journal-parameters';
export { localText, tenantFields } from './tenancy/fields';
export { invitationRequest } from './requests/invitation';
