import type { Listing, OpenWatch } from '../../transport/transport';

/** What one message of a watch changes. The keys sort as the rows do over HTTP. */
export interface Change<Row> {
  readonly isSnapshot: boolean;
  readonly upserts: readonly (readonly [key: string, row: Row])[];
  readonly removals: readonly string[];
}

/** Returns a watch of whole lists. It applies the events as they arrive, so a slow reader gets only the newest list. */
export function mirror<Message extends { readonly missingPermission?: string }, Row>(
  open: (signal: AbortSignal) => AsyncIterable<readonly Message[]>,
  changeOf: (message: Message) => Change<Row>,
  outer: AbortSignal | undefined,
): OpenWatch<Listing<Row>> {
  const rows = new Map<string, Row>();
  let missingPermission: string | undefined;
  const apply = (event: readonly Message[]): void => {
    ({ missingPermission } = event[0]!);
    const changes = event.map(changeOf);
    if (changes[0]!.isSnapshot) rows.clear();
    for (const { upserts, removals } of changes) {
      for (const key of removals) rows.delete(key);
      for (const [key, row] of upserts) rows.set(key, row);
    }
  };
  return async function* () {
    for await (const _ of coalesced(open, apply, outer))
      yield { rows: [...rows.keys()].sort().map((key) => rows.get(key)!), missingPermission };
  };
}

/** Reads a stream without waiting for the caller, and yields once for all events that have arrived since it last did. */
async function* coalesced<Event>(
  open: (signal: AbortSignal) => AsyncIterable<Event>,
  apply: (event: Event) => void,
  outer: AbortSignal | undefined,
): AsyncGenerator<void> {
  const ending = new AbortController();
  const end = (): void => ending.abort();
  let [hasNews, isOver] = [false, false];
  let wake = (): void => undefined;
  const read = async (): Promise<void> => {
    try {
      for await (const event of open(ending.signal)) {
        apply(event);
        hasNews = true;
        wake();
      }
    } finally {
      isOver = true;
      wake();
    }
  };
  outer?.addEventListener('abort', end);
  const reading = read();
  reading.catch(() => undefined);
  try {
    while (hasNews || !isOver)
      if (hasNews) yield void (hasNews = false);
      else await new Promise<void>((resolve) => (wake = resolve));
    await reading;
  } finally {
    outer?.removeEventListener('abort', end);
    end();
  }
}

/** Returns a text that sorts as the bytes of this one do. */
export const inByteOrder = (text: string): string => Buffer.from(text).toString('latin1');
