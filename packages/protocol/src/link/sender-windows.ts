import type { ProposeResult } from '../api/state';
import type { Pending } from './method';
import type { Proposal } from './methods';

export type Write = Proposal & Pick<Pending<Proposal, ProposeResult>, 'resolve' | 'sinceMs'>;

/** A sender's next command is held back while this many bytes of its large ones have no result. */
export const WINDOW_BYTES = 2 << 20;
/** Smaller commands are not counted, so that ordinary writes pay nothing for this. */
const LARGE_BYTES = 4_096;
const NONE: readonly Write[] = [];

interface Window {
  bytes: number;
  readonly held: Write[];
}

const sizeOf = ({ command: { length } }: Write): number => (length < LARGE_BYTES ? 0 : length);
const senderOf = ({ token, origin }: Write): string => `${origin.address} ${origin.node} ${token}`;

/**
 * All writes of a process share one ordered stream. When that is slow, one client's large writes would pile up in it, ahead of
 * everybody else's. They wait here instead, and each sender's commands keep their order.
 */
export class SenderWindows {
  private readonly windows = new Map<string, Window>();

  /** Returns false if the command is held back, until {@link leave} returns it. */
  enter(proposal: Write): boolean {
    const size = sizeOf(proposal);
    if (size === 0 && this.windows.size === 0) return true;
    const sender = senderOf(proposal);
    const window = this.windows.get(sender) ?? { bytes: 0, held: [] };
    if (window.bytes >= WINDOW_BYTES) {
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
    const size = sizeOf(proposal);
    if (size === 0) return NONE;
    const sender = senderOf(proposal);
    const window = this.windows.get(sender)!;
    window.bytes -= size;
    let count = 0;
    while (count < window.held.length && window.bytes < WINDOW_BYTES) window.bytes += sizeOf(window.held[count++]!);
    if (window.bytes === 0) this.windows.delete(sender);
    return window.held.splice(0, count);
  }
}
