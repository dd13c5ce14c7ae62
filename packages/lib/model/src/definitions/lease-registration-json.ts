import { isObject, parseGoDuration, schema, serviceDefinitionRecord, type JsonSchema } from '@tribune/http-api';
import type { Local } from '@tribune/tenancy';
import type { LeaseRegistration } from '../lease-registration';
import type { JsonObject, JsonValue } from '../catalog';
import type { DecodedDefinition, DefinitionProblem } from './definition-problem';
import { serviceDefinitionFromJson } from './service-definition-json';

/** The members of a service definition that mean something without an agent. */
const OF_SERVICE = [
  ...['Name', 'ID', 'Port', 'Ports', 'Address', 'TaggedAddresses', 'Tags', 'Meta', 'Weights', 'Locality'],
  ...['Check', 'Checks', 'Namespace', 'Partition'],
];
const OWN = ['TTL', 'Lease'];
const KNOWN = new Map([...OF_SERVICE, ...OWN].map((name) => [name.toLowerCase(), name]));

/** The body of `/v1/lease/register`. */
export function leaseRegistrationSchema(): JsonSchema {
  const { properties = {} } = serviceDefinitionRecord.http.schema();
  const known = OF_SERVICE.map((name) => [name, properties[name]!] as const);
  return schema.titled(
    'LeaseRegistration',
    schema.object({}, { ...Object.fromEntries(known), TTL: schema.string, Lease: schema.string }),
  );
}

/** Reads a registration, with the errors of Consul for those of an agent's services. */
export function leaseRegistrationFromJson(
  value: JsonValue,
  hasTenants = false,
): DecodedDefinition<Local<LeaseRegistration>> {
  const members = isObject(value) ? Object.entries(value) : [];
  const unknown = members.find(([name]) => !KNOWN.has(name.toLowerCase()));
  const own: Record<string, JsonValue> = {};
  const ofService: Record<string, JsonValue> = {};
  for (const [name, one] of members) {
    const known = KNOWN.get(name.toLowerCase()) ?? name;
    (OWN.includes(known) ? own : ofService)[known] = one;
  }
  const { definition, problems, tenant } = serviceDefinitionFromJson(
    isObject(value) ? ofService : value,
    'http',
    hasTenants,
  );
  const { service, checks } = definition;
  const lease = own.Lease ?? '';
  return {
    definition: {
      // The default is not the name: there can be many instances.
      service: { ...service, id: String(ofService.ID ?? '') },
      checks,
      ...ttlOf(own),
      ...(lease !== '' && { lease: String(lease) }),
    },
    problems: [...(unknown ? [unknownField(unknown[0])] : []), ...problems, ...ownProblems(own)],
    tenant,
  };
}

function ttlOf({ TTL: ttl = '' }: JsonObject): { readonly ttlMs?: number } {
  const ns = typeof ttl === 'string' && ttl !== '' ? parseGoDuration(ttl) : undefined;
  return ns === undefined ? {} : { ttlMs: ns / 1e6 };
}

function ownProblems({ TTL: ttl = '', Lease: lease = '' }: JsonObject): DefinitionProblem[] {
  const isDuration = typeof ttl === 'string' && (ttl === '' || parseGoDuration(ttl) !== undefined);
  return [
    ...(isDuration ? [] : [invalid('TTL', 'it must be a duration such as 15s')]),
    ...(typeof lease === 'string' ? [] : [invalid('Lease', 'it must be the text that the registration has returned')]),
  ];
}

const unknownField = (name: string): DefinitionProblem => ({
  kind: 'decode',
  field: name,
  text: `json: unknown field ${JSON.stringify(name)}`,
});

const invalid = (field: string, rule: string): DefinitionProblem => ({
  kind: 'invalid',
  field,
  text: `Invalid ${field}: ${rule}`,
});
