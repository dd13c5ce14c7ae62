import { AgentProcess, eventually } from '@tribune/testkit';
import { WanLinks } from './links/wan-links';

export interface FederationOptions {
  /** Servers of each datacenter. */
  readonly servers: readonly number[];
  /** Between two datacenters. Milliseconds. */
  readonly roundTripMs?: number;
  /** By datacenter: how much longer the way to it and back takes. */
  readonly extraMs?: readonly number[];
  /** For all servers, or by datacenter. */
  readonly configuration?: (datacenter: string) => Record<string, unknown>;
}

/** The servers of one datacenter. */
export interface Datacenter {
  readonly name: string;
  readonly servers: readonly AgentProcess[];
}

/** Several datacenters (`dc1`, `dc2`, …) far away from one another, with real processes. */
export class Federation {
  private constructor(
    readonly links: WanLinks,
    readonly datacenters: readonly Datacenter[],
  ) {}

  /** Only the first server of each datacenter is told about another datacenter. */
  static async start({ servers, roundTripMs = 50, extraMs, configuration }: FederationOptions): Promise<Federation> {
    const links = new WanLinks(servers.length, roundTripMs, extraMs);
    const datacenters: Datacenter[] = [];
    for (const [i, count] of servers.entries()) {
      const name = `dc${i + 1}`;
      const first = datacenters[0]?.servers[0];
      const wan = first ? [`${links.place(0, 0).advertise}:${first.ports.serf_wan}`] : [];
      datacenters.push({ name, servers: await create(links, i, count, { ...configuration?.(name), ...joining(wan) }) });
    }
    const federation = new Federation(links, datacenters);
    for (const server of federation.all) server.start();
    try {
      await federation.ready();
    } catch (error) {
      await federation.dispose();
      throw error;
    }
    return federation;
  }

  get all(): readonly AgentProcess[] {
    return this.datacenters.flatMap(({ servers }) => servers);
  }

  /** The first server of a datacenter. */
  first(name: string): AgentProcess {
    return this.datacenters.find((datacenter) => datacenter.name === name)!.servers[0]!;
  }

  /** Every server serves, and knows all the others. */
  async ready(): Promise<void> {
    await Promise.all(this.all.map((server) => server.ready()));
    for (const server of this.all)
      await eventually(`${server.name} knows all servers`, async () => {
        const members = await server.http.json<readonly { readonly Status: number }[]>('/v1/agent/members?wan=1');
        return members.filter(({ Status }) => Status === 1).length === this.all.length;
      });
  }

  async dispose(): Promise<void> {
    await Promise.all(this.all.map((server) => server.dispose()));
    await this.links.close();
  }
}

const joining = (wan: readonly string[]): object =>
  wan.length > 0 ? { retry_join_wan: wan, retry_interval_wan: '1s' } : {};

async function create(
  links: WanLinks,
  datacenter: number,
  count: number,
  { retry_join_wan, ...configuration }: Record<string, unknown>,
): Promise<readonly AgentProcess[]> {
  const ports = await Promise.all(Array.from({ length: count }, () => AgentProcess.choosePorts()));
  const places = ports.map((_, server) => links.place(datacenter, server));
  const lan = ports.map(({ serf_lan }, server) => `${places[server]!.advertise}:${serf_lan}`);
  return Promise.all(
    ports.map((own, server) => {
      const { bind, prefix } = places[server]!;
      const agent = {
        ...{ server: true, bootstrap_expect: count, datacenter: `dc${datacenter + 1}`, bind_addr: bind },
        ...{ client_addr: links.clientAddress(datacenter), retry_join: lan, retry_interval: '1s' },
        ...{ ports: { ...own, grpc: -1 }, log_level: 'info' },
        ...(server === 0 && { retry_join_wan }),
        ...configuration,
      };
      return AgentProcess.create(`s${datacenter + 1}${server + 1}`, agent, own, prefix);
    }),
  );
}
