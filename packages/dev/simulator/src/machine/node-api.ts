import { isIP } from 'node:net';
import { constants } from 'node:os';
import { Transform, Writable } from 'node:stream';
import * as zlib from 'node:zlib';
import { SIZE_CHOOSER } from '@tribune/platform';
import { TRACK } from './collections';
import { cryptoOf } from './crypto';
import { only } from './errors';
import { fileModulesOf } from './fs';
import { levelOf } from './level';
import { koffi } from './libc';
import type { NodeApi } from './module-registry';
import { http2Of, httpOf, netOf } from './net';
import type { SimProcess } from './process';
import { Children, NODE } from './programs';
import { clocksOf, timerPromisesOf, timersOf, TURN_MS } from './timers';
import { tlsOf } from './tls';
import { UdpSocket } from './udp';

/** These modules of Node only compute. */
const UNCHANGED = new Set([
  'assert',
  'buffer',
  'events',
  'path',
  'stream',
  'stream/consumers',
  'stream/promises',
  'url',
  'util',
  'vm',
]);
export const isUnchanged = (name: string): boolean => UNCHANGED.has(name);

const MEMORY_BYTES = 8 * 2 ** 30;
const USED_BYTES = 64 * 2 ** 20;

/** What a simulated process gets instead of Node's globals and modules. Whatever is not listed here throws when called. */
export function nodeApiOf(owner: SimProcess): NodeApi {
  const [timers, clocks, files] = [timersOf(owner), clocksOf(owner), fileModulesOf(owner)];
  const { spawn, kill } = new Children(owner);
  const ownProcess = Object.assign(processOf(owner, clocks.performance.now), { kill });
  const modules: Record<string, object> = {
    ...{ fs: files.fs, 'fs/promises': files.promises, level: levelOf(owner), koffi },
    ...{ net: netOf(owner), http: httpOf(owner), http2: http2Of(owner), tls: tlsOf(owner) },
    ...{ timers, 'timers/promises': timerPromisesOf(owner), process: ownProcess, os: osOf(owner) },
    ...{ crypto: cryptoOf(owner), zlib: zlibOf(owner), ...resolversOf(owner) },
    child_process: only('child_process', { spawn }),
    dgram: only('dgram', { createSocket: ({ reusePort }: { reusePort?: boolean }) => new UdpSocket(owner, reusePort) }),
    perf_hooks: only('perf_hooks', { performance: clocks.performance, PerformanceObserver: IdleObserver }),
    v8: only('v8', {
      getHeapStatistics: () => ({ heap_size_limit: MEMORY_BYTES / 2, used_heap_size: USED_BYTES }),
      getHeapSpaceStatistics: () => [],
    }),
    worker_threads: only('worker_threads', { isMainThread: true, parentPort: null }),
  };
  return {
    globals: {
      ...{ ...timers, ...clocks, process: ownProcess, fetch: undefined, crypto: undefined },
      [TRACK]: owner.collections.track,
      Math: Object.create(Math, { random: { value: owner.timeline.random.next } }),
    },
    module: (name) => (isUnchanged(name) ? require(`node:${name}`) : (modules[name] ?? only(name))),
  };
}

/** It sees no garbage collections, which are not part of the simulation. */
class IdleObserver {
  observe(): void {}
  disconnect(): void {}
}

