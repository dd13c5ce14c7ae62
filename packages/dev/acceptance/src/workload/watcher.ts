import { HttpClient } from '@tribune/testkit';
import type { Door } from './kv-client';

/** The value of the key in an answer of `/v1/kv`. */
function keyValue(answer: string): string {
  const [row] = JSON.parse(answer) as { Value: string }[];
  return Buffer.from(row!.Value, 'base64').toString();
}

/** Follows an answer, such as a key, with blocking queries and records what it says. */
export class Watcher {
  readonly seen: string[] = [];
  readonly indexes: number[] = [];
  private index = 0;
  private running = true;
  private readonly http: HttpClient;
  private readonly work: Promise<void>;

  constructor(
    { host, ports }: Door,
    private readonly path: string,
    private readonly valueOf: (answer: string) => string = keyValue,
  ) {
    this.http = new HttpClient(ports.http, undefined, host);
    this.work = this.follow();
  }

  get last(): string | undefined {
    return this.seen.at(-1);
  }

  async stop(): Promise<void> {
    this.running = false;
    this.http.close();
    await this.work;
  }

  private async follow(): Promise<void> {
    while (this.running) {
      // Longer than the test waits for a change, so a missed wake-up is detected.
      const path = `${this.path}?index=${this.index}&wait=60s`;
      const answer = await this.http.send('GET', path).catch(() => undefined);
      if (answer?.status !== 200) {
        await new Promise((resolve) => setTimeout(resolve, 50));
        continue;
      }
      this.index = Number(answer.headers['x-consul-index']);
      this.indexes.push(this.index);
      const value = this.valueOf(answer.text);
      if (value !== this.last) this.seen.push(value);
    }
  }
}
