import type { ServiceInstance } from '../catalog';

/** Limits of node and service metadata (Consul, "agent/structs": 64 pairs, keys 128, values 512 characters). */
const PAIRS_MAX = 64;
const KEY_LENGTH_MAX = 128;
const VALUE_LENGTH_MAX = 512;

const UUID = /^[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}$/i;
const RESERVED_PREFIX = 'consul-';
/** A mesh gateway says with this key that it carries the traffic between datacenters. */
const GATEWAY_KEY = 'consul-wan-federation';

/** What is wrong with the id of a node, which is a UUID. */
export function nodeIdProblem(id: string): string | undefined {
  if (UUID.test(id)) return undefined;
  return id.length === 36 ? 'uuid is improperly formatted' : 'uuid string is wrong length';
}

/** What is wrong with the metadata that an agent gives its node. */
export const nodeMetadataProblem = (meta: Readonly<Record<string, string>>): string | undefined =>
  metadataProblem(meta, RESERVED_PREFIX);

/** What is wrong with the metadata of a service. */
export function serviceMetadataProblem({ kind, meta }: Pick<ServiceInstance, 'kind' | 'meta'>): string | undefined {
  const pairs = Object.entries(meta ?? {});
  const own = kind === 'mesh-gateway' ? pairs.filter(([key]) => key !== GATEWAY_KEY) : pairs;
  return metadataProblem(Object.fromEntries(own), RESERVED_PREFIX);
}

/**
 * What is wrong with a metadata map, in Consul's words; `reservedPrefix` '' for maps that may use every key. The state machine
 * also applies it to commands of earlier versions, so it must not become stricter.
 */
export function metadataProblem(meta: Readonly<Record<string, string>>, reservedPrefix: string): string | undefined {
  const pairs = Object.entries(meta);
  if (pairs.length > PAIRS_MAX) return `Node metadata cannot contain more than ${PAIRS_MAX} key/value pairs`;
  for (const [key, value] of pairs) {
    const problem = pairProblem(key, value, reservedPrefix);
    if (problem) return `Couldn't load metadata pair ('${key}', '${value}'): ${problem}`;
  }
  return undefined;
}

function pairProblem(key: string, value: string, reservedPrefix: string): string | undefined {
  if (key === '') return 'Key cannot be blank';
  if (!/^[a-zA-Z0-9_-]+$/.test(key)) return 'Key contains invalid characters';
  if (key.length > KEY_LENGTH_MAX) return `Key is too long (limit: ${KEY_LENGTH_MAX} characters)`;
  if (reservedPrefix !== '' && key.startsWith(reservedPrefix)) {
    return `Key prefix '${reservedPrefix}' is reserved for internal use`;
  }
  if (value.length > VALUE_LENGTH_MAX) return `Value is too long (limit: ${VALUE_LENGTH_MAX} characters)`;
  return undefined;
}
