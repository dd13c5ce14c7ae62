import type { Clock, Timer } from '@tribune/platform';
import type { FeedEvent, FeedRequest } from '@tribune/protocol';
import type { DeferredFence } from '@tribune/state-store';

/** Queries that begin within this time share one request, and those that end within it cause none. */
const GATHER_MS = 50;
const NONE = { id: 0, revision: 0 };

/** Asks for fences on the feed, whose server reports them with its next progress event. */
export class FeedFences {
  private isServed = false;
  private nextId = 1;
  private gathering: { readonly timer: Timer; queries: number } | undefined;
  private reported = NONE;
  private passedId = 0;

  constructor(
    private readonly send: (request: FeedRequest) => void,
    private readonly clock: Clock,
  ) {}

  /** Returns undefined while the server is unknown, or too old for it. */
  defer(): DeferredFence | undefined {
    if (!this.isServed) return undefined;
    const id = this.nextId;
    const gathering = (this.gathering ??= { timer: this.clock.setTimer(GATHER_MS, () => this.request()), queries: 0 });
    gathering.queries++;
    return {
      end: () => {
        if (--gathering.queries === 0 && this.gathering === gathering) this.stopGathering();
        return id <= this.passedId;
      },
    };
  }

  /** Takes a progress event, and the revision that the view shows after it. */
  progress({ fenceId, revision }: FeedEvent & { kind: 'progress' }, shownRevision: number): void {
    if (fenceId !== undefined) this.isServed = true;
    if (fenceId) this.reported = { id: fenceId, revision };
    if (shownRevision >= this.reported.revision) this.passedId = Math.max(this.passedId, this.reported.id);
  }

  lost(): void {
    this.isServed = false;
    this.reported = NONE;
    this.stopGathering();
  }

  private request(): void {
    this.gathering = undefined;
    this.send({ kind: 'fence', id: this.nextId++ });
  }

  private stopGathering(): void {
    this.gathering?.timer.cancel();
    this.gathering = undefined;
  }
}
