export { API_GATEWAY_KINDS, bindApiGateways } from './api-gateway/controller';
export { hostChains, type HostChain } from './api-gateway/host-chains';
export { boundRoutes, servicesOfRoute, type Route as BoundRoute } from './api-gateway/services-of-route';
export { mutualTlsMode, rateLimitsOf, upstreamName, withCentralConfig, type Proxy } from './central-config';
export {
  isUnlimited,
  serviceRateLimits,
  type InstanceRateLimits,
  type RouteRateLimit,
} from './kinds/service-rate-limits';
export { chainJson } from './chain/chain.json';
export { chainSchema } from './chain/chain.schema';
export {
  ChainError,
  type ChainNode,
  type ChainRoute,
  type DiscoveryChain,
  type ResolverNode,
  type RouterNode,
  type SplitterNode,
} from './chain/chain';
export { isNearestFirstFor } from './chain/nearest-first';
export { fixedChain } from './chain/fixed-chain';
export type { Target } from './chain/target';
export { defaultsOf, resolverOf } from './named-ports';
export { isHttpLike } from './settings/protocol';
export { isHashBased } from './kinds/load-balancer';
export { compileChain, type ChainOverrides } from './chain/compile';
export { inconsistency, referenceProblem, type Change } from './consistency';
export { decodeOverrides, overridesSchema } from './chain/overrides';
export { leadsTo, ROUTING_KINDS, servicesLinkedTo } from './chain/sources';
export type { Entries } from './entries';
export { fieldsOf, type Field } from './extensions/envoy-messages';
export { extensionsFor, type Extension, type ExtensionNamed } from './extensions/extension';
export { PATCHED_MESSAGES, type Patch } from './extensions/property-override';
export { fitsConstraints } from './extensions/version-constraint';
export { exportsOf, importedServices, isExported, isUsableIn, resolvedExports } from './exports';
export { groupNamed, type Group } from './sameness';
export { tenantProblem } from './tenancy/qualified-entry';
export { listedScope, scopeProblem } from './tenancy/scope';
export {
  gatewayServiceRecord,
  gatewayServices,
  protocolOf,
  serviceNameRecord,
  type GatewayService,
  type LinkedGateway,
  type RegisteredService,
} from './gateway-services';
export {
  createIntention,
  deleteIntention,
  deleteIntentionById,
  putIntention,
  updateIntention,
  type IntentionChange,
  type Stamp,
} from './intentions/change';
export { Decisions, type Decision } from './intentions/decision';
export { decodeIntention, intentionText, shownIntention, type Intention } from './intentions/intention';
export {
  exactIntention,
  intentionById,
  decideConnection,
  listIntentions,
  matchIntentions,
  type CheckOptions,
  type ConnectionDecision,
  type MatchOptions,
  type Pair,
} from './intentions/match';
export { decidingIntentions, type DecidingIntention } from './intentions/sources';
export { locationProblem, namespaceProblem, parseQualifiedName, type QualifiedName } from './intentions/qualified-name';
export { nameText, type Entry, type Kind, type Stored } from './kind';
export { isSameName, nameKey } from './name';
export { KIND_NAMES, kindNamed, relatedServices } from './kinds';
export { limitRules, LIMIT_KINDS, type LimitRule } from './limit-rules';
export type { RequestCategory } from '@tribune/http-api';
export { apiGateway, type ApiGateway } from './kinds/api-gateway';
export { fileSystemCertificate } from './kinds/file-system-certificate';
export { httpRoute, type HttpRoute } from './kinds/http-route';
export { certificateHosts, inlineCertificate } from './kinds/inline-certificate';
export { boundApiGateway, type BoundApiGateway } from './kinds/bound-api-gateway';
export { exportedServices, type ExportedServices } from './kinds/exported-services';
export { ingressGateway, type IngressGateway } from './kinds/ingress-gateway';
export { serviceIntentions, source as intentionSource, type ServiceIntentions } from './kinds/service-intentions';
export { terminatingGateway, type TerminatingGateway } from './kinds/terminating-gateway';
export { readEntry, type ReadEntry } from './read-entry';
export { decodeEntry, entryRequest } from './schema/decode-entry';
export { entrySchema } from './schema/entry-schema';
export { containsQualified, entriesIn, entryOf, storedOf, textOf } from './stored-rows';
export { proxyDefaults } from './kinds/proxy-defaults';
export { destination, serviceDefaults, type ServiceDefaults } from './kinds/service-defaults';
export {
  failoverPolicy,
  isNearestFirst,
  loadBalancer,
  prioritizeByLocality,
  serviceResolver,
  subset,
  type ServiceResolver,
} from './kinds/service-resolver';
export { route, serviceRouter } from './kinds/service-router';
export { serviceSplitter, split } from './kinds/service-splitter';
export {
  accessLogs,
  envoyExtension,
  expose,
  meshGateway,
  passiveHealthCheck,
  transparentProxy,
  upstreamLimits,
} from './kinds/proxy-settings';
export { jwtProvider, type JwtProvider } from './kinds/jwt-provider';
export { concernsKey, keyRules, type KeyRules } from './kinds/key-rules';
export { mesh, meshOf, type Mesh } from './kinds/mesh';
export type { LoadBalancer } from './kinds/service-resolver';
export type { Route } from './kinds/service-router';
export type { HeaderModifiers } from './kinds/proxy-settings';
export { reference } from './settings/resource';
export type { JwtRequirement, Permission } from './settings/permission';
