import type { Topic } from '@tribune/protocol';
import { topicKey } from '@tribune/state-store';

/** What a token asks a client agent. */
export interface Question {
  readonly secret: string;
  /** Identifies a server's response to it. Without it, only rows can answer. */
  readonly request?: string | undefined;
  /** The topics of this datacenter that the answer is made of, as far as they are known. */
  readonly topics: readonly Topic[];
  /** Which part of the whole catalog it lists, if that is its topic. */
  readonly list?: string;
  /** The caller can evaluate rows, and filters them by the token. */
  readonly takesRows?: boolean;
  /** It asks for instances, or their proxies, with central configuration. Stored rows cannot answer that, but can outdate its response. */
  readonly merged?: { readonly connect: boolean } | undefined;
}

/** Returns the key of the highest index that the agent has passed on for a topic. No entry from before that index is served. */
export const markKey = (topic: Topic, list = ''): string =>
  `given/${topicKey(topic)}${topic.kind === 'catalog' ? list : ''}`;
