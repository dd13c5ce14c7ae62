import { formatGoDuration } from '@tribune/http-api';
import type { CheckDefinition, HealthCheck, ServiceDefinition } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { CheckState } from '../core/check-state';
import { targetOf } from './exposed-checks';

/** One service of this agent, as it must be in the catalog. */
export interface LocalServiceRecord {
  readonly id: StoredName;
  readonly service: ServiceDefinition['service'];
  readonly token: string;
  readonly fromFile: boolean;
  /** The service that this sidecar belongs to (`Connect.SidecarService`); both are removed together. */
  readonly sidecarOf: string;
}

/** One check of this agent. Records are replaced, never modified. */
export interface LocalCheckRecord {
  readonly id: StoredName;
  /** With id and name. Undefined for maintenance, which is not run. */
  readonly definition: CheckDefinition | undefined;
  readonly name: string;
  readonly notes: string;
  readonly serviceId: StoredName;
  readonly serviceName: StoredName;
  readonly serviceTags: readonly string[] | null;
  readonly type: string;
  /** Own, or that of the service with which it was registered; '' for the agent's. */
  readonly token: string;
  readonly state: CheckState;
  /** Where the proxy of the service passes the check on; 0: it does not. */
  readonly exposedPort: number;
  readonly fromFile: boolean;
  /** Registered together with its service. */
  readonly isPartOfService: boolean;
}

/** The row for the API and the catalog. */
export function checkRow(record: LocalCheckRecord, node: StoredName): HealthCheck {
  return {
    node,
    checkId: record.id,
    name: record.name,
    status: record.state.status,
    notes: record.notes,
    output: record.state.output,
    serviceId: record.serviceId,
    serviceName: record.serviceName,
    serviceTags: record.serviceTags,
    type: record.type,
    interval: durationText(record, 'intervalNs'),
    timeout: durationText(record, 'timeoutNs'),
    exposedPort: record.exposedPort,
    definition: (record.exposedPort > 0 && record.definition && targetOf(record.definition)) || {},
    createIndex: 0,
    modifyIndex: 0,
  };
}

/** For a missing duration Consul returns `0s` in separate checks, and an empty text in checks of a service. */
function durationText({ definition, isPartOfService }: LocalCheckRecord, name: 'intervalNs' | 'timeoutNs'): string {
  if (!definition || (isPartOfService && definition[name] === 0)) return '';
  return formatGoDuration(definition[name]);
}
