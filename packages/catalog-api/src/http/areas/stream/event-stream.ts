import type { MissingPermission } from '@tribune/acl';
import type { Page, Reach, Subject } from '../../../core/watch/subject';
import type { Watched } from '../../../core/watch/watches';
import { changeEvent, changeText, EVENT_CHARS, historyEvent, idEvent, resetEvent, snapshotEvents } from './event-text';
import { mergedChanges } from './merged-changes';
import type { Topic } from './topic';

type AnySubject = Subject<unknown, unknown>;

export interface OpenTopic {
  readonly topic: Topic;
  readonly watched: Watched<AnySubject>;
  readonly missing?: MissingPermission;
}

/** For a client that asks to be told the history. */
export interface ToldHistory {
  /** What the client knows, or ''. */
  known: string;
  readonly current: () => string | undefined;
}

/** How far a stream is in one topic. */
interface Place extends OpenTopic {
  /** The last revision that was sent. Undefined: a snapshot must be sent. */
  seen: number | undefined;
}

/**
 * The events of one client: snapshots, then all changes in the order of their revisions. It keeps only places in the subjects,
 * and makes the next event when the client has read the last one.
 */
export class EventStream {
  private places: readonly Place[];
  private reach: Reach;
  /** Snapshots up to this revision were sent: with a lower id, a client would get changes again that it has. */
  private idFrom = 0;
  private lastId = 0;
  private parts: Iterator<string> | undefined;
  /** Nothing more to send until a subject tells of a change. */
  isCurrent = false;

  /** @param since the last revision that the client has seen; 0 for none */
  constructor(
    topics: readonly OpenTopic[],
    private readonly since: number,
    private readonly history?: ToldHistory,
  ) {
    this.places = placesOf(topics, since === 0 ? undefined : since);
    this.reach = since === 0 ? 'live' : 'resumed';
  }

  get topics(): readonly OpenTopic[] {
    return this.places;
  }

  /** The client may see other rows now, so it gets snapshots of these subjects. */
  replace(topics: readonly OpenTopic[]): void {
    this.places = placesOf(topics, undefined);
    this.parts = undefined;
  }

  /** The client cannot resume: it is told so, and gets snapshots. */
  reset(event = resetEvent(this.since)): void {
    this.replace(this.places);
    this.reach = 'live';
    this.parts = [event].values();
  }

  /** From here a client can resume; undefined while it has not got all snapshots. */
  get position(): number | undefined {
    const position = Math.min(...this.places.map(({ seen = -1 }) => seen));
    return this.parts || position < this.idFrom ? undefined : position;
  }

  /** One or more events; undefined if nothing is missing. */
  next(): string | undefined {
    this.isCurrent = false;
    this.checkHistory();
    const part = this.parts?.next();
    if (part && !part.done) return part.value;
    this.parts = undefined;
    return this.nextSnapshot() ?? this.nextChanges();
  }

  /** A restore begins another history while the stream is open. */
  private checkHistory(): void {
    const current = this.history?.current();
    if (!this.history || current === undefined || current === this.history.known) return;
    this.history.known = current;
    this.reset(historyEvent(current));
  }

  private nextSnapshot(): string | undefined {
    const place = this.places.find(({ seen, watched }) => seen === undefined && watched.subject.isReady);
    if (!place) return undefined;
    const snapshot = place.watched.subject.snapshot();
    const { revision } = snapshot;
    place.seen = revision;
    this.idFrom = Math.max(this.idFrom, revision);
    const isComplete = this.places.every(({ seen }) => seen === revision);
    if (isComplete) this.lastId = revision;
    this.parts = snapshotEvents(place.topic, snapshot, isComplete, place.missing);
    return this.next();
  }

  private nextChanges(): string | undefined {
    const pages: Page<unknown, unknown>[] = [];
    for (const place of this.places) {
      // Its snapshot is being made.
      if (place.seen === undefined) return undefined;
      const page = place.watched.subject.after(place.seen, this.reach);
      if (!page) return this.restart(place);
      pages.push(page);
    }
    const through = Math.min(...pages.map((page) => page.through));
    const { text, upTo } = this.merged(pages, through);
    for (const place of this.places) place.seen = Math.max(place.seen!, upTo);
    this.isCurrent = upTo === through && this.lastId >= this.idFrom && !pages.some(({ isCut }) => isCut);
    if (text !== '') return text;
    // Nothing waits for a topic that is late.
    if (pages.every((page) => page.through === through)) this.reach = 'live';
    return this.missingId();
  }

  /** Some changes are no longer known. A client that reads too slowly needs only the rows of this topic. */
  private restart(place: Place): string | undefined {
    if (this.reach === 'resumed') this.reset();
    else place.seen = undefined;
    return this.next();
  }

  /** The events up to `through`, until there is enough for one write. */
  private merged(
    pages: readonly Page<unknown, unknown>[],
    through: number,
  ): { readonly text: string; readonly upTo: number } {
    const groups = mergedChanges(pages, through);
    let text = '';
    for (const [at, { revision, changes, completeFrom }] of groups.entries()) {
      if (completeFrom > revision) this.idFrom = Math.max(this.idFrom, completeFrom);
      const hasId = revision >= this.idFrom;
      if (hasId) this.lastId = revision;
      const parts = changes.map((one) => changeText(this.places[one.at]!.topic, one.change));
      text += changeEvent(revision, parts, hasId);
      if (EVENT_CHARS.isReachedBy(text.length) && at < groups.length - 1) return { text, upTo: revision };
    }
    return { text, upTo: through };
  }

  /** After snapshots of different revisions, a client must learn from where it can resume. */
  private missingId(): string | undefined {
    const { position } = this;
    if (position === undefined || this.lastId >= this.idFrom) return undefined;
    this.lastId = position;
    return idEvent(position);
  }
}

const placesOf = (topics: readonly OpenTopic[], seen: number | undefined): readonly Place[] =>
  topics.map(({ topic, watched, missing }) => ({ topic, watched, missing, seen }));
