import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';
import type { ChangesOf } from './row-changes';

/** What a token asks a client agent. */
export interface Question {
  readonly secret: string;
  /** Identifies a server's response to it. */
  readonly request: string;
  /** It asks for services or nodes. The response to any other question is kept only in memory, and only if it is cached. */
  readonly isDiscovery: boolean;
  /** The discovery topics of this datacenter that the answer is made of, as far as they are known. */
  readonly topics: readonly Topic[];
  /** It asks another datacenter for the service or node that has this {@link markAbroad mark}. */
  readonly abroad?: string | undefined;
  /** The caller accepts an old answer up to this age. Without it, the answer is only stored. */
  readonly ageMsMax: number | undefined;
  /** An old answer also replaces any error of a server. */
  readonly isCached?: boolean;
  /** It waits for a change, so a stored response would make its client repeat it at once. */
  readonly isBlocking?: boolean;
  /** Which part of the whole catalog it lists, if that is its topic. */
  readonly list?: string;
  /** Its answer has less than whole rows: only nodes, only the addresses of instances, or a selection of the healthy ones. */
  readonly shows?: 'nodes' | 'addresses' | 'selection' | undefined;
  /** It asks for all instances of a service, or for those of one namespace on a node. */
  readonly listing?: { readonly topic: Topic; readonly namespace?: string } | undefined;
  /** It executes this prepared query of this datacenter, without a limit. */
  readonly query?: string | undefined;
  /** Brings a response up to date that is of use without some of its instances or nodes. */
  readonly revise?: ((text: string, changesOf: ChangesOf) => string | undefined) | undefined;
  /** The caller can evaluate rows, and filters them by the token. */
  readonly takesRows?: boolean;
  /** It asks for instances, or their proxies, with central configuration. Stored rows cannot answer that, but can outdate its response. */
  readonly merged?: { readonly connect: boolean } | undefined;
}

/** Returns the key of the highest index that the agent has passed on for a topic. No entry from before that index is served. */
export const markKey = (topic: Topic, list = ''): string =>
  `given/${topicKey(topic)}${topic.kind === 'catalog' ? list : ''}`;

/** Returns the same key for a topic of another datacenter, whose indexes are its own. */
export const markAbroad = (datacenter: string, topic: Topic): string =>
  `given/abroad/${datacenter.toLowerCase()}/${topicKey(topic)}`;

/** Returns the key of the highest index of a response that had everything of a topic in a namespace, or in all. */
export const listingKey = (topic: string, namespace = ''): string => `given/listing/${namespace}/${topic}`;
