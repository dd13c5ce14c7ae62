import type { Call } from './call';

/** Backups, restores and a copy of another datacenter's keys take as long as their size requires. */
const TRANSFERS = /^(?:\w+ \/v1\/snapshot(?:\/plan)?$|PUT \/v1\/(?:namespace-restore\/|internal\/replication\/kv))/;

/** The agent's own routes wait by their own rules, except that maintenance can need a write at the servers. */
export const hasDeadline = ({ method, reach, route }: Pick<Call, 'method' | 'reach' | 'route'>): boolean =>
  reach.answeredBy === 'agent' ? route.includes('/maintenance') : !TRANSFERS.test(`${method} ${route}`);
