import type { WatchKey } from '@tribune/state-store';
import { readingOf } from './configuration';
import { RecordedCatalog } from './recorded-catalog';
import { isCurrent, type Condition, type Result, type ResultKey, type Revision } from './results';
import type { Surroundings } from './surroundings';

/** This says how a value follows from the tables. */
export interface Derivation<S, T> {
  readonly compute: (subject: S, surroundings: Surroundings) => T;
  /** A value is never live if it needs an answer of another datacenter. */
  readonly isLocal: (subject: S, surroundings: Surroundings) => boolean;
  /** Returns the part of a value that other results may depend on, as a JSON value. */
  readonly shapeOf: (value: T) => unknown;
}

const byWatch = new WeakMap<readonly WatchKey[], Condition>();

/** A live value keeps these instead of the surroundings of one proxy. */
interface Place extends Pick<Surroundings, 'sources' | 'trust'> {
  readonly partition: string;
}

/**
 * This value is brought up to date in place while its shape stays the same, so the results that contain it stay current.
 * A new instance of a service thus costs one computation instead of one for each of its callers.
 */
class LiveValue<S, T> implements Condition {
  value!: T;
  watch: readonly WatchKey[] = [];
  /** This is what the last computation has read, even if it has failed. */
  private reads!: Result;
  private shape = '';
  private hasLostShape = false;

  constructor(
    private readonly derivation: Derivation<S, T>,
    private readonly subject: S,
    private readonly place: Place,
  ) {}

  start(revision: Revision | undefined): void {
    try {
      this.value = this.compute(revision);
      this.shape = this.shapeOf(this.value);
    } finally {
      byWatch.set((this.watch = this.reads.watch), this);
    }
  }

  /** Brings the value up to date, and returns whether it has kept its shape. If not, it is outdated for good. */
  holds(revision: Revision): boolean {
    if (!this.hasLostShape && !isCurrent(this.reads, revision)) this.hasLostShape = !this.update(revision);
    return !this.hasLostShape;
  }

  private update(revision: Revision): boolean {
    try {
      const value = this.compute(revision);
      if (this.shapeOf(value) !== this.shape) return false;
      this.value = value;
      return true;
    } catch {
      // The computation of its successor throws the same, to a caller that can report it.
      return false;
    }
  }

  private compute(revision: Revision | undefined): T {
    const { partition, trust } = this.place;
    const sources = { ...this.place.sources, revision };
    const { recorder, configuration } = readingOf(sources, partition);
    const catalog = new RecordedCatalog(sources, recorder, partition);
    this.reads = recorder.whole;
    return this.derivation.compute(this.subject, { configuration, catalog, sources, trust });
  }

  /** Proxies go on waiting for the first watch keys, so these are a part of the shape. */
  private shapeOf(value: T): string {
    return JSON.stringify([this.derivation.shapeOf(value), this.reads.watch]);
  }
}

/** Returns the value that all proxies share under this key. It is live if the sources ask for that. */
export function liveValue<S, T>(
  key: ResultKey,
  derivation: Derivation<S, T>,
  subject: S,
  surroundings: Surroundings,
): { readonly value: T } {
  const { configuration, sources, trust } = surroundings;
  return configuration.once(key, () => {
    if (!sources.isLive || !derivation.isLocal(subject, surroundings))
      return { value: derivation.compute(subject, surroundings) };
    const place = { sources: { ...sources, remote: undefined }, partition: configuration.partition, trust };
    const live = new LiveValue(derivation, subject, place);
    configuration.require(live);
    live.start(sources.revision);
    return live;
  });
}

/**
 * Brings the live values behind some of a proxy's watch groups up to date. Returns whether its state and its groups still hold,
 * given that nothing has changed in its other groups.
 */
export const refreshLiveValues = (changed: readonly (readonly WatchKey[])[], revision: number): boolean =>
  changed.every((group) => byWatch.get(group)?.holds(revision));
