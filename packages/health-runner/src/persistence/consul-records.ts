import { checkDefinitionFromJson, serviceDefinitionFromJson, type JsonObject } from '@tribune/model';
import type { StoredCheck, StoredService, StoredTtl } from './agent-store';

interface Converted<T> {
  readonly id: string;
  readonly value: T;
}

/** Converts Consul's file for a registered service. Undefined when it is not one. */
export function serviceFromConsul(file: JsonObject): Converted<StoredService> | undefined {
  if (!isObject(file.Service)) return undefined;
  const { service } = serviceDefinitionFromJson({ ...file.Service, Name: textOf(file.Service.Service) }).definition;
  const sidecarOf = file.LocallyRegisteredAsSidecar === true ? textOf(service.proxy?.DestinationServiceID) : '';
  return { id: service.id, value: { service, token: textOf(file.Token), sidecarOf } };
}

/** Converts Consul's file for a registered check. Undefined when it is not one. */
export function checkFromConsul(file: JsonObject): Converted<StoredCheck> | undefined {
  const { Check: check, ChkType: type } = file;
  if (!isObject(check)) return undefined;
  const [id, name, notes, serviceId] = [check.CheckID, check.Name, check.Notes, check.ServiceID].map(textOf) as [
    string,
    string,
    string,
    string,
  ];
  if (!isObject(type))
    return {
      id,
      value: { name, notes, serviceId, type: textOf(check.Type) || 'maintenance', token: textOf(file.Token) },
    };
  const given = { ...type, ID: id, Name: name, Notes: notes, ServiceID: serviceId, Token: textOf(file.Token) };
  const { definition } = checkDefinitionFromJson(given);
  return { id, value: { definition: { ...definition, checkId: id }, name, notes, serviceId, type: '' } };
}

/** Converts Consul's file for the last update of a TTL check. Undefined when it is not one. */
export function ttlFromConsul({ CheckID: id, Status, Output, Expires }: JsonObject): Converted<StoredTtl> | undefined {
  if (typeof id !== 'string' || typeof Expires !== 'number') return undefined;
  return { id, value: { status: textOf(Status), output: textOf(Output), expiresAtMs: Expires * 1000 } };
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');
const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
