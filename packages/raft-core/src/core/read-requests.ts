/**
 * The reads of a follower that wait for a read index of its leader (R26).
 *
 * One request is open at a time, for all reads that waited when it was sent. Tokens begin at a random number: an answer to a
 * request from before a restart must confirm nothing.
 */
import type { ReadContext } from './read-index';

interface OpenRequest {
  readonly token: number;
  readonly reads: readonly ReadContext[];
  ticks: number;
}

export class ReadRequests {
  private waiting: ReadContext[] = [];
  private open: OpenRequest | undefined;
  private lastToken: number | undefined;

  constructor(private readonly firstToken: () => number) {}

  get isOpen(): boolean {
    return this.open !== undefined;
  }

  add(read: ReadContext): void {
    this.waiting.push(read);
  }

  /** The token of a request to send now, if any. */
  begin(): number | undefined {
    if (this.open || this.waiting.length === 0) return undefined;
    const token = (this.lastToken = (this.lastToken ?? this.firstToken()) + 1);
    this.open = { token, reads: this.waiting, ticks: 0 };
    this.waiting = [];
    return token;
  }

  /** The reads that an answer with this token confirms. */
  answered(token: number): readonly ReadContext[] | undefined {
    if (this.open?.token !== token) return undefined;
    const { reads } = this.open;
    this.open = undefined;
    return reads;
  }

  /** Returns the ticks for which a request has been open. */
  tick(): number {
    return this.open ? ++this.open.ticks : 0;
  }

  /** Returns all reads. No answer confirms them any more. */
  giveUp(): readonly ReadContext[] {
    const reads = [...(this.open?.reads ?? []), ...this.waiting];
    this.open = undefined;
    this.waiting = [];
    return reads;
  }
}
