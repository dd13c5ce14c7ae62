import { join } from 'node:path';
import type { Logger, StateFiles } from '@tribune/platform';
import { REGISTRATION_DIRECTORIES, type CheckDefinition, type ServiceDefinition } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { checkForConsul, serviceForConsul, ttlForConsul } from './consul-files';
import { checkFromConsul, serviceFromConsul, ttlFromConsul } from './consul-records';
import { RecordFolder, type ForeignFormat } from './record-folder';

export interface StoredService {
  readonly service: ServiceDefinition['service'];
  readonly token: string;
  readonly sidecarOf: string;
}

export interface StoredCheck {
  /** Undefined for maintenance. */
  readonly definition?: CheckDefinition;
  readonly name: string;
  readonly notes: string;
  readonly serviceId: StoredName;
  readonly type: string;
  /** Absent in files of earlier versions. */
  readonly isPartOfService?: boolean;
  /** The token that registers the check, which may be that of its service. Earlier versions store it only for maintenance. */
  readonly token?: string;
}

/** The last update of a TTL check, and when it expires (wall clock, milliseconds). */
export interface StoredTtl {
  readonly status: string;
  readonly output: string;
  readonly expiresAtMs: number;
}

/** The last result of a check that the agent runs, and a hash of its definition. */
export interface StoredResult {
  readonly status: string;
  readonly output: string;
  readonly definition: string;
  /** Earlier versions store none of these. The next run is due on the wall clock. */
  readonly successes?: number;
  readonly failures?: number;
  readonly hasSucceeded?: boolean;
  readonly dueAtMs?: number | undefined;
}

/** All of them, by check id, when the agent was last running (wall clock, milliseconds). */
export interface StoredResults {
  readonly savedAtMs: number;
  readonly results: Readonly<Record<string, StoredResult>>;
}

export interface StoredTenant {
  readonly id: string;
  /** These services were registered while no server confirmed the ID. */
  readonly unconfirmed?: readonly StoredName[];
}

/**
 * Stores registrations of the API for a restart: `services/`, `checks/`, `checks/state/` and `checks/results/` in the data directory.
 * The files have the same names as a Consul agent's, and each program reads those of the other.
 */
export interface AgentStore {
  readonly services: RecordStore<StoredService>;
  readonly checks: RecordStore<StoredCheck>;
  readonly ttls: RecordStore<StoredTtl>;
  readonly results: RecordStore<StoredResults>;
  /** The directory `tenants/` has the IDs of the tenants that made the registrations, by the prefix of their names. */
  readonly tenants: RecordStore<StoredTenant>;
}

export type RecordStore<T> = Pick<RecordFolder<T>, 'put' | 'putSoon' | 'remove' | 'load' | 'settled'>;

export function openAgentStore(dataDir: string | undefined, logger: Logger, files?: StateFiles): AgentStore {
  if (dataDir === undefined)
    return { services: inMemory(), checks: inMemory(), ttls: inMemory(), results: inMemory(), tenants: inMemory() };
  const open = <T>(name: keyof AgentStore, foreign?: ForeignFormat<T>): RecordStore<T> =>
    new RecordFolder(join(dataDir, REGISTRATION_DIRECTORIES[name]), logger, foreign, files);
  return {
    services: open('services', { read: serviceFromConsul, members: serviceForConsul }),
    checks: open('checks', { read: checkFromConsul, members: checkForConsul }),
    ttls: open('ttls', { read: ttlFromConsul, members: ttlForConsul }),
    results: open('results'),
    tenants: open('tenants'),
  };
}

/** `-dev`: nothing is stored. */
function inMemory<T>(): RecordStore<T> {
  const nothing = (): Promise<void> => Promise.resolve();
  return {
    put: nothing,
    putSoon: () => undefined,
    remove: nothing,
    settled: nothing,
    load: () => Promise.resolve(new Map<StoredName, T>()),
  };
}
