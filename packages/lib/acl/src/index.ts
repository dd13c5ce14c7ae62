/**
 * Access control: decisions for tokens by Consul's rules. Pure: no I/O, clock, randomness or logger.
 * @packageDocumentation
 */
export {
  ACL_KINDS,
  ANONYMOUS_ACCESSOR,
  ANONYMOUS_SECRET,
  BOOTSTRAP_SETTING,
  changesAccess,
  SERVER_TOKEN_SETTING,
} from './kinds';
export {
  RESOURCES,
  UNLIMITED,
  type Authorizer,
  type Explanation,
  type Permission,
  type Requirement,
  type Resource,
} from './authorizer';
export { createAuthorizer, type AuthorizerOptions } from './decisions/create-authorizer';
export type { Policy } from './decisions/rule-table';
export { hasBlocks, lineOfRule, parseRules } from './rules/parse-rules';
export { ruleText, type Access, type PolicyRules, type Rule } from './rules/rule';
export { RulesError } from './rules/rules-error';
export {
  enforce,
  onTrial,
  CATCHING_UP,
  forOutages,
  NO_ACCESS_CONTROL,
  UNLIMITED_GRANT,
  type AccessControl,
  type Grant,
  type LocalAccessControl,
  type TokenUse,
} from './grant';
export { AccessError, denied, forbidden, unknownToken } from './access-error';
export { vetCommand } from './enforcement/command-access';
export { canReadEntry, enforceEntry, enforceEntryRead } from './enforcement/entry-access';
export {
  hasHadPermissions,
  mayResumeKeys,
  visibleChange,
  visiblePerson,
  withoutPastValues,
} from './enforcement/history-access';
export { enforceEnvoyCode, envoyCodeIn } from './enforcement/envoy-code';
export { enforceKeyWrite } from './enforcement/key-writes';
export {
  canReadCatalog,
  canReadImports,
  canReadNamespace,
  canReadPartition,
  enforceAll,
  importerOf,
} from './enforcement/tenant-access';
export { canReadTopicName, readsPartOfCatalog } from './enforcement/topic-access';
export { missingFor, type MissingPermission } from './enforcement/missing-permission';
export { may, requirementOf, toList, toRead, toWrite } from './enforcement/requirement';
export { canReadRow, canReadWhole, shownCheck, shownDelta, visibleDeltas, visibleRows } from './enforcement/row-access';
export { transactionErrors, visibleResults } from './enforcement/transaction-access';
export { VisibleTables } from './enforcement/visible-tables';

export { changedPolicy, isPolicyName } from './changes/policy';
export { changedRole, isRoleName } from './changes/role';
export { variablesProblem } from './changes/templated-policies';
export { cannotFindToken, changedToken, checkAccessor, isExpired, newToken, type GivenToken } from './changes/token';
export { isIdentityName } from './changes/identities';
export { isUuid } from './changes/ids';

export {
  agentTokenWrites,
  dnsTokenWrite,
  formerServerWrites,
  invitedDatacenters,
  nodeNameProblem,
  planClaim,
  type Claim,
} from './invitations/claims';
export {
  DEFAULT_INVITATION_MS,
  invitationEnd,
  invitationEntry,
  invitationHash,
  invitationId,
  invitationOf,
  invitationWithSecret,
  newInvitation,
} from './invitations/invitation';
export {
  parseIntroduction,
  parseInvitation,
  printIntroduction,
  printInvitation,
  SECRET_BYTES,
  type Introduction,
  type InvitationText,
} from './invitations/invitation-text';

export { TokenIndex } from './objects/token-index';
export {
  authMethodNamed,
  isOfMethod,
  METHOD_TYPES,
  methodOf,
  methodOfRule,
  methodOfToken,
  ruleOf,
  rulesOf,
  type AuthMethod,
  type BindingRule,
  type NamespaceRule,
} from './objects/auth-methods';
export { builtinPolicy, MANAGEMENT_POLICY } from './objects/builtin-policies';
export { policyEntry, roleEntry, tokenEntry, type ObjectEntry } from './objects/entries';
export { expandedToken, flatExpandedToken, flatPolicyJson } from './objects/expanded';
export { secretName } from './objects/hash';
export { bootstrapCommand, creation, initialEntries, managementToken } from './objects/initial-entries';
export { policyJson, policySummaryJson, roleJson, shownPolicyJson, syntheticJson, tokenJson } from './objects/json';
export {
  policyNamed,
  policyWithId,
  roleNamed,
  roleWithId,
  secretWithHash,
  tokensLinkedTo,
  tokenWithAccessor,
  tokenWithSecret,
} from './objects/lookup';
export { linkedObjects } from './objects/linked-objects';
export {
  defaultLinks,
  namedDefaults,
  NAMESPACE_MANAGEMENT,
  namespaceManagementEntry,
} from './objects/namespace-objects';
export { ObjectError } from './objects/object-error';
export {
  policyOf,
  roleOf,
  tokenOf,
  type Link,
  type NodeIdentity,
  type Owned,
  type Privileges,
  type Role,
  type ServiceIdentity,
  type TemplatedPolicy,
  type TemplateVariables,
  type Token,
} from './objects/objects';
export { ifOwnedBy, isOwnedBy, ownedBy, ownerOf, shownOwner, tenantOfEntry } from './objects/ownership';
export { personOf } from './objects/person';
export { bootstrapIndex } from './objects/bootstrap-index';
export { serverSecret, serverTokenCommand } from './objects/server-token';
export { lastUse, TOKEN_USES, unusedSinceMs, useCommands, type LastUse } from './objects/token-uses';
export { SERVICE_TEMPLATE, syntheticPolicy, templateNamed, TEMPLATES, type Template } from './objects/templates';

export { decodeTerms, type DecodedTerms } from './resolution/grant-terms';
export { authorizerOf, flatRules, parsedPolicy, tenantOfRules, type PolicyText } from './resolution/policy-text';
export { enforceMethodAddresses, namesSpecialAddress } from './enforcement/method-addresses';
export { tokenDirectory } from './resolution/token-directory';
export { withRecoveryToken } from './resolution/recovery-token';
export { TokenResolver, type ResolverOptions } from './resolution/token-resolver';
export { GATEWAY_GRANT } from './resolution/gateway-grant';
export { entryKey, policySet } from './resolution/policy-set';

export { distrustIn, outdatedCopies, type Distrust } from './copies/distrust';
export { fingerprintOf, FINGERPRINTS_MAX, verdictOn, type CopyVerdict } from './copies/fingerprint';
export { DenialLog, LACKS_PER_TOKEN_MAX, type Denial } from './denials/denial-log';
export { HIDDEN_ROWS_MAX, lacksAmong, requirementsOf } from './denials/hidden-rows';
export { denierOf, isMet, lackOf, mayKnowOf, NO_LACKS, ruleFor, type Lack } from './denials/lack';
export { DENIALS_READING, denialsIn, noteDenialsIn } from './denials/node-denials';
export { lacksForChanges } from './enforcement/history-access';
export { lacksForEntries } from './enforcement/entry-access';
