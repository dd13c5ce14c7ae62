import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually, freePort, freshResolver, HttpClient } from '@tribune/testkit';
import { isInstalled, RunningClient } from '../client-program';
import { SteadyWriter } from '../workload/steady-writer';
import { CONSUL, type Machine } from './machine';

const WRITES_PER_SECOND = 50;
const READ_PAUSE_MS = 50;
const TICK = '/v1/kv/load/tick';
const TICK_POLL_MS = 10;
/** Resolvers wait for five seconds by default. */
const DNS_MS = 2_000;

/** What applications have noticed. */
export interface Observations {
  readonly writes: number;
  readonly failedWrites: readonly string[];
  readonly longestWriteMs: number;
  /** Of DNS queries, stale reads and blocking queries. */
  readonly reads: number;
  readonly failedReads: readonly string[];
  readonly longestReadMs: number;
  /** From the acknowledgement of a write until all blocking queries have returned it. */
  readonly longestWatchMs: number;
}

/** Writes, DNS queries, stale reads, blocking queries, `consul lock` and Vault, all through Consul's client agents. */
export class Applications {
  readonly writer: SteadyWriter;
  private readonly failedReads: string[] = [];
  private readonly readMs: number[] = [];
  private readonly watchMs: number[] = [];
  private ticks = 0;
  private readonly loops: Promise<void>[] = [];
  private readonly watching: HttpClient[] = [];
  private marks = { writes: 0, failedWrites: 0 };
  private isRunning = true;
  private lock: RunningClient | undefined;
  private vault: { readonly process: RunningClient; readonly http: HttpClient; activeSince?: string } | undefined;

  constructor(private readonly clients: readonly Machine[]) {
    this.writer = new SteadyWriter(
      clients.map(({ agent }) => agent),
      'load/',
    );
  }

  async start(withVault: boolean): Promise<void> {
    const [first] = this.clients;
    // The command ends when its input does, so it does not outlive a killed `consul lock`.
    const command = ['lock', '-verbose', '-pass-stdin', 'job', 'exec cat'];
    const lock = (this.lock = new RunningClient(CONSUL, command, { environment: first!.environment }));
    await eventually('the lock', async () => lock.output.includes('Starting handler'));
    if (withVault && isInstalled('vault')) await this.startVault(first!);
    this.writer.start(WRITES_PER_SECOND);
    for (const client of this.clients) this.loops.push(this.askDns(client), this.readStale(client), this.watch(client));
    this.loops.push(this.tick());
    await Promise.all([this.haveWritten(), this.haveWatched()]);
    this.observations();
  }

  /** Resolves when some more writes are acknowledged. */
  async haveWritten(): Promise<void> {
    const { mark } = this.writer;
    await eventually('more writes', async () => this.writer.mark > mark + WRITES_PER_SECOND);
  }

  /** What has happened since the last call. */
  observations(): Observations {
    const { writer, marks } = this;
    const [latencies, readMs] = [writer.latenciesSince(marks.writes), this.readMs.splice(0)];
    this.marks = { writes: writer.mark, failedWrites: writer.failures.length };
    return {
      writes: latencies.length,
      failedWrites: writer.failures.slice(marks.failedWrites),
      longestWriteMs: Math.round(Math.max(0, ...latencies)),
      reads: readMs.length,
      failedReads: this.failedReads.splice(0),
      longestReadMs: Math.round(Math.max(0, ...readMs)),
      longestWatchMs: Math.round(Math.max(0, ...this.watchMs.splice(0))),
    };
  }

  /** Resolves when the blocking queries at all agents have seen a write that began after this call. */
  async haveWatched(): Promise<void> {
    const { ticks } = this;
    await eventually('the blocking queries', async () => this.ticks > ticks + 1);
  }

  /** Writes a key again and again, and measures how long the slowest default or stale blocking query needs to see it. */
  private async tick(): Promise<void> {
    const seen: number[] = [];
    const watches = this.clients
      .flatMap((client) => ['', '&stale'].map((mode) => ({ client, mode })))
      .map(({ client, mode }, at) => this.watchTicks(client, mode, (value) => (seen[at] = value)));
    for (let value = 1; this.isRunning; value++, await sleep(READ_PAUSE_MS)) {
      if (!(await this.clients[0]!.agent.http.put(TICK, String(value)).catch(() => undefined))) continue;
      const writtenMs = performance.now();
      while (this.isRunning && watches.some((_, at) => (seen[at] ?? 0) < value)) await sleep(TICK_POLL_MS);
      this.watchMs.push(performance.now() - writtenMs);
      this.ticks++;
    }
    await Promise.all(watches);
  }

