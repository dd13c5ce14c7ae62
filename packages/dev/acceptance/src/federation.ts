import { type AgentProcess, eventually, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { WanLinks } from './links/wan-links';

export interface FederationOptions {
  /** The number of servers in each datacenter. */
  readonly servers: readonly number[];
  /** By datacenter: how much longer the way to it and back takes. */
  readonly extraMs?: readonly number[];
  /** Further configuration of all servers. */
  readonly settings?: object;
}

const ROUND_TRIP_MS = 50;

/** Several clusters (`dc1`, `dc2`, …) on a slow network. */
export class Federation {
  readonly datacenters: ProcessCluster[] = [];

  private constructor(readonly links: WanLinks) {}

  static async start({ servers, extraMs, settings }: FederationOptions): Promise<Federation> {
    const federation = new Federation(new WanLinks(servers.length, ROUND_TRIP_MS, extraMs));
    try {
      for (const count of servers) await federation.add(count, settings);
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
    return this.datacenters.find(({ datacenter }) => datacenter === name)!.servers[0]!;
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
    await Promise.all(this.datacenters.map((cluster) => cluster.dispose()));
    await this.links.close();
  }

  /** Each datacenter joins the first one, but is its own primary, so that only the tests' requests cross the network. */
  private async add(servers: number, given?: object): Promise<void> {
    const { datacenters, links } = this;
    const datacenter = `dc${datacenters.length + 1}`;
    const place = { datacenter, primary: datacenters[0], network: links.networkOf(datacenters.length) };
    const settings = { primary_datacenter: undefined, ...given };
    datacenters.push(
      await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, ...place, servers, clientAgents: 0, settings }),
    );
  }
}
