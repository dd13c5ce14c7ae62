/**
 * Rate limits for clients, as configuration entries set them.
 * @packageDocumentation
 */
export { ClientLimits, LIMITED_METRIC, type LimitedRequest } from './client-limits';
