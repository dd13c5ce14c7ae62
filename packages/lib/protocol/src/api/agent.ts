import type {
  CheckDefinition,
  ServiceDefinition,
  HealthCheck,
  JsonObject,
  Locality,
  ServiceInstance,
} from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { Origin } from './origin';

export type AgentOutcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly kind: 'invalid' | 'notFound' | 'failed'; readonly reason: string };

export interface LocalService {
  readonly service: Omit<ServiceInstance, 'node'>;
  /** True for a definition that came from a configuration file. */
  readonly fromFile: boolean;
}

export interface LocalNode {
  readonly id: string;
  readonly node: string;
  readonly address: string;
  readonly datacenter: string;
  readonly taggedAddresses: Readonly<Record<string, string>>;
  readonly meta: Readonly<Record<string, string>>;
  readonly locality?: Locality;
}

/** Who asks for a change. */
export interface AskedBy {
  /** The catalog is told with this token; '' or none: the token of the service, or of the agent. */
  readonly token?: string;
  readonly origin?: Origin;
}

export type ServiceSelector = (service: { readonly id: string; readonly service: string }) => boolean;
export type CheckSelector = (check: Pick<HealthCheck, 'checkId' | 'serviceId'>) => boolean;

/** `agent.v1`: this agent's own services and checks. In-process object or {@link connectAgent}. */
export interface AgentApi {
  node(): Promise<LocalNode>;
  /** `wanted` can list IDs, which match in any letter case. It only saves work: the result may have other services, too. */
  services(wanted?: ServiceSelector | readonly string[]): Promise<readonly LocalService[]>;
  /** The same for checks. */
  checks(wanted?: CheckSelector | readonly string[]): Promise<readonly HealthCheck[]>;
  /** Resolves when `services` or `checks` changed after `version` (0 returns at once); gives the new version. */
  changed(version: number, signal: AbortSignal): Promise<number>;
  registerService(
    definition: ServiceDefinition,
    options: { readonly replaceExistingChecks: boolean; readonly origin?: Origin },
  ): Promise<AgentOutcome>;
  deregisterService(id: StoredName, origin?: Origin): Promise<AgentOutcome>;
  registerCheck(definition: CheckDefinition, origin?: Origin): Promise<AgentOutcome>;
  deregisterCheck(id: StoredName, origin?: Origin): Promise<AgentOutcome>;
  /** TTL update; `notFound`/`failed` texts are Consul's (`CheckID "x" does not have associated TTL`). */
  updateTtl(checkId: string, status: string, output: string): Promise<AgentOutcome>;
  nodeMaintenance(enable: boolean, reason: string, by?: AskedBy): Promise<AgentOutcome>;
  serviceMaintenance(serviceId: StoredName, enable: boolean, reason: string, by?: AskedBy): Promise<AgentOutcome>;
  /** Syncs everything now; resolves when the catalog has it or the attempt failed. */
  syncNow(): Promise<AgentOutcome>;
}

export type { JsonObject };
