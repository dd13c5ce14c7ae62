import type { Random } from '@tribune/platform';
import type { Door } from './kv-client';

interface Change {
  readonly Topic: string;
  readonly Rows: readonly {
    readonly Key: string;
    readonly ModifyIndex: number;
    readonly Subject?: string;
    readonly Revision?: number;
  }[];
}

/** A stream that ends is opened again after this time, on any server. Milliseconds. */
const PAUSE_MS = 20;

/** Follows keys with an event stream. It leaves at random moments, and goes on at any server from the last revision it has seen. */
export class StreamFollower {
  /** Revisions of all changes, in the order of their arrival. */
  readonly revisions: number[] = [];
  /** `<revision> <key>` of all keys that came as changes. */
  readonly keys: string[] = [];
  /** The same from the topic `events`. */
  readonly events: string[] = [];
  /** What a client must never see when it resumes. */
  readonly surprises: string[] = [];
  connections = 0;
  /** The first snapshot contains everything up to here. */
  startedAt = 0;
  private lastId = '';
  private isRunning = true;
  private current = new AbortController();
  private readonly work: Promise<void>;

  constructor(
    private readonly doors: readonly Door[],
    private readonly topics: string,
    private readonly random: Random,
    /** The last revision that it has seen; 0 for none. */
    since = 0,
  ) {
    if (since > 0) this.lastId = String(since);
    this.work = this.follow();
  }

  get seen(): number {
    return Number(this.lastId);
  }

  /** Closes the connection, as a network does. */
  interrupt(): void {
    this.current.abort();
  }

  async stop(): Promise<void> {
    this.isRunning = false;
    this.interrupt();
    await this.work;
  }

  private async follow(): Promise<void> {
    while (this.isRunning) {
      const { host, ports } = this.doors[Math.floor(this.random.next() * this.doors.length)]!;
      this.current = new AbortController();
      const { signal } = this.current;
      const headers = this.lastId === '' ? undefined : { 'Last-Event-ID': this.lastId };
      // Servers are killed meanwhile.
      await fetch(`http://${host}:${ports.http}/v1/watch?${this.topics}`, { headers, signal })
        .then((answer) => this.read(answer))
        .catch(() => undefined);
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
  }

  private async read(answer: Response): Promise<void> {
    if (answer.status !== 200) return;
    this.connections++;
    const decoder = new TextDecoder();
    let text = '';
    for await (const chunk of answer.body as unknown as AsyncIterable<Uint8Array>) {
      const blocks = (text + decoder.decode(chunk, { stream: true })).split('\n\n');
      text = blocks.pop()!;
      for (const block of blocks) this.take(block);
    }
  }

  private take(block: string): void {
    const field = (name: string): string | undefined => new RegExp(`^${name}: (.*)$`, 'm').exec(block)?.[1];
    const event = field('event');
    const data = JSON.parse(field('data') ?? '{}') as { Revision: number; Changes: readonly Change[] };
    if (event === 'change') this.change(data);
    else if (event === 'snapshot' && this.lastId === '') this.startedAt = data.Revision;
    else if (event !== undefined && event !== 'end') this.surprises.push(`${event} after ${this.lastId}`);
    this.lastId = field('id') ?? this.lastId;
  }

  private change({ Revision, Changes }: { Revision: number; Changes: readonly Change[] }): void {
    this.revisions.push(Revision);
    for (const { Topic, Rows } of Changes) {
      if (Topic.startsWith('kv:')) this.keys.push(...Rows.map(({ Key, ModifyIndex }) => `${ModifyIndex} ${Key}`));
      if (Topic !== 'events') continue;
      const ofKeys = Rows.filter(({ Subject }) => Subject!.startsWith('key/'));
      this.events.push(...ofKeys.map((row) => `${row.Revision} ${row.Subject!.slice('key/'.length)}`));
    }
  }
}
