import { Agent, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '@tribune/testkit';

const PAUSE_MS = 500;
const TIMEOUT_MS = 20_000;

/** A path through the mesh. It is called twice a second, on a new connection and on one that stays open. */
export class Route {
  /** The first failure that no change excuses. */
  failure: string | undefined;
  calls = 0;
  private watching: AbortController | undefined;

  /** @param proxies the names of those that a call passes */
  constructor(
    private readonly port: number,
    readonly service: string,
    readonly proxies: readonly string[],
  ) {}

  get name(): string {
    return `${this.proxies[0]} → ${this.service}`;
  }

  /** Waits until calls succeed, or until they are refused. */
  async becomes(state: 'open' | 'closed', timeoutMs: number): Promise<void> {
    let [last, streak] = ['', 0];
    const probe = async (): Promise<boolean> => {
      last = await this.call(false);
      streak = (last === this.service) === (state === 'open') ? streak + 1 : 0;
      return streak === 3;
    };
    await eventually(`${this.name} is ${state}`, probe, { timeoutMs, pauseMs: 300, details: () => last });
  }

  /** Waits until calls succeed. From then on none may fail. */
  async watch(timeoutMs: number): Promise<void> {
    if (this.watching) return;
    await this.becomes('open', timeoutMs);
    if (!this.watching) void this.keepCalling((this.watching = new AbortController()).signal);
  }

  /** Calls may fail until the next {@link watch}. */
  excuse(): void {
    this.watching?.abort();
    this.watching = undefined;
  }

  private async keepCalling(signal: AbortSignal): Promise<void> {
    const lasting = new Agent({ keepAlive: true, maxSockets: 1 });
    for (let isOpen = false; !signal.aborted; isOpen = true) {
      const [fresh, kept] = await Promise.all([this.call(false), this.call(lasting, isOpen)]);
      this.calls += 2;
      if (!signal.aborted && (fresh !== this.service || kept !== this.service)) {
        this.failure ??= `${this.name} at ${new Date().toISOString()}: a new connection got "${fresh}", the open one "${kept}"`;
        this.excuse();
      }
      await sleep(PAUSE_MS);
    }
    lasting.destroy();
  }

  private call(agent: Agent | false, mustReuse = false): Promise<string> {
    return new Promise((resolve) => {
      const headers = { host: `${this.service}.ingress.consul` };
      const request = get({ host: '127.0.0.1', port: this.port, headers, agent, timeout: TIMEOUT_MS }, (response) => {
        let text = '';
        response.on('data', (chunk: Buffer) => (text += chunk.toString()));
        response.on('close', () => resolve(mustReuse && !request.reusedSocket ? 'closed' : text));
      });
      request.on('timeout', () => request.destroy(new Error('no response')));
      request.on('error', ({ message }) => resolve(message));
    });
  }
}
