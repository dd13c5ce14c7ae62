import type { BindOptions } from 'node:dgram';
import { EventEmitter } from 'node:events';
import type { AddressInfo } from 'node:net';
import { systemError } from './errors';
import { isEchoRequest } from './libc';
import type { Machine } from './machine';
import type { SimProcess } from './process';

/** A socket of `node:dgram` on the simulated network. Packets can be lost and can overtake each other. */
export class UdpSocket extends EventEmitter {
  private port = 0;
  private peer: { readonly port: number; readonly host: string } | undefined;
  /** Only an ICMP socket is bound to a descriptor. */
  private icmp: number | undefined;
  private unbind: (() => void) | undefined;

  constructor(
    private readonly owner: SimProcess,
    private readonly sharesPort = false,
  ) {
    super();
  }

  bind({ port, address, fd }: BindOptions = {}, bound?: () => void): this {
    this.icmp = fd;
    if (bound) this.once('listening', bound);
    try {
      this.take(port, address);
      process.nextTick(() => this.emit('listening'));
    } catch (error) {
      process.nextTick(() => this.emit('error', error));
    }
    return this;
  }

  address(): AddressInfo {
    return { address: this.owner.machine.address, port: this.port, family: 'IPv4' };
  }

  /** Only a connected socket learns that the port of its peer is closed. */
  connect(port: number, host: string, connected: () => void): void {
    this.peer = { port, host };
    process.nextTick(connected);
  }

  send(packet: Uint8Array, port = this.peer!.port, host = this.peer!.host, sent?: (error: null) => void): void {
    const { machine, timeline, isAlive } = this.owner;
    const { network } = machine;
    if (!isAlive) return;
    if (this.port === 0) this.take();
    if (sent) process.nextTick(sent, null);
    timeline.record(`udp ${machine.name} ${host}:${port} ${packet.length}`);
    const target = network.machineAt(host, machine);
    if (!target || !network.carries(machine, target, packet.length)) return;
    if (this.icmp !== undefined) return isEchoRequest(this.icmp, packet) ? this.echo(target, packet) : undefined;
    const [copy, from] = [Buffer.from(packet), { ...this.address(), size: packet.length }];
    timeline.after(network.latencyMs() + network.wan.delayMs(machine, target), () => {
      const receiver = network.udp.at({ address: target.address, port, host }) as UdpSocket | undefined;
      receiver?.owner.enter(() => receiver.unbind && receiver.emit('message', copy, from));
      if (!receiver && this.peer)
        this.owner.enter(() => this.unbind && this.emit('error', systemError('ECONNREFUSED', 'recvmsg', host)));
    });
  }

  close(closed?: () => void): void {
    this.unbind?.();
    this.unbind = undefined;
    if (closed) this.once('close', closed);
    process.nextTick(() => this.emit('close'));
  }

  setRecvBufferSize(): void {}

  getSendQueueCount(): number {
    return 0;
  }

  unref(): this {
    return this;
  }

  private echo(target: Machine, packet: Uint8Array): void {
    const { network } = target;
    if (network.carries(target, this.owner.machine))
      this.owner.after(2 * network.latencyMs(), () => this.unbind && this.emit('message', packet));
  }

  private take(wanted = 0, host?: string): void {
    const { network, address } = this.owner.machine;
    this.port = wanted || network.freePort();
    const free = network.udp.bind({ address, host, port: this.port }, this, this.sharesPort);
    const forget = this.owner.atExit(free);
    this.unbind = () => {
      forget();
      free();
    };
  }
}
