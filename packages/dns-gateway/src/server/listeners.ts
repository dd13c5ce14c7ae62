import { listenDualStack, type Clock, type Logger, type Startable } from '@tribune/platform';
import type { DnsGatewayOptions } from '../options';
import { isWildcard } from './local-addresses';
import type { Answering } from './answering';
import { TcpListener } from './tcp-listener';
import { TurnQueue } from './turn-queue';
import { UdpListener } from './udp-listener';
import { WildcardListener } from './wildcard-listener';

/** Tries to find a port that is free on TCP and on UDP. */
const PORT_ATTEMPTS_MAX = 10;

/** Every address on UDP and TCP, all on one port. */
export class Listeners implements Startable {
  private udp: (UdpListener | WildcardListener)[] = [];
  private tcp: TcpListener[] = [];
  /** One for all: the event loop is shared, too. */
  private readonly turns: TurnQueue;

  constructor(
    private readonly options: DnsGatewayOptions,
    private readonly handler: Answering,
    private readonly clock: Clock,
    private readonly logger: Logger,
  ) {
    this.turns = new TurnQueue(clock);
  }

  get port(): number {
    return this.udp[0]?.port ?? 0;
  }

  get tcpConnections(): number {
    return this.tcp.reduce((sum, listener) => sum + listener.connectionCount, 0);
  }

  async start(): Promise<void> {
    if (this.udp.length > 0) return;
    let { port } = this.options;
    try {
      for (const host of this.options.addresses) {
        port = await listenDualStack(host, (bound) => this.listen(bound, port));
      }
    } catch (thrown) {
      await this.stop();
      throw thrown;
    }
  }

  /** Answers everything received so far. Call it before `stop`, which drops what is unanswered. */
  async answerLast(): Promise<void> {
    await Promise.all(this.tcp.map((listener) => listener.answerLast()));
    await Promise.all(this.udp.map((listener) => listener.answerLast()));
  }

  async stop(): Promise<void> {
    await Promise.all([...this.udp, ...this.tcp].map((listener) => listener.stop()));
    this.udp = [];
    this.tcp = [];
  }

  private async listen(host: string, port: number): Promise<number> {
    const { handler, clock } = this;
    for (let attempt = 1; ; attempt++) {
      const tcp = new TcpListener(host, port, this.options.bounds, { handler, clock, turns: this.turns });
      await tcp.start();
      const udp = this.udpAt(host, tcp.port);
      try {
        await udp.start();
      } catch (thrown) {
        await tcp.stop();
        // The system's choice for TCP may be taken on UDP; only a port that was asked for is a reason to fail.
        if (port !== 0 || attempt === PORT_ATTEMPTS_MAX) throw thrown;
        continue;
      }
      this.tcp.push(tcp);
      this.udp.push(udp);
      return tcp.port;
    }
  }

  private udpAt(host: string, port: number): UdpListener | WildcardListener {
    const { handler, clock, logger } = this;
    const { sharesPort, bounds } = this.options;
    if (!isWildcard(host)) return new UdpListener(host, port, handler, sharesPort);
    return new WildcardListener(host, port, bounds.udpSocketsMax, { handler, clock, logger, sharesPort });
  }
}
