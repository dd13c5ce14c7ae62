#!/usr/bin/env node
// Time without writes when the leader of three servers is killed (-9), by default settings, on loopback.
//   node bin/failover.mjs [--bin '<binary>'] [--beside '<binary>'] [--rounds 5] [--base 23000] [--multiplier 5] [--explain 400]
//     [--fault kill|stop|all]
// `stop` pauses the leader (SIGSTOP), reads from it a key that the next leader has written, and continues it: a 404 is a stale
// answer. `all` kills all three servers and restarts them at once; the time is measured from the restart.
// A writer sends one request at a time to each running server, every 20 ms. The killed server is restarted in each round.
// At the end of each round all acknowledged writes must exist. `--beside` measures another program in turn, on other ports.
// `--explain` prints the requests and the servers' logs of rounds that took longer (ms).
import fs from 'node:fs';
import http from 'node:http';
import os from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { eventually, ProcessCluster } from '@tribune/testkit';
import { TRIBUNE } from '../dist/agents/comparison.js';
import { percentile } from '../dist/measure.js';
import { benchmarkOf } from '../dist/agents/cluster.js';

const { values: options } = parseArgs({
  options: {
    bin: { type: 'string', default: TRIBUNE },
    beside: { type: 'string' },
    rounds: { type: 'string', default: '5' },
    base: { type: 'string', default: '23000' },
    multiplier: { type: 'string' },
    explain: { type: 'string' },
    fault: { type: 'string', default: 'kill' },
  },
});
if (!['kill', 'stop', 'all'].includes(options.fault))
  throw new Error(`--fault ${options.fault} must be one of kill, stop, all`);
const SERVERS = [0, 1, 2];
/** Requests to a stopped leader are not answered; the next one must not wait for them. */
const WRITE_PATIENCE_MS = options.fault === 'stop' ? 200 : 1_000;
const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

/** Three servers of one program. */
class Pool {
  gaps = [];
  acknowledged = new Set();
  lost = 0;
  stale = 0;
  #cluster;
  #processes = [];
  #written = 0;
  #folder = fs.mkdtempSync(path.join(os.tmpdir(), 'failover-'));

