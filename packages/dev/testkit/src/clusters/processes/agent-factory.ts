import { join } from 'node:path';
import { type AgentPorts, AgentProcess, type Program } from '../../agents/agent-process';
import { ROOT, TRIBUNE, TRIBUNE_APART } from '../../agents/child';
import { tlsSettingsOf } from '../certificates';
import type { ClusterDescription } from '../description';
import { aclOf, GOSSIP_KEY, roleSettingsOf, TOKENS } from '../production-shape';
import { LOOPBACK, type Network } from './network';
import type { Member, ProcessRequest } from './request';

const SIZES_PRELOAD = join(ROOT, 'packages/dev/testkit/bin/sizes.cjs');

/** Turns the description of a cluster into the configuration, program and environment of each agent. */
export class AgentFactory {
  readonly network: Network;
  readonly datacenter: string;
  private readonly members: Member[] = [];

  constructor(
    private readonly description: ClusterDescription,
    private readonly request: ProcessRequest,
    private readonly directory: string,
  ) {
    this.network = request.network ?? LOOPBACK;
    this.datacenter = request.datacenter ?? 'dc1';
  }

  /** Chooses the name and the ports of the next agent. Calls must not overlap. */
  async reserve(isServer: boolean): Promise<Member> {
    const index = this.members.length;
    const name = `${isServer ? 's' : 'c'}${this.members.filter((one) => one.isServer === isServer).length}`;
    const ports = { ...(await (this.request.portsOf?.(index) ?? this.freePorts(isServer))) };
    if (this.network.isLanOnly) ports.serf_wan = -1;
    this.members.push({ index, name, isServer, ports });
    return this.members[index]!;
  }

  async create(member: Member, settings: object = {}): Promise<AgentProcess> {
    const { directory, isDetached, settingsOf } = this.request;
    const own = { ...this.description.settings, ...settingsOf?.(member), ...settings };
    const configuration = { ...this.placeOf(member), ...this.shapeOf(member), ...own };
    const [name, program] = [configuration.node_name, this.programOf(member)];
    const launch = { program, isDetached, logFile: join(this.directory, `${name}.log`) };
    const agent = directory
      ? AgentProcess.inFolder(join(directory, name), configuration, launch)
      : await AgentProcess.create(name, configuration, configuration.ports);
    return agent.run(program).surround(this.environment, this.network.place(member.index).prefix);
  }

  addressOf(index: number, port: keyof AgentPorts): string {
    return `${this.network.place(index).advertise}:${this.members[index]!.ports[port]}`;
  }

  /** Returns the addresses of the servers with which the cluster began. */
  serverAddresses(port: keyof AgentPorts): string[] {
    return Array.from({ length: this.description.servers }, (_, index) => this.addressOf(index, port));
  }

  private async freePorts(isServer: boolean): Promise<AgentPorts> {
    const ports = { ...(await AgentProcess.choosePorts()), grpc_tls: -1 };
    // A client agent asks for its certificate at the port that it would use as a server.
    return isServer ? ports : { ...ports, server: this.members[0]!.ports.server };
  }

  private placeOf({ index, name, ports }: Member): { node_name: string; client_addr: string; ports: AgentPorts } {
    const { bind, advertise, client = bind } = this.network.place(index);
    const addresses = {
      bind_addr: bind,
      client_addr: client,
      ...(advertise !== bind && { advertise_addr: advertise }),
    };
    return { node_name: name, ...addresses, ports };
  }

  private shapeOf(member: Member): object {
    const { hasAcls, hasTls, layout, servers } = this.description;
    return {
      datacenter: this.datacenter,
      ...roleSettingsOf(member.isServer, this.serverAddresses('serf_lan')),
      // An agent that starts before the one that it joins would wait for half a minute.
      retry_interval: '1s',
      ...(hasAcls && { acl: this.aclOf(member) }),
      ...(hasTls && { encrypt: GOSSIP_KEY, ...tlsSettingsOf(member.isServer, this.directory, this.request) }),
      // Five processes that start at once can starve the leader on a small machine, which must cause no election.
      ...(layout !== 'combined' && { performance: { raft_multiplier: 5 } }),
      ...(layout === 'all-apart' && member.index === servers && { layout: 'processes' }),
      ...this.federationOf(member),
    };
  }

  private aclOf({ index, isServer }: Member): object {
    const { primary, tokens } = this.request;
    // A server's own token could not exist before its first registration, which it would repeat only after many seconds.
    if (!primary) return aclOf(isServer, index, { ...(isServer && { agent: TOKENS.operator }), ...tokens });
    const ofSecondary = { agent: TOKENS.operator, replication: TOKENS.operator, initial_management: undefined };
    return { ...aclOf(isServer, index, { ...ofSecondary, ...tokens }), enable_token_replication: true };
  }

  /** Only the first server is told about the primary's servers. */
  private federationOf({ index }: Member): object {
    const { primary } = this.request;
    if (!primary) return {};
    const joining = { retry_join_wan: primary.serverAddresses('serf_wan'), retry_interval_wan: '1s' };
    return { primary_datacenter: primary.datacenter, ...(index === 0 && joining) };
  }

  private programOf({ isServer }: Member): Program {
    return this.request.program ?? (isServer && this.description.layout !== 'combined' ? TRIBUNE_APART : TRIBUNE);
  }

  private get environment(): Record<string, string> {
    const { sizes, seed } = this.description;
    const given = { ...this.request.environment };
    if (sizes === 'default') return given;
    const NODE_OPTIONS = `--require ${JSON.stringify(SIZES_PRELOAD)} ${given.NODE_OPTIONS ?? ''}`;
    return { ...given, NODE_OPTIONS, TRIBUNE_TEST_SIZES: `${sizes}:${seed}` };
  }
}
