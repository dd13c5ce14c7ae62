/**
 * The local agent: service registrations, health checks and anti-entropy.
 * @packageDocumentation
 */
export type { ViewOfToken } from './checks/alias/token-views';
export { createHealthRunner, HealthRunner, mistakesInFiles } from './health-runner';
export type { HealthRunnerOptions } from './options';
export { registeredChecks } from './persistence/registered-checks';