  constructor(name, binary, base) {
    Object.assign(this, { name, binary, base });
    process.on('exit', () => this.#processes.forEach((_, i) => this.#kill(i)));
  }

  async start() {
    const settings = {
      log_level: options.explain ? 'info' : 'warn',
      ...(options.multiplier && { performance: { raft_multiplier: Number(options.multiplier) } }),
    };
    this.#cluster = await ProcessCluster.create({
      ...benchmarkOf(this.binary, this.#folder, this.base),
      isDetached: true,
      settings,
    });
    const began = performance.now();
    for (const i of SERVERS) this.#launch(i);
    const serves = async () => (await this.#ask(0, 'GET', '/v1/kv/up?consistent')).status === 404;
    await eventually(`a leader of ${this.name} in ${this.#folder}`, serves, { timeoutMs: 60_000, pauseMs: 50 });
    if (!(await this.#put(0, 'up'))) throw new Error(`${this.name}: the first write has failed`);
    console.log(`${this.name}: first write after ${((performance.now() - began) / 1000).toFixed(2)} s`);
  }

  async round(number) {
    await this.#settled();
    const leader = await this.#leader();
    const live = options.fault === 'all' ? SERVERS : SERVERS.filter((i) => i !== leader);
    for (let k = 0; k < 20; k++) await this.#write(live[k % live.length]);
    const steps = [];
    const wallMs = Date.now();
    await this.#strike(leader);
    const began = performance.now();
    for (let attempt = 0; ; attempt++) {
      const asked = performance.now();
      const server = live[attempt % live.length];
      const done = await this.#write(server, (answer) =>
        steps.push(`${ms(asked - began)} s${server} ${ms(performance.now() - asked)} ms: ${answer}`),
      );
      if (done) break;
      await sleep(20);
      if (performance.now() - began > 60_000) throw new Error(`${this.name}: no new leader in 60 s`);
    }
    const gap = performance.now() - began;
    this.gaps.push(gap);
    if (options.fault === 'stop') await this.#resume(leader);
    const missing = await this.#missing(live[0]);
    this.lost += missing;
    console.log(
      `${this.name}, round ${number}: ${options.fault}, leader s${leader}, next write after ${ms(gap)} ms, ` +
        `acknowledged ${this.acknowledged.size}, lost ${missing}`,
    );
    if (options.explain && this === pools[0] && gap > Number(options.explain)) this.#explain(live, wallMs, gap, steps);
    if (options.fault === 'kill') this.#launch(leader);
  }

  summary() {
    const sorted = [...this.gaps].sort((a, b) => a - b);
    const at = (share) => ms(percentile(sorted, 100 * share));
    return `${this.name}: n ${sorted.length}, p50 ${at(0.5)} ms, p90 ${at(0.9)}, p99 ${at(0.99)}, slowest ${sorted.slice(-4).map(ms).join()}, lost ${this.lost} of ${this.acknowledged.size}, stale ${this.stale}`;
  }

  async #strike(leader) {
    if (options.fault === 'stop') return process.kill(-this.#processes[leader].pid, 'SIGSTOP');
    const struck = options.fault === 'all' ? SERVERS : [leader];
    const gone = struck.map((i) => this.#processes[i].exited);
    for (const i of struck) this.#kill(i);
    if (options.fault !== 'all') return undefined;
    await Promise.all(gone);
    for (const i of SERVERS) this.#launch(i);
  }

  /** Reads a key from the paused leader that was written after the pause began. */
  async #resume(leader) {
    const newest = [...this.acknowledged].at(-1);
    const answer = this.#ask(leader, 'GET', `/v1/kv/${newest}`, undefined, 30_000);
    await sleep(200);
    process.kill(-this.#processes[leader].pid, 'SIGCONT');
    if ((await answer).status === 404) this.stale++;
  }

  #launch(i) {
    this.#processes[i] = this.#cluster.servers[i].start().process;
  }

  #kill(i) {
    try {
      process.kill(-this.#processes[i].pid, 'SIGKILL');
    } catch {
      // The process has exited already.
    }
  }

  async #settled() {
    for (const i of SERVERS)
      await eventually(`s${i} serves`, async () => (await this.#ask(i, 'GET', '/v1/kv/up')).status === 200);
    await sleep(3000);
  }

  #leader() {
    return eventually('a leader', async () => {
      const address = JSON.parse((await this.#ask(0, 'GET', '/v1/status/leader')).body || '""');
      return SERVERS.find((i) => address.endsWith(`:${this.base + i * 10 + 4}`));
    });
  }

  async #write(server, tell = () => undefined) {
    const key = `w${this.#written++}`;
    const done = await this.#put(server, key, tell);
    if (done) this.acknowledged.add(key);
    return done;
  }

  async #put(server, key, tell = () => undefined) {
    const { status, body } = await this.#ask(server, 'PUT', `/v1/kv/${key}`, 'x', WRITE_PATIENCE_MS);
    tell(`${status} ${body.trim()}`);
    return status === 200 && body.trim() === 'true';
  }

  /** Acknowledged keys that are missing on a server. Requests without an answer are repeated. */
  async #missing(server) {
    let missing = 0;
    for (const key of this.acknowledged) {
      let status = 0;
      while (status !== 200 && status !== 404) {
        ({ status } = await this.#ask(server, 'GET', `/v1/kv/${key}?consistent`, undefined, 5000));
      }
      if (status === 404) missing++;
    }
    return missing;
  }

  #ask(server, method, target, body, timeout = 1000) {
    const to = { host: '127.0.0.1', port: this.base + server * 10, method, path: target, timeout, agent: false };
    return new Promise((resolve) => {
      const request = http.request(to, (response) => {
        let text = '';
        response.on('data', (chunk) => (text += chunk));
        response.on('end', () => resolve({ status: response.statusCode, body: text }));
      });
      request.on('timeout', () => request.destroy(new Error(`no answer in ${timeout} ms`)));
      request.on('error', (error) => resolve({ status: 0, body: error.message }));
      request.end(body);
    });
  }

  #explain(live, wallMs, gap, steps) {
    for (const step of steps) console.log(`    writer ${step}`);
    for (const i of live) {
      for (const line of fs.readFileSync(path.join(this.#folder, `s${i}.log`), 'utf8').split('\n')) {
        const stamp = /\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-][\d:]+)/.exec(line)?.[0] ?? '';
        const at = Date.parse(stamp) - wallMs;
        if (at > -500 && at < gap + 100) console.log(`    s${i} ${at} ${line.replace(stamp, '').slice(0, 200)}`);
      }
    }
  }
}

const ms = (value) => value.toFixed(0);

for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => process.exit(1));
const base = Number(options.base);
const pools = [new Pool('tribune', options.bin, base)];
if (options.beside) pools.push(new Pool('beside', options.beside, base + 100));
for (const pool of pools) await pool.start();
for (let round = 1; round <= Number(options.rounds); round++) for (const pool of pools) await pool.round(round);
for (const pool of pools) console.log(pool.summary());
console.log(
  `load ${os
    .loadavg()
    .map((value) => value.toFixed(1))
    .join()}, ${os.cpus().length} processors`,
);
process.exit(pools.some(({ lost, stale }) => lost + stale > 0) ? 1 : 0);
