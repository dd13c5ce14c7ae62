import { decodeTerms } from '@tribune/acl';
import { BoundedMap, type Clock } from '@tribune/platform';
import { topicKey } from '@tribune/state-store';
import { listingKey, type Question } from './question';
import { inPlace } from './shown';
import { tokenKey, type StoredEntries } from './stored-entries';

interface Listing extends NonNullable<Question['listing']> {
  readonly index: number;
  readonly place: string | undefined;
  /** The listing is complete only if this token may read all nodes. */
  readonly secret: string | undefined;
}

const LISTINGS_MAX = 1_024;

/** Complete responses on their way into the stored entries. Clients choose their names, so one counts only if an answer shows its topic. */
export class Listings {
  private readonly pending = new BoundedMap<string, Listing>({ sizeMax: LISTINGS_MAX });

  constructor(
    private readonly entries: StoredEntries,
    private readonly clock: Clock,
  ) {}

  add(listing: Listing): void {
    const { topic, place } = listing;
    const subject = inPlace(topicKey(topic), place);
    this.pending.set(listingKey(subject, listing), listing);
    // The response for any namespace has the node itself.
    if (topic.kind === 'node') this.pending.set(listingKey(subject), listing);
  }

  clear(): void {
    this.pending.clear();
  }

  copy(): void {
    const { entries } = this;
    const news = [...this.pending].filter(
      ([key, { topic, place, index, secret }]) =>
        index > entries.indexAt(key) && entries.shows(topic, place) && this.readsAllNodes(secret),
    );
    for (const [key, { index }] of news) entries.put(key, String(index), this.clock.wallMs());
    this.clear();
  }

  private readsAllNodes(secret: string | undefined): boolean {
    if (secret === undefined) return true;
    const entry = this.entries.get(tokenKey(secret));
    const terms = entry && decodeTerms(entry.text);
    return terms?.authorizer.allowsAll('node', 'read', terms.tenant) === true;
  }
}
