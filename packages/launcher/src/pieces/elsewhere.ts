import { pipeline } from 'node:stream';
import { NO_ACCESS_CONTROL, TokenResolver, withRecoveryToken } from '@tribune/acl';
import type { PieceName } from '@tribune/config';
import type * as FederationModule from '@tribune/federation';
import {
  addRelay,
  connectAgent,
  connectAnsweringServers,
  connectAuthority,
  connectCatalog,
  connectControl,
  connectDns,
  connectJournal,
  connectKv,
  connectLeases,
  connectMembership,
  connectState,
  connectTunnel,
  DNS_SERVICE,
  FeedServer,
  openClient,
  RequiredServices,
  type ControlApi,
  type PublicClient,
} from '@tribune/protocol';
import { messageOf, Metrics } from '@tribune/platform';
import { createReplica, TokenUseReport } from '@tribune/replica';
import { type Tenant } from '@tribune/tenancy';
import type { CompositionInput } from '../composition/composition';
import { heldAccess } from '../access/held-access';
import { InlineComponent, type Component } from '../components/component';
import { trustIssued } from '../enrolment/trust-issued';
import { channelsTo, channelTo, securityAt, type PieceChannel } from './piece-channel';
import { xdsElsewhere } from './xds-elsewhere';
import { withRecentStatus } from './recent-status';
import type { CatalogPiece, DnsPiece, GossipPiece, HealthPiece, StatePiece } from './piece';

export function gossipElsewhere(input: CompositionInput): GossipPiece {
  const membership = connectMembership(channelTo(input, 'gossip'));
  return {
    components: [],
    membership,
    port: (pool) => (pool === 'lan' ? input.config.serfLan : input.config.serfWan)?.port,
    // Datacenters that only mesh gateways connect need gossip and raft-core in one process.
    accept: (socket) => socket.destroy(),
    close: () => membership.close(),
  };
}

/** The state of this server: a copy, if a piece of this process reads it. */
export function raftCoreElsewhere(input: CompositionInput): StatePiece {
  const { config, ports, tokens } = input;
  const { here, token, program } = config.pieces;
  const { addresses, security } = channelsTo(input, 'raft-core');
  const toServer = { ...ports, servers: () => addresses, security, holdMs: config.keys.performance.rpc_hold_timeout };
  const feedServer = new FeedServer();
  const state = withRecentStatus(connectState({ ...toServer, feedServer }), ports.clock);
  const journal = connectJournal(toServer);
  const authority = connectAuthority(toServer);
  const answering = program?.readsOnDemand ? connectAnsweringServers({ ...toServer, feedServer }) : undefined;
  const topics = here.includes('catalog-api') && !answering ? 'all' : 'on-demand';
  const feed = { feed: (signal: AbortSignal) => state.feed(signal, token) };
  const isRead = here.includes('catalog-api') || here.includes('health-runner');
  // DNS reads only the switch for tenants, and answers without it. The program `dns-gateway` has no address of raft-core.
  const isStarted = isRead || (here.includes('dns-gateway') && !program);
  // The metrics of a copy that nobody starts would say that it has lost its servers.
  const view = createReplica({ topics }, { ...ports, state: feed, ...(!isRead && { metrics: new Metrics() }) });
  const { accessControl, datacenter, primaryDatacenter } = config;
  const rules = { ...accessControl, datacenter, serviceSecret: token, isSecondary: primaryDatacenter !== datacenter };
  const access = accessControl.isEnabled
    ? new TokenResolver(view, rules, () => ports.clock.wallMs())
    : NO_ACCESS_CONTROL;
  // The server sends no rows before its own are current.
  const held = heldAccess(
    access,
    () => view.revision > 0 || view.readiness().ready,
    config.keys.performance.rpc_hold_timeout,
    ports.clock,
  );
  const data = { state, journal, authority, view, access };
  const uses = new TokenUseReport({ access, view, state, clock: ports.clock, node: config.nodeName });
  const xds = xdsElsewhere(input, program?.proxiesAt ?? addresses[0]!);
  let untrust = (): void => undefined;
  const component = new InlineComponent(
    'replica',
    () => ({
      async start() {
        await view.start();
        await uses.start();
        untrust = trustIssued(config, view, input.security);
      },
      async stop() {
        untrust();
        await uses.stop();
        await view.stop();
      },
    }),
    () => (isRead ? view.readiness() : { ready: true }),
  );
  return {
    components: isStarted ? [component] : [],
    data,
    clients: {
      ...{ ...data, discovery: xds.relay },
      ...(answering && otherDatacenters(answering, datacenter)),
      access: access.isEnabled ? withRecoveryToken(held, tokens, config.nodeName) : access,
    },
    transferLeadership: () => state.transferLeadership(undefined, token),
    close() {
      for (const client of [state, journal, authority, answering, xds]) client?.close();
    },
  };
}

/** Servers ask them. Few processes need this module. */
function otherDatacenters({ agent, publicApi }: ReturnType<typeof connectAnsweringServers>, datacenter: string) {
  const { throughServers } = require('@tribune/federation') as typeof FederationModule;
  return { gateway: agent, remote: throughServers(publicApi.catalogFor, datacenter) };
}

export function healthRunnerElsewhere(input: CompositionInput): HealthPiece {
  const agent = connectAgent(channelTo(input, 'health-runner'));
  return {
    components: [],
    agent,
    // It reads the same files.
    reloadDefinitions: async () => ({ ok: true }),
    close: () => agent.close(),
  };
}

