import { messageOf, type Clock, type Logger } from '@tribune/platform';
import { readable } from '@tribune/tenancy';
import { Fetched } from './fetched';

/** Answers are kept for this time, so that the catalog is asked only a few times per second for each name. Milliseconds. */
const KEEP_MS = 200;
const NAMES_MAX = 1_024;

export type FetchLookup<T, Name extends string = string> = (
  name: Name,
) =>
  | { readonly kind: 'known'; readonly value: T }
  | { readonly kind: 'awaited'; readonly until: Promise<void> }
  | { readonly kind: 'failed'; readonly reason: string };

type Answer<T> = { readonly value: T } | { readonly failed: string };

/** What only the catalog can tell, such as the result of a prepared query. */
export class CatalogFetch<T, Name extends string = string> {
  private readonly fetched: Fetched<Answer<T>>;

  constructor(
    private readonly ask: (name: Name) => Promise<{ readonly value: T }>,
    private readonly collaborators: { readonly clock: Clock; readonly logger: Logger },
    limits = { keepMs: KEEP_MS, entriesMax: NAMES_MAX },
  ) {
    this.fetched = new Fetched(limits, collaborators.clock);
  }

  readonly lookup: FetchLookup<T, Name> = (name) => {
    const fetch = this.fetched.get(name, () => this.load(name));
    if (fetch.kind === 'awaited') return fetch;
    if (fetch.kind === 'refused') return { kind: 'failed', reason: 'too many pending requests to the catalog' };
    return 'failed' in fetch.value ? { kind: 'failed', reason: fetch.value.failed } : { kind: 'known', ...fetch.value };
  };

  forget(name: Name): void {
    this.fetched.forget(name);
  }

  private async load(name: Name): Promise<Answer<T>> {
    try {
      return { value: (await this.ask(name)).value };
    } catch (thrown) {
      this.collaborators.logger.debug('request to the catalog failed', {
        name: readable(name),
        error: messageOf(thrown),
      });
      return { failed: 'the catalog did not answer' };
    }
  }
}
