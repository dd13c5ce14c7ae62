// Asks the recorded cases inside a namespace. A request is moved into it, and a response is moved back to `default`, so that it can be
// compared with what Consul has answered.
import { exchange } from './http.mjs';

/** No case contains this text. It is short, because it adds to the size of DNS messages. */
export const NAMESPACE = 'tnt';
export const NAMESPACE_HEADER = { 'X-Consul-Namespace': NAMESPACE };

export async function createNamespace(base, headers = {}) {
  for (const [path, body] of [
    ['/v1/operator/tenancy', { Enabled: true }],
    ['/v1/namespace', { Name: NAMESPACE }],
  ]) {
    const response = await exchange(base, { method: 'PUT', path, headers, body: JSON.stringify(body) });
    if (response.status !== 200) throw new Error(`${JSON.stringify(path)}: ${response.error ?? response.body}`);
  }
}

/** Whether a request names a tenant itself. It would leave the namespace, and Consul's community edition has refused it. */
export const namesTenant = ({ path, headers = {}, body }) =>
  /[?&](ns|partition)=/.test(path) || 'X-Consul-Namespace' in headers || Boolean(body?.Namespace ?? body?.Partition);

/** A prepared query belongs to no namespace, but names that of its service. */
export function bodyInNamespace(path, body) {
  const isQuery = path.startsWith('/v1/query') && typeof body?.Service === 'object';
  return isQuery ? { ...body, Service: { ...body.Service, Namespace: NAMESPACE } } : body;
}

/** The character that separates the parts of a stored name, as it is or in any escaped form. */
const MARKER = new RegExp(`${String.fromCharCode(0x1f)}|\\\\u001f|\\\\x1f|%1f`, 'i');
const OMITTED_NAME = new RegExp(`(?<=[ "])${NAMESPACE}/|(?<=\\.ingress)\\.${NAMESPACE}(?=\\.dc1)`, 'g');
const OWN_NAME = new RegExp(`\\b${NAMESPACE}\\b`, 'g');

/** Returns the differences that only a namespace can cause: the marker in a response, or a record of another namespace. */
export function tenantDifferences({ text = '', json, headers }, { compare }) {
  const marked = [compare === 'binary' ? '' : text, JSON.stringify(headers ?? {})].filter((one) => MARKER.test(one));
  return [
    ...marked.map((a) => ({ kind: 'marker', at: 'response', a, b: 'no marker' })),
    ...foreignRecords(json).map((one) => ({ kind: 'namespace', at: 'body', a: JSON.stringify(one), b: NAMESPACE })),
  ];
}

function foreignRecords(value) {
  if (value === null || typeof value !== 'object') return [];
  const isOfPartition =
    value.ServiceID === '' || ['proxy-defaults', 'mesh', 'jwt-provider', 'exported-services'].includes(value.Kind);
  const isForeign = Boolean(value.Namespace) && value.Namespace !== NAMESPACE && !isOfPartition && !value.Peer;
  return [...(isForeign ? [value] : []), ...Object.values(value).flatMap(foreignRecords)];
}

/** Messages and host names leave the namespace `default` out. SNI names and SPIFFE IDs have it. */
export const textInDefault = (text) => text.replace(OMITTED_NAME, '').replace(OWN_NAME, 'default');

/** With tenants, a denial and the message for a missing ACL object name the tenant, as in Consul Enterprise. */
const withoutTenantWording = (text) =>
  text
    .replace(/ in partition \\?"default\\?" in namespace \\?"default\\?"/g, '')
    .replace(/^token not found in namespace default/, 'token does not exist')
    .replace(/^(policy|role) not found in namespace default/, 'Requested $1 does not exist');

export function responseInDefault(response) {
  if (response.error) return response;
  const text = withoutTenantWording(textInDefault(response.text));
  return text === response.text ? response : { ...response, body: Buffer.from(text) };
}

/** Whether a difference is only a member that names a tenant, which Consul's community edition leaves out or empty. */
export const isTenantMember = ({ kind, at, a, b }) =>
  /\.\w*(Namespace|Partition)$/.test(at) &&
  ['default', '<any string>'].includes(a) &&
  (kind === 'key' ? b === '(absent)' : b === '');

const SERVICE_NAME =
  /(?<!\bconsul|\b_consul\._tcp)\.(service|connect|virtual|ingress|_\w+)(?=(\.dc1|(?:\.\w+\.(?:dc|port))*)\.(?:consul|(?:example|alt)\.test)\b)/gi;
const MOVED_NAME = new RegExp(`\\.${NAMESPACE}(\\.ns)?(?=\\.)`, 'g');

/** Moves the DNS names of services in a text into the namespace. The service `consul` exists only in `default`. */
export const namesInNamespace = (text) =>
  text.replace(SERVICE_NAME, (_, kind, rest) => `.${kind}.${NAMESPACE}${rest.toLowerCase() === '.dc1' ? '' : '.ns'}`);

export const namesInDefault = (text) => text.replace(MOVED_NAME, '');