/** What other agents ask a server for, and this process has others answer. */
const FOR_AGENTS = [
  'tribune.tunnel.v1.Tunnel',
  'tribune.catalog.v1.Catalog',
  'tribune.kv.v1.KV',
  'tribune.lease.v1.Leases',
] as const;

export function catalogApiElsewhere(input: CompositionInput): CatalogPiece {
  const { config, ports } = input;
  const to = channelTo(input, 'catalog-api');
  const client = openClient('tribune.catalog.v1.Catalog', to);
  const settings = { ...to, channel: client.getChannel() };
  const api: PublicClient = {
    catalogFor: (token, sender, tenant?: Partial<Tenant>) => connectCatalog({ ...settings, token, sender, tenant }),
    kvFor: (token, sender, tenant) => connectKv({ ...settings, token, sender, tenant }),
    leasesFor: (token, sender, tenant) => connectLeases({ ...settings, token, sender, tenant }),
    close: () => client.close(),
  };
  const tunnel = connectTunnel({ ...ports, servers: () => [to.address], security: to.security });
  const portOf = ([first]: CompositionInput['config']['http']): number => (first && 'port' in first ? first.port : 0);
  return {
    components: [],
    api: () => api,
    serveAgents(grpc) {
      for (const name of FOR_AGENTS) addRelay(grpc, name, { client: () => client });
    },
    async accept(connection) {
      const other = await tunnel.open().catch(() => undefined);
      if (!other) return void connection.destroy();
      // Each end closes the other one, and needs no further care.
      pipeline(connection, other, connection, () => undefined);
    },
    // It looks for the tokens of its own requests.
    findToken: () => undefined,
    listening: () => ({ http: portOf(config.http), https: portOf(config.https), grpc: portOf(config.grpc) }),
    close() {
      tunnel.close();
      client.close();
    },
  };
}

export function dnsGatewayElsewhere(input: CompositionInput): DnsPiece {
  const dns = connectDns(channelTo(input, 'dns-gateway'));
  return { components: [], dns, port: () => input.config.dns[0]?.port ?? 0, close: () => dns.close() };
}

/** What each piece cannot do without. */
const NEEDED: Readonly<Record<PieceName, readonly PieceName[]>> = {
  gossip: [],
  'raft-core': ['gossip'],
  'health-runner': ['gossip', 'raft-core'],
  'catalog-api': ['gossip', 'raft-core', 'health-runner'],
  'dns-gateway': ['catalog-api'],
};
const SERVICES = {
  gossip: 'tribune.membership.v1.Membership',
  'raft-core': 'tribune.state.v1.State',
  'health-runner': 'tribune.agent.v1.Agent',
  'catalog-api': 'tribune.catalog.v1.Catalog',
  'dns-gateway': DNS_SERVICE,
} as const;

/** Logs which pieces elsewhere cannot be reached. This process is ready when it has reached each of them once. */
export function neighbours(input: CompositionInput, elsewhere: readonly PieceName[]): Component {
  const { config, ports } = input;
  const needed = new Set(config.pieces.here.flatMap((name) => NEEDED[name]));
  const required = elsewhere
    .filter((name) => needed.has(name))
    .map((name) => ({ name, ...channelsTo(input, name), service: SERVICES[name] }));
  return new InlineComponent(
    'neighbours',
    () => new RequiredServices(required, ports),
    (services) => services.readiness(),
  );
}

/** Operations on the whole agent, for pieces that other programs have started. */
export interface ElsewhereControl {
  /** Returns the problems that prevented it. */
  reload(): Promise<readonly string[]>;
  setToken: ControlApi['setToken'];
}

export function controlElsewhere(input: CompositionInput, names: readonly PieceName[]): ElsewhereControl {
  const { config, security, ports } = input;
  const otherGateways = config.pieces.otherGateways.map((address) => ({
    address,
    security: securityAt(config, security, address),
  }));

  /** Of several DNS gateways, some may be stopped or be other programs. Returns the results of those that responded. */
  async function askGateways<T>(call: ControlCall<T>): Promise<readonly T[]> {
    const channels = [channelTo(input, 'dns-gateway'), ...otherGateways];
    const results = await Promise.allSettled(channels.map((channel) => askOnce(channel, call)));
    if (results.every((result) => result.status === 'rejected')) throw results[0]!.reason;
    return results.flatMap((result, at) => {
      if (result.status === 'fulfilled') return [result.value];
      const details = { address: channels[at]!.address, reason: messageOf(result.reason) };
      ports.logger.warn('a DNS gateway did not get the change', details);
      return [];
    });
  }

  const ask = async <T>(name: PieceName, call: ControlCall<T>): Promise<readonly T[]> =>
    name === 'dns-gateway' ? askGateways(call) : [await askOnce(channelTo(input, name), call)];
  return {
    async reload() {
      const problems = names.map((name) =>
        ask(name, (control) => control.reload()).catch((error: unknown) => [`${name}: ${messageOf(error)}`]),
      );
      return [...new Set((await Promise.all(problems)).flat(2))];
    },
    async setToken(...token) {
      await Promise.all(names.map((name) => ask(name, (control) => control.setToken(...token))));
    },
  };
}

type ControlCall<T> = (control: ControlApi) => Promise<T>;

/** Connects for one call, because these are rare. */
function askOnce<T>(channel: PieceChannel, call: ControlCall<T>): Promise<T> {
  const control = connectControl(channel);
  return call(control).finally(() => control.close());
}
