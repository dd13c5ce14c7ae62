/**
 * Rate limits for clients, as configuration entries set them.
 * @packageDocumentation
 */
export { ClientLimits, LIMITED_METRIC, type LimitedRequest } from './client-limits';
export { LIMITED_CLIENT_METRIC } from './limited-clients';
export type { Spent } from './spending';
export { teamOf } from './namespace-rates';
