import { randomUUID } from 'node:crypto';
import { checkDefinitionRecord, checkRecord, instanceRecord, nodeRecord, type JsonSchema } from '@tribune/http-api';

/** Values by their paths in a registration, such as `Service.Ports.0.Name`. */
export type Values = Readonly<Record<string, unknown>>;
type Samples = readonly [first: unknown, second: unknown];

export interface Field {
  readonly path: string;
  /** Returns two values for the registration of this name. */
  readonly samples: (name: string) => Samples;
  /** A registration with the field is valid only with these values. A check may ask the URL. */
  readonly needs: (url: string) => Values;
}

const UNCHANGEABLE: Readonly<Record<string, RegExp>> = {
  'it identifies the record':
    /^(Node\.(Node|Datacenter)|Service\.ID|Check\.(Node|CheckID)|\w+\.(Partition|Namespace|PeerName))$/,
  'the servers compute it': /^(\w+\.(Create|Modify)Index|Service\.Protected|Check\.Service(Name|Tags\.0))$/,
  'it is read, but not stored': /^Service\.Connect\.(SidecarService|PeerMeta)$/,
  'it is another name of a field': /^Check\.Definition\.\w+Duration$/,
};

/** Every other field gets the samples of its type. */
const SAMPLES: readonly (readonly [RegExp, Field['samples']])[] = [
  [/^Node\.ID$/, () => [randomUUID(), randomUUID()]],
  [/Address(es\.sample)?$/, () => ['127.0.0.2', '127.0.0.3']],
  [/^Service\.Service$/, (name) => [`${name}-first`, `${name}-second`]],
  [/^Service\.Kind$/, () => ['terminating-gateway', 'ingress-gateway']],
  // A service's only port must be its default.
  [/^Service\.Ports\.0\.Default$/, () => [true, true]],
  [/Proxy\.Mode$/, () => ['transparent', 'direct']],
  [/MeshGateway\.Mode$/, () => ['local', 'remote']],
  [/DestinationType$/, () => ['prepared_query', 'service']],
  [/Protocol$/, () => ['http2', 'http']],
  [/^Check\.Status$/, () => ['warning', 'passing']],
  [/^Check\.ServiceID$/, (name) => [name, '']],
  [/^Check\.(Interval|Timeout)$/, () => ['2h0m0s', '3h0m0s']],
  [/^Check\.Definition\.TTL$/, () => [60e9, 120e9]],
  [/ExpectedStatus$/, () => ['200-299', '401']],
];

const SAMPLES_OF_TYPES: Readonly<Record<string, Samples>> = {
  any: ['first', 'second'],
  string: ['first', 'second'],
  integer: [7, 8],
  boolean: [true, false],
  'string,integer': ['2h0m0s', '3h0m0s'],
};

const UPSTREAM = 'Service.Proxy.Upstreams.0';
const NEEDS: readonly (readonly [RegExp, Field['needs']])[] = [
  [/^Node\.Locality\.Zone/, () => ({ 'Node.Locality.Region': 'region' })],
  [/^Service\.Locality\.Zone/, () => ({ 'Service.Locality.Region': 'region' })],
  [/^Service\.Weights/, () => ({ 'Service.Weights': { Passing: 1, Warning: 1 } })],
  [/^Service\.(SocketPath|Ports)/, () => ({ 'Service.Port': 0 })],
  [/^Service\.Ports/, () => ({ 'Service.Ports': [{ Name: 'http', Port: 80, Default: true }] })],
  [/^Service\.Proxy/, () => ({ 'Service.Kind': 'connect-proxy', 'Service.Proxy.DestinationServiceName': 'web' })],
  [/Expose\.Paths/, () => ({ 'Service.Proxy.Expose.Paths': [{ Path: '/', ListenerPort: 81 }] })],
  [/Upstreams/, () => ({ [UPSTREAM]: { DestinationName: 'db', LocalBindPort: 82 } })],
  [/LocalBindSocket/, () => ({ [UPSTREAM]: { DestinationName: 'db', LocalBindSocketPath: 'socket' } })],
  [/^Check\.ServiceID/, () => ({ 'Check.ServiceID': '' })],
  [/Definition\.(Expected|StartPeriod|\w+Before)/, (url) => ({ 'Check.Definition.HTTP': url })],
  [/FailuresBeforeWarning/, () => ({ 'Check.Definition.FailuresBeforeCritical': 9 })],
];

const needsOf = (path: string, url: string): Values =>
  Object.assign({}, ...NEEDS.filter(([paths]) => paths.test(path)).map(([, needs]) => needs(url)));

/** A list gets one item, and a map the key `sample`. */
function fieldsOf(path: string, schema: JsonSchema): readonly Field[] {
  const { anyOf, properties, items, additionalProperties } = schema;
  const type = [schema.type ?? 'any']
    .flat()
    .filter((one) => one !== 'null')
    .join();
  if (Object.values(UNCHANGEABLE).some((paths) => paths.test(path))) return [];
  if (anyOf) return fieldsOf(path, anyOf[0]!);
  if (properties) return Object.entries(properties).flatMap(([name, member]) => fieldsOf(`${path}.${name}`, member));
  if (items) return fieldsOf(`${path}.0`, items);
  if (type === 'object') return fieldsOf(`${path}.sample`, additionalProperties ?? {});
  return [{ path, samples: samplesOf(path, type), needs: (url) => needsOf(path, url) }];
}

function samplesOf(path: string, type: string): Field['samples'] {
  const own = SAMPLES.find(([paths]) => paths.test(path))?.[1];
  if (!own && !SAMPLES_OF_TYPES[type]) throw new Error(`${path}, of the type ${type}, needs samples`);
  return own ?? (() => SAMPLES_OF_TYPES[type]!);
}

const ofNodes = fieldsOf('Node', nodeRecord.schema());
const ofServices = fieldsOf('Service', instanceRecord.schema());
const ofChecks = fieldsOf('Check', checkRecord.schema());
const defined = new Set(fieldsOf('Check', checkDefinitionRecord.http.schema()).map(({ path }) => path));

export const CATALOG_FIELDS = [...ofNodes, ...ofServices, ...ofChecks];
/** The other fields of a check's definition say how the agent runs it, and no response has them. */
export const AGENT_FIELDS = [
  ...ofServices,
  ...ofChecks.filter(({ path }) => defined.has(path) || path === 'Check.Output'),
];
/** An agent's own node has these from the configuration. Its ID and address identify it in the cluster. */
export const CONFIGURED_FIELDS = ofNodes.filter(({ path }) => !['Node.ID', 'Node.Address'].includes(path));

/** Builds the object that has these values. */
export function objectOf(values: Values): any {
  const root = {};
  for (const [path, value] of Object.entries(values)) {
    const names = path.split('.');
    const parent = names
      .slice(0, -1)
      .reduce((at: any, name, depth) => (at[name] ??= names[depth + 1] === '0' ? [] : {}), root);
    parent[names.at(-1)!] = structuredClone(value);
  }
  return root;
}
