import type { IncomingMessage } from 'node:http';

/** A complete answer of a server. */
export interface KeptAnswer {
  readonly head: Pick<IncomingMessage, 'statusCode' | 'statusMessage' | 'rawHeaders'>;
  readonly body: Buffer;
}

/** The last successful answer to a request, for the time when no server gives one. */
export interface OutageCopy {
  /** Whether the client takes a copy at all. */
  readonly isAccepted: boolean;
  /** Returns whether the servers are known to be away, so that the client need not wait for an attempt. */
  isPreferred(): boolean;
  /** Returns a promise if it is too early to tell what this answer of a server means for the copy. It never rejects. */
  untilAttributed(answer: KeptAnswer): Promise<void> | undefined;
  /** Returns whether a copy is better than this answer of a server. */
  replaces(answer: KeptAnswer): boolean;
  /** Takes what the client gets from a server. A body that is streamed is left out. */
  keep(head: KeptAnswer['head'], body?: Buffer): void;
  /** Undefined if there is no copy that this client accepts. */
  recall(): { readonly answer: KeptAnswer; readonly ageS: number } | undefined;
}

/** A longer answer is not kept. */
export const COPIED_BYTES_MAX = 1 << 20;

const REPLACED: ReadonlySet<string> = new Set(['x-cache', 'age', 'date']);

/** The copy as a cache hit. */
export function recalled(copy: OutageCopy | undefined): KeptAnswer | undefined {
  const found = copy?.recall();
  if (!found) return undefined;
  const { head, body } = found.answer;
  const kept = head.rawHeaders.filter((_, at, all) => !REPLACED.has(all[at - (at % 2)]!.toLowerCase()));
  return { head: { ...head, rawHeaders: [...kept, 'X-Cache', 'HIT', 'Age', String(found.ageS)] }, body };
}
