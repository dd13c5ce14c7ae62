import type { Fleet } from './fleet';
import type { Report } from './report';

/** A key is read this many writes after it was written, and then used again. */
const KEYS = 300;
const PAUSE_MS = 1_000;

/** A ledger is an application that holds one lock for the whole run, and checks that its acknowledged writes last. */
export class Ledger {
  private session = '';
  private turn: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly fleet: Fleet,
    private readonly report: Report,
    private readonly team: { readonly name: string; readonly token: string },
  ) {}

  async run(): Promise<never> {
    await this.takeLock();
    for (let number = 0; ; number++) {
      await this.withoutWrites(() => this.write(number));
      await this.checkLock();
      await this.fleet.timeline.sleep(PAUSE_MS);
    }
  }

  /** A restore would undo the writes since its backup, so none is sent meanwhile. */
  withoutWrites(work: () => Promise<void>): Promise<void> {
    const done = this.turn.then(work);
    this.turn = done.catch(() => undefined);
    return done;
  }

  private async write(number: number): Promise<void> {
    const path = `/kv/${this.team.name}/ledger/${number % KEYS}`;
    if (number >= KEYS) {
      const [found, expected] = [await this.send('GET', `${path}?raw`), String(number - KEYS)];
      if (found !== expected) this.report.addFinding(`${path} is "${found}" instead of "${expected}"`);
      this.report.count('writes read back');
    }
    await this.send('PUT', path, String(number));
  }

  private async takeLock(): Promise<void> {
    this.session = (JSON.parse(await this.send('PUT', '/session/create', { TTL: '120s' })) as { ID: string }).ID;
    await this.send('PUT', `${this.lockPath}?acquire=${this.session}`);
  }

  private async checkLock(): Promise<void> {
    await this.send('PUT', `/session/renew/${this.session}`);
    if ((await this.send('GET', this.lockPath)).includes('"Session"')) return;
    this.report.addFinding('the ledger has lost its lock');
    await this.takeLock();
  }

  private get lockPath(): string {
    return `/kv/${this.team.name}/ledger/${this.session}`;
  }

  /** Repeats a request, at any client agent, until it succeeds or its object is gone. */
  private async send(method: string, path: string, body?: string | object): Promise<string> {
    const { clients, clientAgents, timeline } = this.fleet;
    for (; ; await timeline.sleep(PAUSE_MS)) {
      const sentMs = timeline.nowMs;
      const { status, text } = await clients.http(timeline.pick(clientAgents), {
        method,
        path,
        body,
        token: this.team.token,
      });
      if (status === 200 || status === 404) return text;
      if (this.fleet.isCalmSince(sentMs)) this.report.addFinding(`${method} ${path}: ${status} ${text}`);
    }
  }
}
