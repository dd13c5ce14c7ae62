/**
 * Consul's HTTP API over a view: stateless, one Nest module per area.
 * @packageDocumentation
 */
import type * as OfflineModule from './areas/apply/offline';

export { createCatalogApi, type CatalogApi } from './catalog-api';
export { catalogApiDefaults, type AgentControl, type CatalogApiOptions, type CatalogApiSettings } from './http/options';
export type { CatalogApiCollaborators } from './collaborators';
export { AuditLog, type AuditSink } from './http/audit-log';
export { auditInterceptor } from './areas/public-grpc/audit-interceptor';
export { introTokens, type CheckIntroToken, type IntroTokenSettings } from './areas/acl/login/intro-tokens';
export type { PeeringAddress } from './http/options';
export { isEventFor } from './areas/event/event-filter';
export { compileFilter } from './http/queries/filter/filter';
export { unusableObjects } from './areas/snapshot/unusable-objects';
export { instanceFilter } from './areas/health/instance-filter';
export { createPublicApi, type PublicApi } from './areas/public-grpc/public-api';
export { servePublicGrpc } from './areas/public-grpc/serve-public-grpc';
export { publicApiDefaults, type PublicApiOptions } from './areas/public-grpc/options';
export { Watches } from './watch/watches';
export type { Directory, PlanJson } from './areas/apply/offline';

/** Loads what the command line needs to plan and export directories. */
export const directories = (): typeof OfflineModule => require('./areas/apply/offline') as typeof OfflineModule;
export type { BootstrapReset } from './http/options';
