import type { Clock } from '@tribune/platform';
import type { FenceResult } from '@tribune/protocol';

/** The requests of this long share one round with the quorum. */
const GATHER_MS = 50;

/** The deferred fences of one stream. Their ids rise, so the newest confirmed one covers all earlier ones. */
export class StreamFences {
  /** The id 0 tells the subscriber that it may defer fences. */
  private unreported: { readonly id: number; readonly revision: number } | undefined = { id: 0, revision: 0 };

  constructor(readonly request: (id: number) => void) {}

  confirm(id: number, revision: number): void {
    this.unreported = { id, revision };
  }

  /** Returns the id that a progress event with this revision reports, if there is a new one. */
  reportAt(revision: number): number | undefined {
    const { unreported } = this;
    if (!unreported || unreported.revision > revision) return undefined;
    this.unreported = undefined;
    return unreported.id;
  }
}

/**
 * Confirms the fences of blocking queries that wait on client agents. Nobody waits for such a fence, so it causes no message of
 * its own. If it fails, the agent asks for an ordinary one when its query ends.
 */
export class DeferredFences {
  private gathered = new Map<StreamFences, number>();

  constructor(
    private readonly readFence: () => FenceResult | Promise<FenceResult>,
    private readonly clock: Clock,
  ) {}

  forStream(): StreamFences {
    const stream: StreamFences = new StreamFences((id) => {
      if (this.gathered.size === 0) this.clock.setTimer(GATHER_MS, () => void this.confirm().catch(() => undefined));
      this.gathered.set(stream, id);
    });
    return stream;
  }

  /** Requests that arrive during the round wait for the next one, because its revision may be older than they are. */
  private async confirm(): Promise<void> {
    const { gathered } = this;
    this.gathered = new Map();
    const fence = await this.readFence();
    if (fence.kind === 'confirmed') for (const [stream, id] of gathered) stream.confirm(id, fence.revision);
  }
}
