import type { Agent } from 'node:http';
import { readLimited, systemClock } from '@tribune/platform';
import type { HttpError } from '@tribune/platform/http-error';
import { askServer, type Question } from './ask-server';
import type { KeptAnswer } from './answer-review';

export interface Waiter {
  answered(answer: KeptAnswer): void;
  /** The answer is too long to be kept for several clients, or incomplete: each must ask for itself. */
  unshared(): void;
  failed(error: HttpError): void;
}

interface Place {
  readonly waiter: Waiter;
  readonly sinceMs: number;
  /** The question whose answer it gets. */
  shared: Shared;
}

interface Shared {
  readonly places: Set<Place>;
  readonly sentMs: number;
  cancel: () => void;
}

/** A longer answer is not kept in memory. Bytes. */
const BODY_BYTES_MAX = 1 << 20;

/**
 * An answer that arrives this soon after a client has asked can be older than its request. It would miss what this client has
 * just written. Milliseconds.
 */
const ON_ITS_WAY_MS = 1_000;

/** Blocking queries that are the same: a server is asked once for all clients that wait for its answer. */
export class SharedQuestions {
  private readonly byKey = new Map<string, Shared>();

  constructor(private readonly agent: Agent) {}

  /** Questions with the same key have the same answer. The result ends the wait, and with the last one the question. */
  join(key: string, question: Question, waiter: Waiter): () => void {
    const sinceMs = systemClock.monotonicMs();
    const shared = this.byKey.get(key) ?? this.ask(key, question);
    const place: Place = { waiter, sinceMs, shared };
    shared.places.add(place);
    return () => {
      const { places, cancel } = place.shared;
      if (!places.delete(place) || places.size > 0) return;
      this.forget(key, place.shared);
      cancel();
    };
  }

  private ask(key: string, question: Question): Shared {
    const shared: Shared = { places: new Set(), sentMs: systemClock.monotonicMs(), cancel: () => undefined };
    this.byKey.set(key, shared);
    const tell = (places: readonly Place[], each: (waiter: Waiter) => void): void => {
      this.forget(key, shared);
      for (const place of places) if (shared.places.delete(place)) each(place.waiter);
    };
    const moveLatecomers = (): void => {
      const later = [...shared.places].filter((place) => mayMissWrites(place, shared));
      this.forget(key, shared);
      if (later.length > 0) this.askAgain(key, question, later);
    };
    shared.cancel = askServer(this.agent, question, {
      answeredWhole: (answer) => {
        moveLatecomers();
        tell([...shared.places], (waiter) => waiter.answered(answer));
      },
      answered: (answer) => {
        moveLatecomers();
        void bodyOf(answer, BODY_BYTES_MAX).then((body) =>
          tell([...shared.places], (waiter) => (body ? waiter.answered({ head: answer, body }) : waiter.unshared())),
        );
      },
      failed: (error) => tell([...shared.places], (waiter) => waiter.failed(error)),
    });
    return shared;
  }

  /** Once for all of them. The new question is sent after all of their requests. */
  private askAgain(key: string, question: Question, places: readonly Place[]): void {
    const next = this.byKey.get(key) ?? this.ask(key, question);
    for (const place of places) {
      place.shared.places.delete(place);
      place.shared = next;
      next.places.add(place);
    }
  }

  private forget(key: string, shared: Shared): void {
    if (this.byKey.get(key) === shared) this.byKey.delete(key);
  }
}

const mayMissWrites = ({ sinceMs }: Place, { sentMs }: Shared): boolean =>
  sinceMs > sentMs && systemClock.monotonicMs() - sinceMs < ON_ITS_WAY_MS;

/** Undefined if it is too long, or if its end is missing. */
export const bodyOf = (answer: AsyncIterable<Buffer>, bytesMax: number): Promise<Buffer | undefined> =>
  readLimited(answer, bytesMax).catch(() => undefined);
