import {
  checkDefinitionFromJson,
  checkDefinitionIn,
  instanceIn,
  proxyDestinationId,
  serviceDefinitionFromJson,
  type JsonObject,
} from '@tribune/model';
import { tenant, type Tenant } from '@tribune/tenancy';
import type { StoredCheck, StoredService, StoredTtl } from './agent-store';

interface Converted<T> {
  readonly id: string;
  readonly value: T;
}

/** Converts Consul's file for a registered service. Undefined when it is not one. */
export function serviceFromConsul(file: JsonObject): Converted<StoredService> | undefined {
  if (!isObject(file.Service)) return undefined;
  const { definition } = serviceDefinitionFromJson({ ...file.Service, Name: textOf(file.Service.Service) });
  const service = instanceIn(tenantIn(file.Service), definition.service);
  const sidecarOf = file.LocallyRegisteredAsSidecar === true ? proxyDestinationId(service) : '';
  return { id: service.id, value: { service, token: textOf(file.Token), sidecarOf } };
}

/** Converts Consul's file for a registered check. Undefined when it is not one. */
export function checkFromConsul(file: JsonObject): Converted<StoredCheck> | undefined {
  const { Check: check, ChkType: type } = file;
  if (!isObject(check)) return undefined;
  const [name, notes, token] = [textOf(check.Name), textOf(check.Notes), textOf(file.Token)];
  const given = {
    ID: textOf(check.CheckID),
    Name: name,
    Notes: notes,
    ServiceID: textOf(check.ServiceID),
    Token: token,
  };
  const decoded = checkDefinitionFromJson({ ...(isObject(type) && type), ...given }).definition;
  const definition = checkDefinitionIn(tenantIn(check), { ...decoded, checkId: given.ID });
  const { checkId: id, serviceId } = definition;
  if (isObject(type)) return { id, value: { definition, name, notes, serviceId, type: '' } };
  return { id, value: { name, notes, serviceId, type: textOf(check.Type) || 'maintenance', token } };
}

/** Converts Consul's file for the last update of a TTL check. Undefined when it is not one. */
export function ttlFromConsul({ CheckID: id, Status, Output, Expires }: JsonObject): Converted<StoredTtl> | undefined {
  if (typeof id !== 'string' || typeof Expires !== 'number') return undefined;
  return { id, value: { status: textOf(Status), output: textOf(Output), expiresAtMs: Expires * 1000 } };
}

/** Only Consul Enterprise writes these members. */
const tenantIn = ({ Partition, Namespace }: JsonObject): Tenant => tenant(textOf(Partition), textOf(Namespace));
const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
