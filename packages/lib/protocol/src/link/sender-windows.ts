import { declareSize } from '@tribune/platform';
import type { ProposeResult } from '../api/state';
import type { Pending } from './method';
import type { Proposal } from './methods';

export type Write = Proposal &
  Pick<Pending<Proposal, ProposeResult>, 'resolve' | 'sinceMs'> & {
    /** What it takes of its sender's window. */
    weight?: number;
  };

/** A sender's next command is held back while this many bytes of its large ones have no result. */
export const WINDOW_BYTES = declareSize({ name: 'protocol.senderWindowBytes', default: 2 << 20, min: 256 });
/** Smaller commands count only while the stream is contested, so that a client that is alone pays nothing for this. */
const LARGE_BYTES = declareSize({ name: 'protocol.largeCommandBytes', default: 4_096, min: 32 });
/** The stream is contested for this long after clients with different tokens have written. */
const CONTESTED_MS = 1_000;
/** Meanwhile a window has room for this many commands. */
const CONTESTED_WRITES = 32;
const NONE: readonly Write[] = [];

interface Window {
  bytes: number;
  readonly held: Write[];
}

const senderOf = ({ token, origin }: Write): string => `${origin.address} ${origin.node} ${token}`;

/**
 * All writes of a process share one ordered stream. When that is slow, one client's writes would pile up in it, ahead of
 * everybody else's. They wait here instead, and each sender's commands keep their order.
 */
export class SenderWindows {
  private readonly windows = new Map<string, Window>();
  private last: Pick<Write, 'token' | 'sinceMs'> | undefined;
  private contestedUntilMs = -Infinity;

  /** @param limitsFloods small commands can count, too */
  constructor(private readonly limitsFloods: boolean) {}

  /** Returns false if the command is held back, until {@link leave} returns it. */
  enter(proposal: Write): boolean {
    const size = (proposal.weight = this.weigh(proposal));
    if (size === 0 && this.windows.size === 0) return true;
    const sender = senderOf(proposal);
    const window = this.windows.get(sender) ?? { bytes: 0, held: [] };
    if (WINDOW_BYTES.isReachedBy(window.bytes)) {
      window.held.push(proposal);
      return false;
    }
    window.bytes += size;
    if (size > 0) this.windows.set(sender, window);
    return true;
  }

  /** Returns all commands that are held back. They must not {@link leave}. */
  takeHeld(): readonly Write[] {
    return [...this.windows.values()].flatMap(({ held }) => held.splice(0));
  }

  /** Takes note of a command's result. Returns the commands that may be sent now. */
  leave(proposal: Write): readonly Write[] {
    const size = proposal.weight!;
    if (size === 0) return NONE;
    const sender = senderOf(proposal);
    const window = this.windows.get(sender)!;
    window.bytes -= size;
    let count = 0;
    while (count < window.held.length && !WINDOW_BYTES.isReachedBy(window.bytes))
      window.bytes += window.held[count++]!.weight!;
    if (window.bytes === 0) this.windows.delete(sender);
    return window.held.splice(0, count);
  }

  private weigh({ command: { length }, token, origin, sinceMs }: Write): number {
    const { last } = this;
    // The agent's own writes have no address, and nobody waits for them.
    if (this.limitsFloods && origin.address !== '') {
      if (last && last.token !== token) this.contestedUntilMs = last.sinceMs + CONTESTED_MS;
      this.last = { token, sinceMs };
      if (sinceMs < this.contestedUntilMs) return Math.max(length, WINDOW_BYTES.value / CONTESTED_WRITES);
    }
    return LARGE_BYTES.isReachedBy(length) ? length : 0;
  }
}
