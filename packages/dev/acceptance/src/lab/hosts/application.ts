import { prints } from '../shell';
import type { Host } from './host';

/** A probe names a function of `programs/application.py`, and its arguments. */
export type Probe = readonly [name: 'health' | 'dns' | 'write' | 'connect' | 'renew', ...args: (string | number)[]];

interface Report {
  readonly requests: number;
  readonly failures: readonly string[];
  readonly written: readonly string[];
  readonly longestSeconds: number;
}

/** The application's token needs only these permissions. */
export const APPLICATION_RULES = `key_prefix "app/" { policy = "write" } session_prefix "" { policy = "write" }
  service "web" { policy = "read" } node_prefix "" { policy = "read" }`;

export const READS: readonly Probe[] = [['health'], ['dns']];

let runs = 0;

/** An application looks up the service `web` and writes keys at its host's agent, and holds a lock that is bound to that node. */
export class Application {
  constructor(
    private readonly host: Host,
    private readonly token: string,
  ) {}

  /** Runs while the operator works, and returns the failed requests. It throws if the lock or an acknowledged write was lost. */
  async during(
    work: () => Promise<unknown>,
    probes: readonly Probe[] = [...READS, ['write']],
  ): Promise<readonly string[]> {
    const name = `application-${++runs}`;
    const { ID: session } = await this.request<{ ID: string }>('PUT', '/session/create', { TTL: '120s' });
    expect(await this.request('PUT', `/kv/app/${name}/lock?acquire=${session}`)).toBe(true);
    const { failures, written, requests, longestSeconds } = await this.probe(
      name,
      [...probes, ['renew', session]],
      work,
    );
    const summary = `${failures.length} of ${requests} requests failed, and the longest took ${longestSeconds.toFixed(1)} s`;
    process.stdout.write(`${expect.getState().currentTestName}: on ${this.host.name}, ${summary}\n`);
    expect(await this.request('GET', `/kv/app/${name}/lock`)).toMatchObject([{ Session: session }]);
    const stored = new Set(await this.request<string[]>('GET', `/kv/app/${name}/?keys`));
    expect(written.filter((key) => !stored.has(key))).toEqual([]);
    await this.request('PUT', `/session/destroy/${session}`);
    return failures;
  }

  private async probe(name: string, probes: readonly Probe[], work: () => Promise<unknown>): Promise<Report> {
    const { host, token } = this;
    await host.start(
      name,
      `exec python3 /mnt/lab/application.py '${JSON.stringify({ name, token, probes })}' > /run/${name}`,
    );
    await prints(host, `cat /run/${name}`, /started/);
    await work().finally(() => host.run(`systemctl stop ${name}`));
    return JSON.parse(await host.run(`tail -1 /run/${name}`)) as Report;
  }

  private request<T>(method: string, path: string, body?: object): Promise<T> {
    return this.host.request(method, path, { body, token: this.token });
  }
}

/** A write that is in flight when its server stops has an unknown outcome. Consul has other words for that. */
const UNKNOWN_OUTCOME =
  / write: .*(may or may not|UNAVAILABLE: (read ECONNRESET|Connection dropped)|leadership (lost|transfer))/;

export const unexpected = (failures: readonly string[]): readonly string[] =>
  failures.filter((failure) => !UNKNOWN_OUTCOME.test(failure));
