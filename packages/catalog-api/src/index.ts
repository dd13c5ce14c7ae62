/**
 * The stateless front end: Consul's HTTP API and the public gRPC API over one core.
 * @packageDocumentation
 */
import type * as OfflineModule from './http/areas/apply/offline';

export { CatalogApi } from './catalog-api';
export {
  catalogApiDefaults,
  type AgentControl,
  type CatalogApiOptions,
  type CatalogApiSettings,
} from './wiring/options';
export type { CatalogApiCollaborators } from './core/collaborators';
export { AuditLog, type AuditSink } from './core/calls/audit-log';
export { auditInterceptor } from './grpc/audit-interceptor';
export { introTokens, type CheckIntroToken, type IntroTokenSettings } from './http/areas/acl/login/intro-tokens';
export type { BootstrapReset, DnsRules, PeeringAddress } from './wiring/options';
export { isEventFor } from './http/areas/event/event-filter';
export { compileFilter } from './core/queries/filter/filter';
export { keyProblem } from './core/kv/key-rules';
export { hasFailover } from './core/prepared-query/failover';
export { unusableObjects } from './http/areas/snapshot/unusable-objects';
export { instanceFilter } from './http/areas/health/instance-filter';
export type { PublicApi } from './grpc/grpc.module';
export { servePublicGrpc } from './grpc/serve-public-grpc';
export type { Directory, PlanJson } from './http/areas/apply/offline';

/** Loads what the command line needs to plan and export directories. */
export const directories = (): typeof OfflineModule => require('./http/areas/apply/offline') as typeof OfflineModule;