  private async watchTicks({ agent }: Machine, mode: string, onValue: (value: number) => void): Promise<void> {
    const http = new HttpClient(agent.ports.http, undefined, agent.host);
    this.watching.push(http);
    for (let index = 0; this.isRunning;) {
      const response = await http.send('GET', `${TICK}?raw&index=${index}${mode}`).catch(() => undefined);
      if (response?.status === 200) onValue(Number(response.text));
      else await sleep(READ_PAUSE_MS);
      index = Number(response?.headers['x-consul-index'] ?? index);
    }
  }

  /** The programs that have lost their lock at any time. */
  async lostLocks(): Promise<readonly string[]> {
    const hasVaultLost = this.vault !== undefined && (await this.vaultActiveSince()) !== this.vault.activeSince;
    return [...(this.lock!.output.includes('Lock lost') ? ['consul lock'] : []), ...(hasVaultLost ? ['Vault'] : [])];
  }

  /** The acknowledged writes that this agent does not find. */
  async lostWrites(at: Machine): Promise<readonly string[]> {
    const acknowledged = [...this.writer.acknowledged];
    const keys = new Set(await eventually('the keys', () => at.api<string[]>('GET', '/v1/kv/load/?keys&consistent')));
    return acknowledged.filter((key) => !keys.has(key));
  }

  async stop(): Promise<void> {
    this.isRunning = false;
    for (const http of this.watching) http.close();
    this.vault?.http.close();
    await Promise.all([this.writer.stop(), this.lock?.stop(), this.vault?.process.stop(), ...this.loops]);
  }

  private async repeat(what: string, read: () => Promise<boolean>, isTimed = true): Promise<void> {
    for (; this.isRunning; await sleep(READ_PAUSE_MS)) {
      const startedMs = performance.now();
      const problem = await read().then(
        (isRight) => (isRight ? undefined : 'a wrong answer'),
        (error: Error) => error.message,
      );
      if (problem !== undefined && this.isRunning) this.failedReads.push(`${what}: ${problem}`);
      if (isTimed) this.readMs.push(performance.now() - startedMs);
    }
  }

  private askDns({ agent }: Machine): Promise<void> {
    const resolve = (): Promise<string[]> =>
      freshResolver(`${agent.host}:${agent.ports.dns}`, DNS_MS).resolve4('web.service.consul');
    return this.repeat('DNS', async () => (await resolve()).length === this.clients.length);
  }

  private readStale(client: Machine): Promise<void> {
    return this.repeat(
      'stale read',
      async () => (await client.api<unknown[]>('GET', '/v1/kv/data/0?stale')).length === 1,
    );
  }

  private watch({ agent }: Machine): Promise<void> {
    const http = new HttpClient(agent.ports.http, undefined, agent.host);
    this.watching.push(http);
    let index = 0;
    const next = async (): Promise<boolean> => {
      const { status, headers, text } = await http.send('GET', `/v1/health/service/web?index=${index}&wait=5s`);
      if (status !== 200) throw new Error(text);
      index = Number(headers['x-consul-index']);
      const { length } = JSON.parse(text) as unknown[];
      if (length === this.clients.length) return true;
      throw new Error(`${agent.name} returned ${length} instances with index ${index} at ${new Date().toISOString()}`);
    };
    return this.repeat('blocking query', next, false);
  }

  private async startVault({ agent }: Machine): Promise<void> {
    const [port, clusterPort] = [await freePort(), await freePort()];
    const listener = { address: `127.0.0.1:${port}`, cluster_address: `127.0.0.1:${clusterPort}`, tls_disable: true };
    const configuration = {
      storage: { consul: { address: `${agent.host}:${agent.ports.http}`, disable_registration: 'true' } },
      listener: { tcp: listener },
      api_addr: `http://127.0.0.1:${port}`,
      disable_mlock: true,
    };
    const file = join(agent.folder, 'vault.json');
    writeFileSync(file, JSON.stringify(configuration));
    const http = new HttpClient(port);
    this.vault = { process: new RunningClient('vault', ['server', `-config=${file}`]), http };
    await eventually('Vault', () => http.json('/v1/sys/init'));
    const { keys } = JSON.parse(await http.put('/v1/sys/init', { secret_shares: 1, secret_threshold: 1 })) as {
      readonly keys: readonly string[];
    };
    await http.put('/v1/sys/unseal', { key: keys[0] });
    this.vault.activeSince = await eventually('Vault is active', () => this.vaultActiveSince());
  }

  private async vaultActiveSince(): Promise<string | undefined> {
    const leader = await this.vault!.http.json<{ is_self: boolean; active_time: string }>('/v1/sys/leader');
    return leader.is_self && !leader.active_time.startsWith('0001') ? leader.active_time : undefined;
  }
}
