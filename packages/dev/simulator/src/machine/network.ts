import { isIPv4, isIPv6 } from 'node:net';
import { systemError } from './errors';
import type { Machine } from './machine';
import type { SimProcess } from './process';
import type { Timeline } from './timeline';
import { Wan } from './wan';

/** A port of a machine. The address of a Unix socket is the machine's, and its port is the path. */
export interface Endpoint {
  readonly address: string;
  readonly port: number | string;
  /** The address as a listener or its client has named it. Only its family counts. */
  readonly host?: string | null | undefined;
}

export interface SocketBuffers {
  /** The size of the send buffer, and of the receive buffer. */
  readonly bytes: number;
  /** The process takes this long to read what has arrived. */
  readonly readDelayMs: number;
}

/** One direction between two machines. */
interface Link {
  readonly from: Machine;
  readonly to: Machine;
}

/** What a firewall does with the first packet of a connection. */
export type Verdict = 'reject' | 'drop';

const BUFFERS = {
  usual: { bytes: 256 << 10, readDelayMs: 0 },
  small: { bytes: 8 << 10, readDelayMs: 0 },
  slow: { bytes: 512, readDelayMs: 5 },
} satisfies Record<string, SocketBuffers>;

const FIRST_EPHEMERAL_PORT = 32_768;

/** What is bound to the ports of one protocol. */
export class Ports<T> {
  private readonly bound = new Map<string, { readonly listener: T; readonly isOnlyIpv4: boolean }>();

  at({ address, port, host }: Endpoint): T | undefined {
    const found = this.bound.get(`${address}:${port}`);
    return found?.isOnlyIpv4 && isIPv6(host ?? '') ? undefined : found?.listener;
  }

  /** Returns what frees the port. Of the listeners that share one, the first gets everything. */
  bind({ address, port, host }: Endpoint, listener: T, isShared = false): () => void {
    const key = `${address}:${port}`;
    if (!this.bound.has(key)) this.bound.set(key, { listener, isOnlyIpv4: isIPv4(host ?? '') });
    else if (!isShared) throw systemError('EADDRINUSE', 'listen', key);
    return () => void (this.bound.get(key)?.listener === listener && this.bound.delete(key));
  }
}

/** The links between machines. Each direction of a link can be cut separately. */
export class Network {
  /** The share of packets that are lost between different machines. */
  loss = 0;
  /** Its packets are never among them. */
  lossless: Machine | undefined;
  /** A quarter of the connections from this machine are read slowly. All sockets then have small buffers. */
  slowReader: Machine | undefined;
  readonly wan = new Wan();
  readonly tcp = new Ports<object>();
  readonly udp = new Ports<object>();
  private readonly machines = new Map<string, Machine>();
  private readonly cuts = new Set<Link & { readonly bytesMin: number }>();
  private readonly firewalls = new Set<Link & { readonly verdict: Verdict }>();
  private addresses = 0;
  private nextPort = FIRST_EPHEMERAL_PORT;

  constructor(private readonly timeline: Timeline) {}

  /** A machine can be reached at further addresses, but sends only from its own. */
  attach(machine: Machine, address = machine.address): void {
    this.machines.set(address, machine);
  }

  /** The machine that `from` reaches at an address, if there is one. */
  machineAt(address: string, from: Machine): Machine | undefined {
    return /^(127\.|localhost$|0\.0\.0\.0$|::1?$)/.test(address) ? from : this.machines.get(address);
  }

  /** Returns the buffers of a new connection from this process. */
  buffersAt({ machine }: SimProcess): SocketBuffers {
    if (!this.slowReader) return BUFFERS.usual;
    return machine === this.slowReader && this.timeline.random.next() < 0.25 ? BUFFERS.slow : BUFFERS.small;
  }

  /** Ports are never used twice, so a late packet cannot reach a new socket. */
  freePort(): number {
    return this.nextPort++;
  }

  /** Returns an address for a container. */
  freeAddress(): string {
    return `10.100.${++this.addresses >> 7}.${1 + (this.addresses & 127)}`;
  }

  /** Drops the packets in one direction: all, or only large ones, as a wrong MTU does. Returns what repairs the link. */
  cut(from: Machine, to: Machine, bytesMin = 0): () => void {
    const cut = { from, to, bytesMin };
    this.cuts.add(cut);
    return () => void this.cuts.delete(cut);
  }

  /** Makes new TCP connections fail while open ones continue, as a stateful firewall does. Returns what lets them pass again. */
  block(from: Machine, to: Machine, verdict: Verdict): () => void {
    const firewall = { from, to, verdict };
    this.firewalls.add(firewall);
    return () => void this.firewalls.delete(firewall);
  }

  /** Returns undefined if a new connection may pass. */
  verdictOn(from: Machine, to: Machine): Verdict | undefined {
    for (const firewall of this.firewalls) if (covers(firewall, from, to)) return firewall.verdict;
    return undefined;
  }

  /** Whether a packet that is sent now arrives. */
  carries(from: Machine, to: Machine, bytes = 0): boolean {
    if (!from.isOn || !to.isOn || !from.host.isOn || !to.host.isOn) return false;
    if (from === to) return true;
    if (!this.wan.carries(from, to)) return false;
    if (this.isCut(from, to, bytes)) return false;
    if (from.host === to.host || from === this.lossless || to === this.lossless) return true;
    return this.loss === 0 || this.timeline.random.next() >= this.loss;
  }

  isCut(from: Machine, to: Machine, bytes = 0): boolean {
    for (const cut of this.cuts) if (covers(cut, from, to) && bytes >= cut.bytesMin) return true;
    return false;
  }

  /** Most packets take a fraction of a millisecond, and a few much longer. */
  latencyMs(): number {
    return this.timeline.random.next() < 0.02 ? this.timeline.between(1, 20) : this.timeline.between(0.1, 0.6);
  }
}

/** A link between two computers is also that between their containers. */
function covers(link: Link, from: Machine, to: Machine): boolean {
  const isAt = (end: Machine, one: Machine): boolean => end === one || (from.host !== to.host && end === one.host);
  return isAt(link.from, from) && isAt(link.to, to);
}
