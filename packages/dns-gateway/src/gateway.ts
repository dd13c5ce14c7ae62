import {
  sleep,
  type Clock,
  type Logger,
  type Metrics,
  type Random,
  type Readiness,
  type Startable,
} from '@tribune/platform';
import { checkTenantName, type CallSender, type CatalogApi, type DnsApi, type DnsTransport } from '@tribune/protocol';
import { isSameTenant, tenant, type Tenant } from '@tribune/tenancy';
import { Answers, type FollowedTenancy } from './answers';
import { dnsMetrics, type DnsMetrics } from './metrics';
import { OptionsInvalid, validateDnsOptions, validateDnsSettings } from './options-validation';
import type { DnsGatewayOptions, DnsSettings } from './options';
import type { Answering } from './server/answering';
import { Listeners } from './server/listeners';
import type { QueryLimit } from './server/query-limit';
import { readTurn } from './server/turn-queue';
import { TokenAnswers } from './token-answers';

export interface DnsGatewayCollaborators {
  /** The only source of data. */
  readonly catalog: CatalogApi;
  /** The same for queries that come with an access token. @default `catalog` */
  readonly catalogFor?: (token: string) => CatalogApi;
  /** @default tenants are off */
  readonly tenancy?: FollowedTenancy;
  /** @default none */
  readonly queryLimit?: QueryLimit;
  /** Counts queries for the report of the costliest clients. @default nothing does */
  readonly countQueries?: (sender: CallSender, token: string, count: number) => void;
  readonly random: Random;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export interface DnsGateway extends Startable, DnsApi {
  /** For UDP and TCP; 0 before `start`, and without addresses. */
  readonly port: number;
  /** Whether it can answer queries from memory while the catalog is unreachable. */
  readonly hasAnswers: boolean;
  /** Ready when the first snapshot of names and nodes has arrived. */
  readiness(): Readiness;
  /** Applies new settings without losing queries. Throws {@link OptionsInvalid} and changes nothing if they are invalid. */
  reload(settings: DnsSettings): void;
}

/** At shutdown, queries that wait for the catalog or a recursor are cancelled after this time. */
const LAST_ANSWERS_MS = 1_000;

/** One packet in this many is counted for all of them. It is prime, so that clients who take turns are all seen. */
const PACKETS_PER_COUNT = 13;

/** DNS over UDP and TCP, answered from memory. */
export function createDnsGateway(options: DnsGatewayOptions, collaborators: DnsGatewayCollaborators): DnsGateway {
  const problems = validateDnsOptions(options);
  if (problems.length > 0) throw new OptionsInvalid(problems);
  return new Gateway(options, { ...collaborators, logger: collaborators.logger.child('dns') });
}

class Gateway implements DnsGateway {
  private settings: DnsSettings;
  private readonly answers: Answers;
  private readonly others: TokenAnswers;
  private readonly listeners: Listeners;

  constructor(
    private readonly options: DnsGatewayOptions,
    private readonly collaborators: DnsGatewayCollaborators,
  ) {
    this.settings = options.settings;
    const metrics = this.metrics();
    this.answers = new Answers(options, this.settings, { ...collaborators, metrics });
    // One token asks for few names.
    const narrow = { ...options, catalogScope: 'on-demand' } as const;
    const { catalogFor = () => collaborators.catalog } = collaborators;
    this.others = new TokenAnswers(
      (token, own) =>
        new Answers(
          narrow,
          this.settings,
          { ...collaborators, metrics, catalog: token === '' ? collaborators.catalog : catalogFor(token) },
          own,
        ),
    );
    this.listeners = new Listeners(options, this.answering(), collaborators.clock, collaborators.logger);
  }

  get port(): number {
    return this.listeners.port;
  }

  get hasAnswers(): boolean {
    return this.answers.hasData || this.others.hasData;
  }

  async start(): Promise<void> {
    await this.answers.start();
    await this.listeners.start();
    const { addresses, domain } = this.options;
    if (addresses.length === 0) return;
    this.collaborators.logger.info('Started DNS server', { addresses: addresses.join(','), port: this.port, domain });
  }

  async stop(): Promise<void> {
    const ended = new AbortController();
    await Promise.race([this.listeners.answerLast(), sleep(this.collaborators.clock, LAST_ANSWERS_MS, ended.signal)]);
    ended.abort();
    this.answers.abort();
    await readTurn();
    await this.listeners.stop();
    await Promise.all([this.answers.stop(), this.others.stop()]);
  }

  readiness(): Readiness {
    return this.answers.isReady ? { ready: true } : { ready: false, reason: 'the catalog has not been read yet' };
  }

  async answer(
    message: Uint8Array,
    transport: DnsTransport,
    token: string,
    sender?: CallSender,
  ): Promise<Uint8Array | undefined> {
    const { queryLimit, countQueries } = this.collaborators;
    const packet = Buffer.from(message);
    if (sender) countQueries?.(sender, token, 1);
    if (sender && queryLimit?.isOn() && queryLimit.refuses(sender, token))
      return this.answers.handler.refuseAboveLimit(packet);
    const own = this.tenantOf(sender);
    const isPlain = token === '' && isSameTenant(own, this.tenantOf(undefined));
    const { handler } = isPlain ? this.answers : await this.others.for(token, own);
    return handler.handle(packet, transport, sender?.address);
  }

  /** The metadata of a call gives the tenant of names that say none. While tenants are off it is ignored, as in Consul. */
  private tenantOf(sender: CallSender | undefined): Tenant {
    const named = this.collaborators.tenancy?.hasTenants ? sender?.tenant : undefined;
    for (const [part, name] of Object.entries(named ?? {})) if (name) checkTenantName(part, name);
    return tenant(named?.partition || this.options.partition, named?.namespace);
  }

  reload(next: DnsSettings): void {
    const wrong = validateDnsSettings(next);
    if (wrong.length > 0) throw new OptionsInvalid(wrong);
    this.settings = next;
    this.answers.reload(next);
    this.others.reload(next);
  }

  /** For packets. They have no token. */
  private answering(): Answering {
    const { handler } = this.answers;
    const { queryLimit, countQueries } = this.collaborators;
    const senderAt = (address: string): CallSender => ({ address: address.replace(/^::ffff:/, '') });
    let packets = 0;
    return {
      handle(packet, transport, address) {
        packets = (packets + 1) % PACKETS_PER_COUNT;
        if (packets === 0) countQueries?.(senderAt(address), '', PACKETS_PER_COUNT);
        return queryLimit?.isOn() && queryLimit.refuses(senderAt(address), '')
          ? handler.refuseAboveLimit(packet)
          : handler.handle(packet, transport, address);
      },
    };
  }

  private metrics(): DnsMetrics {
    return dnsMetrics(this.collaborators.metrics, {
      cachedAnswers: () => this.answers.cachedAnswers,
      watches: () => this.answers.watchCount,
      tcpConnections: () => this.listeners.tcpConnections,
    });
  }
}
