import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Network, Place } from '@tribune/testkit';

/** What makes the way between datacenters longer: the kernel's netem, or wirefilter where the kernel has none. */
type Delay = 'netem' | 'wirefilter';

/**
 * A network namespace per datacenter, with all of its servers. Between two of them a packet and its answer take `roundTripMs`, and
 * each can be cut off from the others without a sign. Tests reach the servers at another address, without delay. Needs root, iproute2, and netem in the
 * kernel or Debian's vde-switch and vde-wirefilter.
 */
export class WanLinks {
  /** The kernel removes devices some time after their namespace, so that names cannot be used again. */
  private readonly tag = `t${randomInt(36 ** 5).toString(36)}`;
  private readonly third = randomInt(256);
  private readonly wan = `10.${200 + randomInt(25)}`;
  private readonly control = `10.${225 + randomInt(25)}.${this.third}`;
  private readonly folder = mkdtempSync(join(tmpdir(), 'tribune-wan-'));
  private readonly filters: ChildProcess[] = [];
  private readonly delay: Delay;

  constructor(
    private readonly datacenters: number,
    private readonly roundTripMs: number,
    /** By datacenter: how much longer the way to it and back takes. */
    private readonly extraMs: readonly number[] = [],
  ) {
    this.delay = hasNetem(this.middle) ? 'netem' : 'wirefilter';
    this.inMiddle('ip', 'link', 'add', 'wan0', 'type', 'bridge');
    this.inMiddle('ip', 'link', 'set', 'wan0', 'up');
    run('ip', 'link', 'add', this.bridge, 'type', 'bridge');
    run('ip', 'addr', 'add', `${this.control}.254/24`, 'dev', this.bridge);
    run('ip', 'link', 'set', this.bridge, 'up');
    for (let i = 0; i < datacenters; i++) this.add(i);
  }

  /** Where a server of a datacenter runs. */
  place(datacenter: number, server: number): Place {
    const address = `${this.wan}.${datacenter}.${1 + server}`;
    return { bind: address, advertise: address, prefix: this.within(datacenter) };
  }

  /** Returns the part of the network in which the cluster of a datacenter runs. */
  networkOf(datacenter: number): Network {
    return { place: (server) => ({ ...this.place(datacenter, server), client: this.clientAddress(datacenter) }) };
  }

  /** Where tests reach the servers of a datacenter. */
  clientAddress(datacenter: number): string {
    return `${this.control}.${1 + datacenter}`;
  }

  /** Words before a command that runs in a datacenter. */
  within(datacenter: number): readonly string[] {
    return ['ip', 'netns', 'exec', this.namespace(datacenter)];
  }

  /** Drops everything between a datacenter and the others. */
  cut(datacenter: number): void {
    this.inMiddle('ip', 'link', 'set', this.wayTo(datacenter), 'nomaster');
  }

  heal(datacenter: number): void {
    this.inMiddle('ip', 'link', 'set', this.wayTo(datacenter), 'master', 'wan0');
  }

  async close(): Promise<void> {
    for (const [i, filter] of this.filters.entries()) {
      process.kill(-filter.pid!, 'SIGKILL');
      process.kill(Number(readFileSync(join(this.folder, `${i}.pid`), 'utf8')), 'SIGKILL');
    }
    for (let i = 0; i < this.datacenters; i++) {
      // The kernel removes a namespace and its devices later, and the next cluster needs the same names.
      run('ip', 'link', 'del', `${this.tag}c${i}`);
      run('ip', 'netns', 'del', this.namespace(i));
    }
    run('ip', 'netns', 'del', this.middle);
    run('ip', 'link', 'del', this.bridge);
    rmSync(this.folder, { recursive: true, force: true });
  }

