import { deepStrictEqual, ok } from 'node:assert';
import type { SimAgent } from '../../agent';
import type { Cluster } from '../../cluster';

const PAUSE_MS = 250;
/** The simulator has no systemd, which would make a client wait for its restarting agent. So the client tries again. */
const ATTEMPTS_MAX = 20;
const RECOVERY_MS = 120_000;
const CLEAN_ROUNDS = 10;

/** Holds a lock, writes, reads and looks up its own service at one agent, and records every failure. */
export class Application {
  private readonly failures: string[] = [];
  private session = '';
  private rounds = 0;
  private isRunning = true;
  private running: Promise<void> | undefined;

  constructor(
    private readonly cluster: Cluster,
    private readonly agent: SimAgent,
    public token: string,
    private readonly namespace = cluster.namespace,
  ) {}

  async start(): Promise<this> {
    await this.register();
    await this.createSession();
    this.running = this.run();
    return this;
  }

  /** Does work during which the guide allows requests to fail. Afterwards the application must recover by itself. */
  async interrupt(work: () => Promise<unknown>): Promise<void> {
    deepStrictEqual(this.failures, []);
    await work();
    const { timeline } = this.cluster;
    for (const endMs = timeline.nowMs + RECOVERY_MS; timeline.nowMs < endMs;) {
      this.failures.length = 0;
      const rounds = this.rounds + CLEAN_ROUNDS;
      while (this.failures.length === 0 && this.rounds < rounds) await timeline.sleep(PAUSE_MS);
      if (this.failures.length === 0) return;
      if (this.failures.some((one) => /renew\S+ 404/.test(one))) await this.createSession();
    }
    throw new Error(`the application has not recovered: ${this.failures.join('; ')}`);
  }

  private async createSession(): Promise<void> {
    const { text } = await this.cluster.insist(
      { method: 'PUT', path: '/session/create', token: this.token, body: { TTL: '15s' } },
      this.agent,
    );
    this.session = (JSON.parse(text) as { ID: string }).ID;
  }

  register(): Promise<void> {
    return this.send('PUT /agent/service/register', '', { Name: 'web', Check: { TTL: '1h', Status: 'passing' } });
  }

  /** Throws if a request has failed, or if the agent cannot report the service's health any more. */
  async finish(): Promise<void> {
    await this.cluster.timeline.sleep(10_000);
    this.isRunning = false;
    await this.running;
    for (const [verb, status] of Object.entries({ fail: 'critical', pass: 'passing' })) {
      await this.send(`PUT /agent/check/${verb}/service:web`, '');
      await this.send('GET /health/checks/web', `"${status}"`);
    }
    deepStrictEqual(this.failures, []);
    ok(this.rounds > 10, 'the application has hardly run');
  }

  private async run(): Promise<void> {
    while (this.isRunning) {
      const value = `round ${++this.rounds}`;
      await this.send(`PUT /session/renew/${this.session}`, this.session);
      await this.send(`PUT /kv/web/leader?acquire=${this.session}`, 'true', value);
      await this.send('GET /kv/web/leader?raw', value);
      await this.send('GET /health/service/web?passing', this.agent.address);
      await this.lookUp();
      await this.cluster.timeline.sleep(PAUSE_MS);
    }
  }

  private async send(line: string, expected: string, body?: string | object): Promise<void> {
    const [method, path] = line.split(' ') as [string, string];
    const { status, text } = await this.reach(
      () => this.cluster.clients.http(this.agent, { method, path, body, token: this.token }),
      (response) => response.status !== 0,
    );
    if (status !== 200 || !text.includes(expected)) this.fail(`${line}: ${status} ${text}`);
  }

  private async lookUp(): Promise<void> {
    const { cluster, namespace } = this;
    const { code, addresses } = await this.reach(
      () => cluster.clients.resolve(this.agent, `web.service.${namespace && `${namespace}.ns.`}consul`),
      (response) => response.code !== 'TIMEOUT',
    );
    if (!addresses.includes(this.agent.address)) this.fail(`DNS: ${code}`);
  }

  private async reach<T>(ask: () => Promise<T>, isResponse: (result: T) => boolean): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      const result = await ask();
      if (isResponse(result) || attempt === ATTEMPTS_MAX) return result;
      await this.cluster.timeline.sleep(PAUSE_MS);
    }
  }

  private fail(what: string): void {
    this.failures.push(`at ${Math.round(this.cluster.timeline.nowMs)} ms, ${what}`);
  }
}
