import type { HttpClient } from '@tribune/agent-client/http-client';
import { tenancyOf, tenantParameters } from '@tribune/agent-client/tenancy';
import type { AnswerOf, HttpApi } from '@tribune/http-api';
import { systemRandom, type Random } from '@tribune/platform';
import type { HostPort } from '../network/address';
import type { Upstream } from './configuration';
import type { Identified } from './spiffe';

/** An instance that a connection can go to. */
export interface Instance extends Identified {
  readonly address: HostPort;
}

type Entry = AnswerOf<HttpApi['GET /v1/health/connect/{service}']>[number];

/** Who connects. */
export interface Caller {
  readonly uri: string;
  /** Hexadecimal. */
  readonly serialNumber: string;
}

export type Verdict = { readonly isAllowed: true } | { readonly isAllowed: false; readonly reason: string };

/** What a proxy asks the agent for each connection. */
export class AgentApi {
  constructor(
    private readonly client: Pick<HttpClient, 'ask'>,
    private readonly random: Random = systemRandom,
  ) {}

  /** Whether the intentions let `caller` connect to the service. */
  async authorize(service: string, { uri, serialNumber }: Caller, signal: AbortSignal): Promise<Verdict> {
    const body = { Target: service, ClientCertURI: uri, ClientCertSerial: serialNumber.match(/../g)!.join(':') };
    const sent = { body: JSON.stringify(body), signal };
    const { Authorized, Reason } = await this.client.ask('POST /v1/agent/connect/authorize', {}, sent);
    return Authorized ? { isAllowed: true } : { isAllowed: false, reason: Reason };
  }

  /** Any healthy instance. */
  async instanceOf({ name, isQuery, datacenter, tenancy = {} }: Upstream, signal: AbortSignal): Promise<Instance> {
    const query = { dc: datacenter || undefined, stale: true } as const;
    const entries = isQuery
      ? (await this.client.ask('GET /v1/query/{name}/execute', { name, ...query, connect: 'true' }, { signal })).Nodes
      : await this.client.ask(
          'GET /v1/health/connect/{service}',
          { service: name, ...query, ...tenantParameters(tenancy), passing: '1' },
          { signal },
        );
    // A terminating gateway needs the name of the service in the handshake, which only Envoy sends.
    const usable = (entries ?? []).filter(({ Service }) => Service.Kind !== 'terminating-gateway');
    if (usable.length === 0) throw new Error('no healthy instances found');
    return instance(usable[this.random.integer(usable.length)]!);
  }
}

function instance({ Node, Service }: Entry): Instance {
  const service = Service.Connect?.Native ? Service.Service : Service.Proxy?.DestinationServiceName;
  if (!service) throw new Error('not a valid connect service');
  return {
    address: { host: Service.Address || Node.Address, port: Service.Port ?? 0 },
    service,
    datacenter: Node.Datacenter,
    ...tenancyOf(Service),
  };
}
