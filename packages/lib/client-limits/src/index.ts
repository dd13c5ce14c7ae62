/**
 * Fair shares for clients, and the rate limits that configuration entries set.
 * @packageDocumentation
 */
export { BURST_S, ClientLimits, LIMITED_METRIC } from './client-limits';
export type { TokenDirectory } from './identity';
export { LIMITED_CLIENT_METRIC } from './limited-clients';
export type { Spent } from './spending';
export { teamOf } from './namespace-rates';
export type { Account } from './fairness/account';
export type { Ticket } from './fairness/fair-queue';
export { FairRoom, type Holder } from './fairness/fair-room';
export { COST_METRICS, fairnessOf, OTHERS, type Charge, type Fairness, type Work } from './fairness/fairness';
