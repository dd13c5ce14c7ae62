import { JsonReading, serviceCheckRecord, serviceDefinitionRecord, type ValueOf } from '@tribune/http-api';
import type { Local } from '@tribune/tenancy';
import type { CheckDefinition, ServiceDefinition } from '../service-definition';
import type { JsonObject, JsonValue, ServicePort } from '../catalog';
import { EMPTY_CHECK_DEFINITION } from '../check-definition';
import { withKnownStatus } from './check-definition-json';
import {
  decodeProblems,
  namedTenant,
  type DecodedDefinition,
  type DefinitionProblem,
  type DefinitionSource,
} from './definition-problem';
import { isAnyAddress } from './instance-rules';
import { roleProblems, withRole } from './service-role';
import { serviceProblems } from './service-rules';

type GivenService = ValueOf<typeof serviceDefinitionRecord.http> &
  Partial<ValueOf<typeof serviceDefinitionRecord.file>>;

/** Reads one service definition from Consul's JSON and reports everything that is wrong with it. */
export function serviceDefinitionFromJson(
  value: JsonValue,
  source: DefinitionSource = 'http',
  hasTenants = false,
): DecodedDefinition<Local<ServiceDefinition>> {
  const reading = new JsonReading(true, source === 'file', hasTenants);
  const given: GivenService = serviceDefinitionRecord[source].read(value, reading);
  const definition = definitionOf(given, source);
  return {
    definition: withDefaultPort(definition),
    problems: [
      ...decodeProblems(reading),
      ...sidecarTenantProblems(given),
      ...roleProblems(given.ai as JsonValue),
      ...serviceProblems(definition, hasTenants),
    ],
    tenant: namedTenant(...TENANT_PARTS.map((part) => given[part] || sidecarIn(given)?.[part])),
  };
}

function definitionOf(given: GivenService, source: DefinitionSource): Local<ServiceDefinition> {
  const { check: _, checks: _checks, token, connect, ai, namespace: _ns, partition: _partition, ...own } = given;
  return {
    service: {
      ...own,
      id: own.id || own.service,
      address: source === 'file' ? addressOfFile(own.address) : own.address,
      meta: withRole(own.meta, ai as JsonValue),
      ports: own.ports?.length ? own.ports : null,
      taggedAddresses: Object.keys(own.taggedAddresses ?? {}).length > 0 ? own.taggedAddresses : null,
      proxy: withUpstreamDefaults(own.proxy),
      connectNative: connect?.native ?? false,
    },
    checks: checksOf(given, source),
    token,
    ...(connect?.sidecar ? { sidecar: sidecarOf(connect.sidecar as GivenService, source) } : {}),
  };
}

/** Its id and name are made by the agent that registers it, from those of its service. */
function sidecarOf(given: GivenService, source: DefinitionSource): Local<ServiceDefinition> {
  const definition = definitionOf(given, source);
  return { ...definition, service: { ...definition.service, id: given.id } };
}

type GivenCheck = ValueOf<typeof serviceCheckRecord.http>;

function checksOf({ check, checks }: GivenService, source: DefinitionSource): readonly Local<CheckDefinition>[] {
  // Consul's HTTP API passes over an empty check, but not in the list.
  const isGiven = check !== null && (source === 'file' || !isEmpty(check));
  return [...(isGiven ? [check] : []), ...(checks ?? [])].map((one) =>
    withKnownStatus({ ...EMPTY_CHECK_DEFINITION, ...one }, source),
  );
}

/** Some clients write out every field, and then give `false` also where the default is `true`. */
const isEmpty = (check: GivenCheck): boolean =>
  Object.entries(serviceCheckRecord.http.zero).every(([field, preset]) => {
    const value = check[field as keyof GivenCheck];
    return value === preset || !value || (typeof value === 'object' && Object.keys(value).length === 0);
  });

const TENANT_PARTS = ['partition', 'namespace'] as const;
const sidecarIn = ({ connect }: GivenService) => connect?.sidecar as GivenService | null | undefined;

/** A sidecar proxy has the tenant of its service. */
function sidecarTenantProblems(given: GivenService): readonly DefinitionProblem[] {
  return TENANT_PARTS.flatMap((part) => {
    const [own, ofSidecar] = [given[part], sidecarIn(given)?.[part]];
    if (!own || !ofSidecar || own.toLowerCase() === ofSidecar.toLowerCase()) return [];
    const text = `Invalid ${part}: a sidecar must be in the ${part} of its service`;
    return [{ kind: 'invalid', field: `Connect.SidecarService.${part}`, text } as const];
  });
}

/**
 * Consul's agent starts with a file that has 0.0.0.0 as the address of a service, and its servers then refuse the service.
 * Such a service listens on all addresses, so it is registered with that of its node.
 */
const addressOfFile = (address: string): string => (isAnyAddress(address) ? '' : address);

/** The port by which an instance with several is known to clients that ask for one. */
function withDefaultPort(definition: Local<ServiceDefinition>): Local<ServiceDefinition> {
  const { service } = definition;
  return { ...definition, service: { ...service, port: service.port || defaultPortOf(service.ports) } };
}

export const defaultPortOf = (ports: readonly ServicePort[] | null | undefined): number =>
  ports?.find(({ isDefault }) => isDefault)?.port ?? 0;

/** What the agent fills in and the catalog does not: an upstream leads to a service, by way of the gateways of its proxy. */
function withUpstreamDefaults(proxy: JsonObject | null): JsonObject | null {
  if (!proxy || !Array.isArray(proxy.Upstreams)) return proxy;
  const { MeshGateway: ofProxy } = proxy;
  const upstreams = (proxy.Upstreams as readonly JsonObject[]).map((upstream) => {
    const { DestinationType: type, MeshGateway: own } = upstream;
    if (type && type !== 'service') return upstream;
    const isOwn = Object.keys(own ?? {}).length > 0;
    return { ...upstream, DestinationType: 'service', MeshGateway: (isOwn ? own : ofProxy) ?? {} };
  });
  return { ...proxy, Upstreams: upstreams };
}
