import type { RemoteInfo } from 'node:dgram';
import {
  CAN_SHARE_PORTS,
  inheritedSockets,
  messageOf,
  type Clock,
  type Logger,
  type Startable,
  type Timer,
} from '@tribune/platform';
import { localAddresses, LOOPBACK_ALIASES } from './local-addresses';
import type { Answering } from './answering';
import { UdpListener } from './udp-listener';

export interface WildcardCollaborators {
  readonly handler: Answering;
  readonly clock: Clock;
  readonly logger: Logger;
  /** The addresses that a wildcard stands for, by key. @default those of the machine */
  readonly addressesOf?: typeof localAddresses;
  /** Other processes of this agent listen there, too. @default none */
  readonly sharesPort?: boolean;
}

/** A query that no socket of its own has got is a reason to look for new addresses. */
const LOOK_AFTER_QUERY_MS = 1000;
/** Without the common socket, nothing else tells of a new address. */
const LOOK_MS = 3000;
/** With it, only the sockets of lost addresses wait for the next look. */
const LOOK_SELDOM_MS = 30_000;

/**
 * UDP at all addresses of the machine. Clients drop an answer that does not come from the address they asked, but the system chooses it by route,
 * and Node can neither read nor set it. So each address has a socket of its own, which the system prefers to the common one. The common one stays
 * for addresses that are new or too many, where both may share the port (Linux).
 */
export class WildcardListener implements Startable {
  private common: UdpListener | undefined;
  private readonly own = new Map<string, UdpListener>();
  private boundPort = 0;
  private isRunning = false;
  private looking: Promise<void> = Promise.resolve();
  private next: { readonly timer: Timer; readonly dueMs: number } | undefined;
  private isWarned = false;
  private isAliasAsked = false;

  constructor(
    private readonly host: string,
    private readonly requestedPort: number,
    private readonly socketsMax: number,
    private readonly collaborators: WildcardCollaborators,
  ) {}

  get port(): number {
    return this.boundPort;
  }

  async start(): Promise<void> {
    if (this.isRunning) return;
    const { handler, sharesPort } = this.collaborators;
    const inherited = inheritedSockets.find({ protocol: 'udp', host: this.host, port: this.requestedPort });
    if (sharesPort && !CAN_SHARE_PORTS && !inherited) return this.startWithoutCommon();
    const answering: Answering = {
      handle: (packet, transport, address) => {
        this.lookWithin(LOOK_AFTER_QUERY_MS);
        return handler.handle(packet, transport, address);
      },
    };
    const common = new UdpListener(this.host, this.requestedPort, answering, true, (...query) => this.divert(...query));
    await common.start();
    this.common = common;
    this.boundPort = common.port;
    this.isRunning = true;
    await this.look();
  }

  /** The common sockets of other processes would take the port from those of this one. */
  private async startWithoutCommon(): Promise<void> {
    this.boundPort = this.requestedPort;
    this.isRunning = true;
    await this.look();
  }

  async answerLast(): Promise<void> {
    await Promise.all(this.listeners().map((listener) => listener.answerLast()));
  }

  async stop(): Promise<void> {
    this.isRunning = false;
    this.next?.timer.cancel();
    this.next = undefined;
    await this.looking;
    await Promise.all(this.listeners().map((listener) => listener.stop()));
    this.common = undefined;
    this.own.clear();
  }

  /** A local query at the common socket was sent to an alias of the loopback address. */
  private divert(packet: Buffer, from: RemoteInfo): boolean {
    const address = from.address.replace(/^::ffff:/, '');
    if (this.isAliasAsked || address !== '127.0.0.1' || !this.own.has(address)) return false;
    this.isAliasAsked = true;
    void this.answerFromAliases(packet, { ...from, address });
    return true;
  }

  /** Which alias was asked is unknown this one time, so each of them answers. The client takes the answer of the one that it asked. */
  private async answerFromAliases(packet: Buffer, client: RemoteInfo): Promise<void> {
    const [response] = await Promise.all([
      this.collaborators.handler.handle(packet, 'udp', client.address),
      this.look(),
    ]);
    if (response)
      for (const alias of [...LOOPBACK_ALIASES, client.address]) this.own.get(alias)?.reply(response, client);
  }

  private listeners(): readonly UdpListener[] {
    return [...(this.common ? [this.common] : []), ...this.own.values()];
  }

  private lookWithin(ms: number): void {
    const { clock } = this.collaborators;
    const dueMs = clock.monotonicMs() + ms;
    if (!this.isRunning || (this.next && this.next.dueMs <= dueMs)) return;
    this.next?.timer.cancel();
    this.next = { timer: clock.setTimer(ms, () => void this.look()), dueMs };
  }

  private look(): Promise<void> {
    this.next?.timer.cancel();
    this.next = undefined;
    this.looking = this.looking
      .then(() => this.follow())
      .catch((error: unknown) => this.collaborators.logger.debug('addresses unknown', { error: messageOf(error) }))
      .then(() => this.lookWithin(this.common ? LOOK_SELDOM_MS : LOOK_MS));
    return this.looking;
  }

  /** Opens sockets for new addresses, and closes those of lost ones. */
  private async follow(): Promise<void> {
    const { addressesOf = localAddresses } = this.collaborators;
    const all = addressesOf(this.host);
    if (all.size > this.socketsMax) this.warn(all.size);
    const wanted = new Map([...all].slice(0, this.socketsMax));
    // The aliases get sockets once one of them is asked, or at once if no common socket would notice that.
    if (this.isAliasAsked || !this.common || !CAN_SHARE_PORTS)
      for (const alias of LOOPBACK_ALIASES) wanted.set(alias, alias);
    for (const [key, listener] of this.own) {
      if (wanted.has(key)) continue;
      this.own.delete(key);
      await listener.stop();
    }
    for (const [key, address] of wanted) if (this.isRunning && !this.own.has(key)) await this.open(key, address);
  }

  private async open(key: string, address: string): Promise<void> {
    const listener = new UdpListener(address, this.boundPort, this.collaborators.handler, true);
    try {
      await listener.start();
      this.own.set(key, listener);
    } catch (thrown) {
      // Other errors are those of an address that is lost again, or that the system still checks: the next look tries it.
      if (!this.common || (thrown as NodeJS.ErrnoException).code !== 'EADDRINUSE') return;
      // Closing it would not free the port.
      if (this.common.isInherited) return;
      await this.common.stop();
      this.common = undefined;
      await this.open(key, address);
    }
  }

  private warn(addresses: number): void {
    if (this.isWarned) return;
    this.isWarned = true;
    const { logger } = this.collaborators;
    logger.warn('too many addresses for DNS over UDP: name those to answer at', { addresses, used: this.socketsMax });
  }
}