  private add(i: number): void {
    const namespace = this.namespace(i);
    run('ip', 'netns', 'add', namespace);
    this.inMiddle('ip', 'link', 'add', `w${i}`, 'type', 'veth', 'peer', 'name', 'eth0', 'netns', namespace);
    run('ip', 'link', 'add', `${this.tag}c${i}`, 'type', 'veth', 'peer', 'name', 'eth1', 'netns', namespace);
    run('ip', 'link', 'set', `${this.tag}c${i}`, 'master', this.bridge, 'up');
    // More addresses than servers are needed: they may differ between tests.
    for (let server = 0; server < 5; server++)
      inside(namespace, 'addr', 'add', `${this.wan}.${i}.${1 + server}/16`, 'dev', 'eth0');
    inside(namespace, 'addr', 'add', `${this.clientAddress(i)}/24`, 'dev', 'eth1');
    for (const device of ['lo', 'eth0', 'eth1']) inside(namespace, 'link', 'set', device, 'up');
    this.inMiddle('ip', 'link', 'set', `w${i}`, 'up');
    if (this.delay === 'netem') this.lengthen(i);
    else this.filter(i);
    this.heal(i);
  }

  /** A quarter at each of the two devices that a packet passes, and the same for its answer. */
  private quarterMs(i: number): number {
    return this.roundTripMs / 4 + (this.extraMs[i] ?? 0) / 2;
  }

  private lengthen(i: number): void {
    const netem = ['root', 'netem', 'delay', `${this.quarterMs(i)}ms`];
    this.inMiddle('tc', 'qdisc', 'add', 'dev', `w${i}`, ...netem);
    run(...this.within(i), 'tc', 'qdisc', 'add', 'dev', 'eth0', ...netem);
  }

  /** Both directions go through a program that waits: device, bridge, tap, wirefilter, tap, and the bridge of all datacenters. */
  private filter(i: number): void {
    const socket = join(this.folder, `${i}`);
    for (const tap of [`a${i}`, `b${i}`]) this.inMiddle('ip', 'tuntap', 'add', tap, 'mode', 'tap');
    this.inMiddle('ip', 'link', 'add', `s${i}`, 'type', 'bridge');
    for (const device of [`w${i}`, `a${i}`]) this.inMiddle('ip', 'link', 'set', device, 'master', `s${i}`, 'up');
    for (const device of [`s${i}`, `b${i}`]) this.inMiddle('ip', 'link', 'set', device, 'up');
    this.inMiddle('vde_switch', '--daemon', '--hub', '--tap', `a${i}`, '--sock', socket, '--pidfile', `${socket}.pid`);
    // It ends with its standard input.
    const command = `sleep infinity | wirefilter -v ${socket}:tap://b${i} -d ${this.quarterMs(i)}`;
    const words = ['netns', 'exec', this.middle, 'sh', '-c', command];
    this.filters.push(spawn('ip', words, { stdio: 'ignore', detached: true }));
  }

  private wayTo(i: number): string {
    return this.delay === 'netem' ? `w${i}` : `b${i}`;
  }

  private inMiddle(...words: string[]): void {
    run('ip', 'netns', 'exec', this.middle, ...words);
  }

  /** The namespace between the datacenters; made at the first use. */
  private get middle(): string {
    return `${this.tag}w`;
  }

  private get bridge(): string {
    return `${this.tag}b`;
  }

  private namespace(i: number): string {
    return `${this.tag}d${i}`;
  }
}

/** Makes the namespace, too. */
function hasNetem(namespace: string): boolean {
  run('ip', 'netns', 'add', namespace);
  const words = ['netns', 'exec', namespace, 'tc', 'qdisc', 'add', 'dev', 'lo', 'root', 'netem', 'delay', '1ms'];
  return spawnSync('ip', words, { stdio: 'ignore' }).status === 0;
}

const inside = (namespace: string, ...words: string[]): void => run('ip', '-n', namespace, ...words);

function run(...[command, ...words]: string[]): void {
  execFileSync(command!, words, { stdio: ['ignore', 'ignore', 'pipe'] });
}
