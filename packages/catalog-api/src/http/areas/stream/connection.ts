import type { ServerResponse } from 'node:http';
import type { TokenGuard } from '@tribune/pipeline';
import { messageOf } from '@tribune/platform';
import { withLocalNames } from '@tribune/tenancy';
import { noClusterLeader } from '../../../core/calls/refusals';
import type { Follower } from '../../../core/watch/subject';
import { EventOutput } from './event-output';
import { endEvent } from './event-text';
import type { EventStream, OpenTopic } from './event-stream';

/** What the connections have in common. */
export interface ConnectionEvents {
  /** It has something to send, or can send again. */
  ready(connection: Connection): void;
  /** Its guard has ended, so it needs topics that show what its token may read now. */
  reopen(connection: Connection): void;
}

/** An event stream and its client. */
export class Connection implements Follower {
  /** In the queue of those that send. */
  isQueued = false;
  /** The tick of the next heartbeat. */
  beatAt = 0;
  /** It sends no events while its topics are being opened again. */
  isReopening = false;
  /** When the client has stopped reading. Milliseconds of the monotonic clock. */
  private stalledSinceMs: number | undefined;
  private response: ServerResponse | undefined;
  private output: EventOutput | undefined;

  constructor(
    readonly stream: EventStream,
    public guard: TokenGuard,
    /** Ticks between two heartbeats. */
    readonly beatTicks: number,
    private readonly events: ConnectionEvents,
    /** With it, the response ends as soon as the client has all changes. */
    private readonly once?: { readonly hasLeader: boolean },
  ) {
    this.follow();
  }

  /** After the headers were sent. */
  begin(response: ServerResponse, isGzipped: boolean): void {
    this.response = response;
    this.output = new EventOutput(response, isGzipped);
    this.events.ready(this);
  }

  get isOver(): boolean {
    return !this.response || this.response.writableEnded || this.response.destroyed;
  }

  changed(): void {
    if (this.stalledSinceMs === undefined) this.events.ready(this);
  }

  /** Sends the next event. The others follow in later turns: a compressed snapshot of any size fits into the socket. */
  send(nowMs: number): void {
    if (this.isOver || this.stalledSinceMs !== undefined) return;
    try {
      if (!this.isAllowed()) return;
      const text = this.stream.next();
      if (text !== undefined) this.write(text, nowMs);
      if (this.once && this.stream.isCurrent) this.finish(this.once.hasLeader);
      else if (text !== undefined && !this.stream.isCurrent) this.changed();
    } catch (error) {
      // Of this client only: nobody else would catch it.
      this.end(withLocalNames(messageOf(error)));
    }
  }

  /** Closes the connection if the client has read nothing for `stalledMs`. `isCurrent`: it gets a heartbeat. */
  beat(nowMs: number, stalledMs: number, isCurrent: boolean): void {
    this.send(nowMs);
    if (this.isOver) return;
    if (this.stalledSinceMs === undefined) {
      if (isCurrent) this.write(heartbeat(this.stream.position), nowMs);
    } else if (nowMs - this.stalledSinceMs > stalledMs) this.response!.destroy();
  }

  /** The client can connect again after `retryMs`, if that makes sense. */
  end(reason: string, retryMs?: number): void {
    if (!this.isOver) this.output!.end(endEvent(reason, retryMs));
  }

  /** The client may see other rows now. */
  replace(topics: readonly OpenTopic[], guard: TokenGuard): void {
    this.release();
    this.guard = guard;
    this.stream.replace(topics);
    this.follow();
    this.events.ready(this);
  }

  close(): void {
    this.release();
  }

  /** Only a heartbeat says that the rows are current. */
  private finish(hasLeader: boolean): void {
    if (hasLeader) this.output!.end(heartbeat(this.stream.position));
    else this.end(noClusterLeader().message);
  }

  /** Runs before every event and heartbeat, and throws if the token no longer exists. */
  private isAllowed(): boolean {
    if (this.isReopening) return false;
    if (this.guard.allowsOutput() === true) return true;
    if (this.guard.refusal) throw this.guard.refusal;
    this.events.reopen(this);
    return false;
  }

  private follow(): void {
    this.guard.watch(() => this.changed());
    for (const { watched } of this.stream.topics) watched.subject.followers.add(this);
  }

  private release(): void {
    this.guard.release();
    for (const { watched } of this.stream.topics) {
      watched.subject.followers.delete(this);
      watched.release();
    }
  }

  /** The client has stopped reading if not all of it could be sent. */
  private write(text: string, nowMs: number): void {
    if (this.output!.write(text)) return;
    this.stalledSinceMs = nowMs;
    const response = this.response!;
    (response.socket ?? response).once('drain', () => {
      this.stalledSinceMs = undefined;
      this.events.ready(this);
    });
  }
}

let last: { readonly position: number | undefined; readonly text: string } = { position: undefined, text: ':\n\n' };

/** A comment, for proxies that close silent connections, and the revision from which the client can resume. */
function heartbeat(position: number | undefined): string {
  if (position !== last.position)
    last = { position, text: position === undefined ? ':\n\n' : `:\nid: ${position}\n\n` };
  return last.text;
}
