import { createHash } from 'node:crypto';
import { messageOf, ownedBuffer } from '@tribune/platform';
import { TYPE_NAMES, type Kind, type Resource, type ResourceSet } from '../delta/messages';
import { withSuffix, withTarget } from '../delta/versions';
import { FAILOVER_PREFIX } from '../resources/cluster/chain-clusters';
import type { Message } from '../resources/message';
import type { Resources } from '../resources/resources';
import { suffixIn } from '../resources/secrets';
import { encode } from './encode';

export interface Encoded extends Resource {
  readonly message: Message;
}

type EncodedSet = { readonly [kind in Kind]: ReadonlyMap<string, Encoded> };

const NONE: ReadonlyMap<string, Encoded> = new Map();
const NOTHING: EncodedSet = { secrets: NONE, clusters: NONE, endpoints: NONE, listeners: NONE, routes: NONE };

/** A message is encoded once, however many proxies have it. A text says why it cannot be encoded. */
const known = new WeakMap<Message, Encoded | string>();

/** Encodes the resources of one Envoy. A kind in which nothing has changed since the last call keeps its map. */
export class ResourceEncoder {
  private last = NOTHING;

  /**
   * A kind that is not given stays as it was. `problems`: what users have written themselves and Envoy does not know. These
   * resources are left out.
   */
  encode(resources: Partial<Resources>): { readonly resources: ResourceSet; readonly problems: readonly string[] } {
    const problems: string[] = [];
    const encoded = (kind: Kind): ReadonlyMap<string, Encoded> => {
      const before = this.last[kind];
      const messages = resources[kind];
      if (!messages) return before;
      const found = new Map<string, Encoded>();
      let isSame = true;
      for (const [name, message] of messages) {
        const earlier = before.get(name);
        const result = encodedOnce(kind, message, earlier);
        if (typeof result === 'string') problems.push(`${kind} ${name}: ${result}`);
        else found.set(name, result);
        isSame &&= result === earlier;
      }
      return isSame && found.size === before.size ? before : found;
    };
    this.last = {
      secrets: encoded('secrets'),
      clusters: encoded('clusters'),
      endpoints: encoded('endpoints'),
      listeners: encoded('listeners'),
      routes: encoded('routes'),
    };
    return { resources: this.last, problems };
  }
}

function encodedOnce(kind: Kind, message: Message, before: Encoded | undefined): Encoded | string {
  let result = known.get(message);
  if (result !== undefined) return result;
  result = before && isSameValue(before.message, message) ? before : resourceOf(kind, message);
  known.set(message, result);
  return result;
}

/** Compares JSON values. The order of members counts, as that of a map is encoded. */
function isSameValue(a: unknown, b: unknown): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  const [names, others] = [Object.keys(a), Object.keys(b)];
  return (
    Array.isArray(a) === Array.isArray(b) &&
    names.length === others.length &&
    names.every((name, place) => name === others[place] && isSameValue((a as Message)[name], (b as Message)[name]))
  );
}

export function resourceOf(kind: Kind, message: Message): Encoded | string {
  try {
    const bytes = ownedBuffer(encode(TYPE_NAMES[kind], message));
    const version = kind === 'clusters' ? clusterVersion(message, hashOf(bytes)) : hashOf(bytes);
    return { message, version, bytes, parts: partsOf(kind, message) };
  } catch (error) {
    return messageOf(error);
  }
}

const hashOf = (content: Uint8Array | string): string =>
  createHash('sha256').update(content).digest('hex').slice(0, 16);

interface UpstreamTls {
  readonly sni?: string;
  readonly commonTlsContext?: { readonly tlsCertificateSdsSecretConfigs?: readonly { readonly name?: string }[] };
}

function clusterVersion({ name, transportSocket }: Message, hash: string): string {
  const { sni, commonTlsContext } =
    (transportSocket as { readonly typedConfig?: UpstreamTls } | undefined)?.typedConfig ?? {};
  const version = sni && String(name).startsWith(FAILOVER_PREFIX) ? withTarget(hash, hashOf(sni)) : hash;
  return withSuffix(version, suffixIn(commonTlsContext?.tlsCertificateSdsSecretConfigs?.[0]?.name ?? ''));
}

/** The endpoints of a cluster have its name. Routes are named somewhere inside of their listener. */
function partsOf(kind: Kind, message: Message): readonly string[] {
  if (kind === 'clusters') return 'edsClusterConfig' in message ? [String(message.name)] : [];
  return kind === 'listeners' ? routeNames(message, []) : [];
}

function routeNames(value: unknown, found: string[]): string[] {
  if (typeof value !== 'object' || value === null) return found;
  if ('routeConfigName' in value) found.push(String(value.routeConfigName));
  for (const inner of Object.values(value)) routeNames(inner, found);
  return found;
}
