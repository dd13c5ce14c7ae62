import { formatGoDuration, instanceRecord, serviceCheckRecord } from '@tribune/http-api';
import type { CheckDefinition } from '@tribune/model';
import { decodedName, isQualified, localName, tenantOf, type Local, type StoredName } from '@tribune/tenancy';
import { kindOf } from '../checks/probe-of';
import type { StoredCheck, StoredService, StoredTtl } from './agent-store';

/*
 * These members make a file readable for Consul, so that it can take the place of this agent again. Go ignores the case of JSON names.
 * `service` and `check` are in lower case, so that earlier Tribune versions do not take the file for one of Consul.
 */

export function serviceForConsul({ service, token, sidecarOf }: StoredService): object {
  return {
    service: {
      ...instanceRecord.print(
        {
          ...instanceRecord.zero,
          ...service,
          id: localName(service.id),
          service: localName(service.service),
        },
        false,
      ),
      ...tenantMembers(service.id),
    },
    Token: token,
    Source: 'remote',
    LocallyRegisteredAsSidecar: sidecarOf !== '',
  };
}

export function checkForConsul({ definition, name, notes, serviceId, type, token }: StoredCheck, id: string): object {
  return {
    check: {
      CheckID: localName(id),
      Name: name,
      Notes: notes,
      ServiceID: localName(serviceId),
      Status: 'critical',
      ...displayed(definition, type),
      ...tenantMembers(decodedName(id)),
    },
    ChkType: definition ? serviceCheckRecord.http.print(withLocalNames(knownToConsul(definition)), false) : null,
    Token: token ?? definition?.token ?? '',
    Source: 'remote',
  };
}

/** Files of the default tenant do not change when tenants are enabled. */
function tenantMembers(id: StoredName): object {
  const { partition, namespace } = isQualified(id) ? tenantOf(id) : {};
  return { Partition: partition, Namespace: namespace };
}

/** Consul skips a stored check that has a member which it does not know. */
const knownToConsul = (check: CheckDefinition): CheckDefinition => ({
  ...check,
  ...{ expectedStatus: undefined, expectedBody: undefined, startPeriodNs: undefined },
});

const withLocalNames = (check: CheckDefinition): Local<CheckDefinition> => ({
  ...check,
  checkId: localName(check.checkId),
  aliasNode: localName(check.aliasNode),
  aliasService: localName(check.aliasService),
});

/** Consul derives these fields at the registration, but not when it restores a check. */
function displayed(definition: CheckDefinition | undefined, type: string): object {
  if (!definition) return { Type: type };
  const textOf = (nanoseconds: number): string => (nanoseconds > 0 ? formatGoDuration(nanoseconds) : '');
  return { Type: kindOf(definition), Interval: textOf(definition.intervalNs), Timeout: textOf(definition.timeoutNs) };
}

export function ttlForConsul({ status, output, expiresAtMs }: StoredTtl): object {
  return { Status: status, Output: output, Expires: Math.floor(expiresAtMs / 1000) };
}
