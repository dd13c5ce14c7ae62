import { eventually } from '@tribune/testkit';
import { prints } from '../shell';
import { Application, APPLICATION_RULES } from './application';
import type { Host } from './host';
import { HostLab } from './host-lab';

/** These are the machines of the guides. */
const ADDRESSES = { 'server-1': '10.0.0.11', 'server-2': '10.0.0.12', 'server-3': '10.0.0.13', 'web-1': '10.0.0.21' };

/** A host cluster is a lab with the hosts of three servers and a client agent. The operator's token is on the first server. */
export class HostCluster {
  readonly servers: readonly Host[];
  readonly first: Host;
  /** This host has the client agent, and a web server at port 8080. */
  readonly web: Host;

  private constructor(
    readonly lab: HostLab,
    readonly hosts: Host[],
  ) {
    [this.servers, this.first, this.web] = [hosts.slice(0, 3), hosts[0]!, hosts[3]!];
  }

  /** Boots the hosts, on which nothing is installed yet. */
  static async boot(shared: Readonly<Record<string, string>>): Promise<HostCluster> {
    const lab = await HostLab.start(shared);
    const cluster = new HostCluster(lab, await Promise.all(Object.entries(ADDRESSES).map((host) => lab.add(...host))));
    const unit =
      '[Service]\nExecStart=python3 -m http.server 8080 --directory /srv\n[Install]\nWantedBy=multi-user.target\n';
    await cluster.web.write('/etc/systemd/system/web.service', unit);
    await cluster.web.run('systemctl enable --now web');
    return cluster;
  }

  /** These hosts run client agents. */
  get clients(): readonly Host[] {
    return this.hosts.slice(this.servers.length);
  }

  async onAll(script: string): Promise<void> {
    await Promise.all(this.hosts.map((host) => host.run(script)));
  }

  /** Returns the servers in the order of a rolling upgrade, which has the leader last. */
  async followersFirst(): Promise<readonly Host[]> {
    const leader = await eventually('a leader', async () => {
      const address = await this.first.request<string>('GET', '/status/leader');
      return this.servers.find((server) => address === `${server.address}:8300`);
    });
    return [...this.servers.filter((server) => server !== leader), leader];
  }

  /** Waits until any server may fail, and all agents find the service. */
  async healthy(): Promise<void> {
    const hasReserve = async (): Promise<boolean> =>
      (await this.first.request<{ FailureTolerance: number }>('GET', '/operator/autopilot/health')).FailureTolerance >
      0;
    await eventually('three healthy voters', hasReserve, { pauseMs: 1000 });
    const script = 'dig @127.0.0.1 -p 8600 web.service.consul +short; curl -s http://127.0.0.1:8500/v1/status/leader';
    await Promise.all(this.hosts.map((host) => prints(host, script, /^10\.0\.0\.21\n"[\d.]+:8300"/)));
  }

  /** Returns the secret of a new token with these rules. */
  async token(name: string, Rules: string): Promise<string> {
    await this.first.request('PUT', '/acl/policy', { body: { Name: name, Rules } });
    const body = { Policies: [{ Name: name }] };
    return (await this.first.request<{ SecretID: string }>('PUT', '/acl/token', { body })).SecretID;
  }

  async applicationOn(host: Host): Promise<Application> {
    return new Application(host, await this.token(`application-${host.name}`, APPLICATION_RULES));
  }
}