function processOf(owner: SimProcess, uptimeMs: () => number): object {
  const output = new Writable({
    write(bytes: Buffer, _encoding, done): void {
      for (const line of bytes.toString().split('\n')) if (line) owner.print(line);
      done();
    },
  });
  const usage = { rss: USED_BYTES, heapTotal: USED_BYTES, heapUsed: USED_BYTES, external: 0, arrayBuffers: 0 };
  const { version, versions, nextTick } = process;
  return Object.assign(owner.signals, {
    ...{ version, versions, nextTick, platform: 'linux', arch: 'x64', pid: 100, execPath: NODE },
    emitWarning: () => undefined,
    ...{
      argv: ['node', 'tribune', ...(owner.launch.args ?? [])],
      execArgv: [],
      allowedNodeEnvironmentFlags: process.allowedNodeEnvironmentFlags,
      env: { ...owner.machine.env, ...owner.launch.env },
      stdout: output,
      stderr: output,
    },
    [SIZE_CHOOSER]: owner.launch.chooseSize,
    cwd: () => '/',
    getuid: () => 1000,
    uptime: () => uptimeMs() / 1000,
    hrtime: { bigint: () => BigInt(Math.floor(uptimeMs() * 1e6)) },
    cpuUsage: () => ({ user: 0, system: 0 }),
    memoryUsage: Object.assign(() => usage, { rss: () => usage.rss }),
    constrainedMemory: () => 0,
    getActiveResourcesInfo: () => [],
    exit(code: number): never {
      owner.fail(new Error(`the process has exited with code ${code}`));
      throw new Error('the process has ended');
    },
  });
}

function osOf({ machine }: SimProcess): object {
  const { address, name } = machine;
  const eth0 = [
    { address, family: `IPv${isIP(address)}`, internal: false, netmask: '255.0.0.0', cidr: `${address}/8`, mac: '' },
  ];
  const facts = {
    ...{ hostname: name, platform: 'linux', arch: 'x64', release: '6.0.0', tmpdir: '/tmp', homedir: '/tmp' },
    ...{ totalmem: MEMORY_BYTES, freemem: MEMORY_BYTES / 2, availableParallelism: 1, cpus: [] },
    networkInterfaces: { eth0 },
  };
  return only('os', {
    constants,
    uptime: () => (machine.timeline.nowMs - machine.host.bootedMs) / 1000,
    ...Object.fromEntries(Object.entries(facts).map(([key, fact]) => [key, () => fact])),
  });
}

/** The simulated network has addresses, but no host names. */
function resolversOf(owner: SimProcess): Record<string, object> {
  const lookup = (host: string, options?: { readonly all?: boolean }): Promise<object> =>
    owner.later(TURN_MS, () => {
      if (!isIP(host)) throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${host}`), { code: 'ENOTFOUND' });
      const found = { address: host, family: isIP(host) };
      return options?.all ? [found] : found;
    });
  // grpc-js creates a resolver for each plain listener, and asks it nothing about an address.
  const promises = only('dns/promises', { lookup, Resolver: Object });
  const withCallback = (host: string, done: (error: unknown, address?: string, family?: number) => void): void =>
    void lookup(host).then(() => done(null, host, isIP(host)), done);
  return { 'dns/promises': promises, dns: only('dns', { promises, lookup: withCallback, getServers: () => [] }) };
}

/** Node compresses in real threads, which end at any time. */
function zlibOf(owner: SimProcess): object {
  const synchronous = Object.entries(zlib).filter(([name]) => /Sync$|^crc32$|^constants$/.test(name));
  return only('zlib', {
    ...Object.fromEntries(synchronous),
    createGzip: (options: zlib.ZlibOptions) => convertingAtEnd((bytes) => zlib.gzipSync(bytes, options)),
    createGunzip: () => convertingAtEnd(zlib.gunzipSync),
    gzip(bytes: Buffer, options: zlib.ZlibOptions, done: (error: null, packed: Buffer) => void): void {
      owner.after(TURN_MS, () => done(null, zlib.gzipSync(bytes, options)));
    },
  });
}

function convertingAtEnd(convert: (bytes: Buffer) => Buffer): Transform {
  const chunks: Buffer[] = [];
  return new Transform({
    transform: (chunk: Buffer, _encoding, done) => done(void chunks.push(chunk)),
    flush(done): void {
      try {
        done(null, convert(Buffer.concat(chunks)));
      } catch (error) {
        done(error as Error);
      }
    },
  });
}
