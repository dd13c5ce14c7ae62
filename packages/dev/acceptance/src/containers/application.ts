import type { Resolver } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, type HttpClient } from '@tribune/testkit';

const RETRY_MS = 500;
const PAUSE_MS = 200;

/** An application at one agent, which registers a service, watches it, and holds a lock. All three have its name. */
export class Application {
  /** The number of healthy instances in each response to its watch. */
  readonly counts = new Set<number>();
  private readonly headers: Readonly<Record<string, string>>;
  private session = '';
  private watchedTag = '';
  private isStopped = false;

  constructor(
    private readonly name: string,
    private readonly http: HttpClient,
    token: string,
  ) {
    this.headers = { 'X-Consul-Token': token };
  }

  async start(): Promise<void> {
    await this.register('first');
    await this.http.until<object[]>(this.healthPath, (instances) => instances.length === 1, this.headers);
    this.session = (JSON.parse(await this.put('/v1/session/create')) as { ID: string }).ID;
    await this.put(`/v1/kv/${this.name}?acquire=${this.session}`);
    void this.watch();
  }

  /** Changes the registration, and resolves when the watch has seen that. */
  async retag(tag: string): Promise<void> {
    await this.register(tag);
    await eventually(`the watch sees ${tag}`, () => this.watchedTag === tag);
  }

  async holdsLock(): Promise<boolean> {
    const read = (): Promise<{ Session?: string }[]> => this.http.json(`/v1/kv/${this.name}?consistent`, this.headers);
    const [entry] = await eventually('the lock', read, { pauseMs: RETRY_MS });
    return entry!.Session === this.session;
  }

  /** Resolves its own name, reads its lock and writes a key until the work is done, and repeats no request. Returns the failures. */
  async failuresDuring(resolver: Resolver, work: () => Promise<unknown>): Promise<readonly string[]> {
    const failures: string[] = [];
    let isDone = false;
    const repeat = async (request: () => Promise<void>): Promise<void> => {
      for (; !isDone; await sleep(PAUSE_MS))
        await request().catch((error: unknown) => failures.push(`${new Date().toISOString()} ${String(error)}`));
    };
    const key = `/v1/kv/${this.name}`;
    const requests = [
      async () => expect(await resolver.resolve4(`${this.name}.service.consul`)).toEqual(['192.0.2.1']),
      async () => expect(await this.http.json(key, this.headers)).toMatchObject([{ Session: this.session }]),
      async () => expect(await this.http.put(`${key}/time`, Date.now().toString(), this.headers)).toBe('true'),
    ];
    await Promise.all([work().finally(() => (isDone = true)), ...requests.map(repeat)]);
    return failures;
  }

  stop(): void {
    this.isStopped = true;
    this.http.close();
  }

  private get healthPath(): string {
    return `/v1/health/service/${this.name}?passing`;
  }

  private register(tag: string): Promise<string> {
    return this.put('/v1/agent/service/register', { Name: this.name, Address: '192.0.2.1', Tags: [tag] });
  }

  private put(path: string, body: object = {}): Promise<string> {
    return eventually(path, () => this.http.put(path, body, this.headers), { pauseMs: RETRY_MS });
  }

  private async watch(): Promise<void> {
    let index = '0';
    while (!this.isStopped) {
      const path = `${this.healthPath}&index=${index}&wait=1m`;
      const response = await this.http.send('GET', path, undefined, this.headers).catch(() => undefined);
      if (response?.status !== 200) {
        await sleep(RETRY_MS);
        continue;
      }
      const instances = JSON.parse(response.text) as { Service: { Tags: string[] } }[];
      index = String(response.headers['x-consul-index']);
      this.counts.add(instances.length);
      this.watchedTag = instances[0]?.Service.Tags[0] ?? '';
    }
  }
}
