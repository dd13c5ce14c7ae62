import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';
import { tenantOf } from '@tribune/tenancy';
import type { ChangesOf } from './row-changes';
import { inPlace, type Member } from './shown';
import type { ShownRow } from './values';
import { topicOfKey } from './stored-rows';

/** What a token asks a client agent. */
export interface Question {
  readonly secret: string;
  /** Identifies a server's response to it. */
  readonly request: string;
  /** It asks for services or nodes. The response to any other question is kept only in memory, and only if it is cached. */
  readonly isDiscovery: boolean;
  /** The discovery topics of this datacenter that the answer is made of, as far as they are known. */
  readonly topics: readonly Topic[];
  /** It asks about another datacenter or a peer, which {@link placeOf} names. */
  readonly place?: string | undefined;
  /** The service or node that it asks about, or the whole catalog. */
  readonly subject?: Topic | undefined;
  /** It asks for the proxies or gateways of that service. */
  readonly isOfProxies?: boolean;
  /** Its answer shows only some fields of each row, and takes over newer ones. */
  readonly isDns?: boolean;
  /** What its parameters leave out. */
  readonly filter?: Filter | undefined;
  /** The caller accepts an old answer up to this age. Without it, the answer is only stored. */
  readonly ageMsMax: number | undefined;
  /** An old answer also replaces any error of a server. */
  readonly isCached?: boolean;
  /** It waits for a change, so a stored response would make its client repeat it at once. */
  readonly isBlocking?: boolean;
  /** Which part of the whole catalog it lists, if that is its topic. */
  readonly list?: string;
  /** Another place gives all responses with this name the same index, until what they are made of changes. */
  readonly indexName?: string | undefined;
  /** Its answer has less than whole rows: only nodes, no checks, only checks, a selection of the healthy ones, or only names. */
  readonly shows?: 'nodes' | 'addresses' | 'checks' | 'selection' | 'names' | undefined;
  /** It asks for all instances of a service or its passing ones, or for those of one namespace on a node. */
  readonly listing?: ({ readonly topic: Topic } & Part) | undefined;
  /** It executes this prepared query. */
  readonly query?: string | undefined;
  /** It asks for at most this many instances of that query. */
  readonly limit?: number | undefined;
  /** Brings a response up to date that is of use without some of its instances or nodes. */
  readonly revise?: ((text: string, changesOf: ChangesOf) => string | undefined) | undefined;
  /** Returns whether a response with the names of services already has the name and the tags of an instance. */
  readonly coveredBy?: (text: string) => (instance: ShownRow) => boolean;
  /** The caller can evaluate rows, and filters them by the token. */
  readonly takesRows?: boolean;
  /** It asks for instances, or their proxies, with central configuration. Stored rows cannot answer that, but can outdate its response. */
  readonly merged?: { readonly connect: boolean } | undefined;
}

export interface Filter {
  /** Returns false for a row that the answer cannot have. It gets the names, the status, and the instance's tags if they are known. */
  readonly admits: (row: ShownRow) => boolean;
  /** It exists if instances are left out for their checks. Returns false if this passing one is left out nevertheless. */
  readonly selects?: ((node: ShownRow, instance: ShownRow, checks: readonly ShownRow[]) => boolean) | undefined;
}

/** Returns the key of the highest index that the agent has passed on for a topic. No entry from before that index is served. */
export const markKey = (topic: Topic, list = ''): string =>
  `given/${topicKey(topic)}${topic.kind === 'catalog' ? list : ''}`;

/** Returns the key of the index that another place has last reported. No entry with another index is served. */
export const placeMarkKey = ({ place, indexName }: Question): string | undefined =>
  indexName && `given/${inPlace(indexName, place)}`;

/** Returns the name under which the results of a prepared query are compared. */
export const queryKey = (name: string, place: string | undefined, isOfProxies = false): string =>
  `${place ? `${place}/` : ''}${name}${isOfProxies ? '?connect' : ''}`.toLowerCase();

/** A result under this name tells where a query finds its instances, but not which ones it lacks. */
export const limitedKey = (query: string): string => `${query}?limit`;

/** Returns undefined for this datacenter. */
export const placeOf = (datacenter = '', peer = ''): string | undefined =>
  (peer ? `${datacenter}/${peer}` : datacenter).toLowerCase() || undefined;

interface Part {
  readonly namespace?: string | undefined;
  readonly isPassing?: boolean;
}

/** Returns the key of the position of the last response that had everything of a topic, or of a part of it. */
export const listingKey = (topic: string, { namespace = '', isPassing }: Part = {}): string =>
  `given/listing/${isPassing ? '?passing' : namespace}/${topic}`;

/** Returns the keys of the listings that would have this member. For another place, they record times. */
export function listingKeys([node, , service]: Member, place?: string): readonly string[] {
  const [ofNode, ofService] = [`node/${node}`, `service/${service}`];
  const { namespace } = tenantOf((topicOfKey(ofService) as Topic & { kind: 'service' }).service);
  const key = (topic: string, part?: Part): string => listingKey(inPlace(topic, place), part);
  return service ? [key(ofNode, { namespace }), key(ofService)] : [key(ofNode)];
}
