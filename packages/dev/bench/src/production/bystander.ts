import { eventually } from '@tribune/testkit';
import { percentile } from '../measure';
import type { Api } from '../scale/api';
import { repeatDuring } from './repeat';

const KEY = '/kv/bystander';
const VALUE = Buffer.from('x');
const INTERVAL_MS = 100;
const RENEWAL_MS = 3_000;

export interface Experience {
  /** It covers the reads and writes that were served. */
  readonly p99Ms: number;
  readonly failed: number;
  readonly hasKeptLock: boolean;
}

/** A client that holds a lock, and reads and writes a key ten times per second. */
export class Bystander {
  private latenciesMs: number[] = [];
  private failed = 0;

  constructor(private readonly api: Api) {}

  /** Sends its requests without a pause. */
  async warmUp(seconds: number): Promise<void> {
    await this.api.read('/acl/token/self');
    const endMs = performance.now() + 1_000 * seconds;
    while (performance.now() < endMs) {
      await this.api.write('PUT', KEY, VALUE);
      await this.api.read(KEY);
    }
  }

  async during<T>(work: () => Promise<T>): Promise<[T, Experience]> {
    [this.latenciesMs, this.failed] = [[], 0];
    const session = await this.lock();
    const renew = async (): Promise<void> => void (await this.send('PUT', `/session/renew/${session}`));
    const use = async (): Promise<void> => void (await Promise.all([this.time('PUT', VALUE), this.time('GET')]));
    const result = await repeatDuring(repeatDuring(work(), RENEWAL_MS, renew), INTERVAL_MS, use);
    const [lock] = await this.api.read<{ Session?: string }[]>(`/kv/locks/${session}`);
    await this.api.write('PUT', `/session/destroy/${session}`);
    const p99Ms = percentile(this.latenciesMs, 99);
    return [result, { p99Ms, failed: this.failed, hasKeptLock: lock?.Session === session }];
  }

  /** Returns the session that holds a new lock. */
  private async lock(): Promise<string> {
    // A session needs the agent's node and its check in the catalog.
    const create = (): Promise<{ ID: string }> => this.api.write('PUT', '/session/create', { TTL: '10s' });
    const { ID } = await eventually('a session of the bystander', create);
    await this.api.write('PUT', `/kv/locks/${ID}?acquire=${ID}`, VALUE);
    return ID;
  }

  private async time(method: string, body?: Buffer): Promise<void> {
    const sentMs = performance.now();
    if (await this.send(method, KEY, body)) this.latenciesMs.push(performance.now() - sentMs);
  }

  /** Returns whether the request was served. */
  private async send(method: string, path: string, body?: Buffer): Promise<boolean> {
    const { status } = await this.api.send(method, path, body);
    if (status !== 200) this.failed++;
    return status === 200;
  }
}
