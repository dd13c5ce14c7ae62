import {
  CATCHING_UP,
  NO_ACCESS_CONTROL,
  noteDenialsIn,
  serverSecret,
  TokenResolver,
  withRecoveryToken,
} from '@tribune/acl';
import { trustIssued } from '@tribune/enrolment/trust';
import {
  addRelay,
  connectAgent,
  connectAuthority,
  connectCatalog,
  connectDns,
  connectJournal,
  connectKv,
  connectLeases,
  connectSessions,
  connectMembership,
  connectState,
  isConnected,
  openClient,
  openTunnel,
  PUBLIC_SERVICES,
  ServerLink,
  statsOfServer,
  unavailable,
  type PublicClient,
} from '@tribune/protocol';
import { aclModeOf } from '@tribune/model';
import { Metrics, splice, type Security } from '@tribune/platform';
import { needsNode } from '@tribune/platform/http-error';
import { createReplica, TokenUseReport } from '@tribune/replica';
import { holdBack } from '@tribune/state-store';
import { type Tenant } from '@tribune/tenancy';
import type { CompositionInput } from '../composition/composition';
import { ServerAclMode } from '../access/cluster-acl-mode';
import { heldAccess } from '../access/held-access';
import type * as TokenFinderModule from '../access/token-finder';
import { InlineComponent } from '../components/component';
import { settingsAt, withPiecesToken } from '../composition/piece-channel';
import { channelTo, heldDuringReplacement, waitingFor } from './piece-routes';
import { xdsElsewhere } from './xds-elsewhere';
import { withRecentStatus } from './recent-status';
import type { CatalogPiece, DnsPiece, GossipPiece, HealthPiece, StatePiece } from './piece';

export function gossipElsewhere(input: CompositionInput): GossipPiece {
  const membership = connectMembership(withPiecesToken(input.config, channelTo(input, 'gossip')));
  return {
    components: [],
    membership: heldDuringReplacement(input, 'gossip', membership),
    port: (pool) => (pool === 'lan' ? input.config.serfLan : input.config.serfWan)?.port,
    // Datacenters that only mesh gateways connect need gossip and raft-core in one process.
    accept: (socket) => socket.destroy(),
    close: () => membership.close(),
  };
}

const OWN_STATS_MS = 500;

/** The state of this server: a copy, if a piece of this process reads it. */
export function raftCoreElsewhere(input: CompositionInput): StatePiece {
  const { config, ports, tokens } = input;
  const { here, token } = config.pieces;
  const { copy } = config.pieces.state;
  const servers = (): readonly string[] => input.node.addressesOf('raft-core');
  const securityAt = (address: string): Security => settingsAt(input, 'raft-core', address).security;
  const options = {
    ...ports,
    servers,
    security: securityAt(servers()[0]!),
    securityAt,
    holdMs: config.keys.performance.rpc_hold_timeout,
  };
  const link = new ServerLink(options);
  input.node.follow(() => link.abandonUnlisted());
  const toServer = { ...options, link };
  const client = connectState(toServer);
  const isStandIn = (): boolean => input.node.isOtherServer(link.address ?? '');
  // Another server can stand in for the state, but its role in Raft is not that of this node.
  const stats: typeof client.stats = async () => {
    const figures = await client.stats();
    if (!isStandIn()) return figures;
    const own = servers().find((address) => !input.node.isOtherServer(address));
    if (own === undefined) throw unavailable('the raft-core of this node is away');
    return statsOfServer(own, securityAt(own), OWN_STATS_MS);
  };
  const state = withRecentStatus({ ...client, stats }, ports.clock);
  const journal = connectJournal(toServer);
  const authority = connectAuthority(toServer);
  const topics = copy === 'all' ? 'all' : 'on-demand';
  const serverMode = new ServerAclMode(aclModeOf(config.accessControl), client, input.onFatal);
  const feed = { feed: (signal: AbortSignal) => serverMode.guarding(state.feed(signal, token)) };
  const isRead = here.includes('catalog-api') || here.includes('health-runner');
  // The metrics of a copy that nobody starts would say that it has lost its servers.
  const view = createReplica({ topics }, { ...ports, state: feed, ...(!isRead && { metrics: new Metrics() }) });
  holdBack(
    view,
    config.nodeName,
    () => view.hasCaughtUp,
    () => view.isWhole,
  );
  const { accessControl, datacenter, primaryDatacenter } = config;
  const rules = { ...accessControl, datacenter, serviceSecret: token, isSecondary: primaryDatacenter !== datacenter };
  const requireCurrent = (acceptsOutage: boolean): void => {
    if (!view.hasCaughtUp && !acceptsOutage) throw unavailable(CATCHING_UP);
  };
  const nowMs = (): number => ports.clock.wallMs();
  const access = accessControl.isEnabled
    ? new TokenResolver(view, { ...rules, requireCurrent, noteLacks: noteDenialsIn(ports.metrics, nowMs) }, nowMs)
    : NO_ACCESS_CONTROL;
  const tables = {
    isCurrent: () =>
      access.isEnabled ? view.hasCaughtUp && (view.revision > 0 || view.readiness().ready) : !serverMode.isUnconfirmed,
    // With ACLs, a restarted server sends its rows only once it has waited in vain for a leader.
    isInOutage: () => view.revision > 0 && view.isWhole,
  };
  const held = heldAccess(access, tables, config.keys.performance.rpc_hold_timeout, ports.clock);
  let isLoaded = false;
  void view.whenReady().then(() => (isLoaded = true));
  const data = { state, journal, authority, view, access };
  const uses = new TokenUseReport({ access, view, state, clock: ports.clock, node: config.nodeName });
  const xds = xdsElsewhere(channelTo(input, 'raft-core'));
  let untrust = (): void => undefined;
  const component = new InlineComponent(
    'replica',
    () => ({
      async start() {
        await serverMode.beforeStart(ports.clock);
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
    components: copy === 'none' ? [] : [component],
    data,
    clients: {
      ...{ ...data, discovery: xds.relay },
      access: access.isEnabled ? withRecoveryToken(held, tokens, config.nodeName) : held,
    },
    transferLeadership: () => state.transferLeadership(undefined, token),
    isCutOff: () => here.includes('catalog-api') && !view.readiness().ready,
    hasBeenRead: () => isLoaded,
    secret: () => serverSecret(view.tables) ?? token,
    close() {
      for (const client of [link, state, xds]) client.close();
    },
  };
}

export function healthRunnerElsewhere(input: CompositionInput): HealthPiece {
  const agent = connectAgent(withPiecesToken(input.config, channelTo(input, 'health-runner')));
  const refusing = (): typeof agent =>
    waitingFor(
      agent,
      () => Promise.reject(needsNode()),
      () => false,
    );
  return {
    components: [],
    agent: input.config.pieces.node.isReplica ? refusing() : heldDuringReplacement(input, 'health-runner', agent),
    close: () => agent.close(),
  };
}

/** What other agents ask a server for, and this process has others answer. */
const FOR_AGENTS = ['tribune.tunnel.v1.Tunnel', ...PUBLIC_SERVICES] as const;

export function catalogApiElsewhere(input: CompositionInput, dns: Pick<DnsPiece, 'hasAnswers'>): CatalogPiece {
  const { config, ports } = input;
  const to = channelTo(input, 'catalog-api');
  const client = openClient('tribune.catalog.v1.Catalog', to);
  const settings = { ...to, channel: client.getChannel() };
  const api: PublicClient = {
    catalogFor: (token, sender, tenant?: Partial<Tenant>) => connectCatalog({ ...settings, token, sender, tenant }),
    kvFor: (token, sender, tenant) => connectKv({ ...settings, token, sender, tenant }),
    leasesFor: (token, sender, tenant) => connectLeases({ ...settings, token, sender, tenant }),
    sessionsFor: (token, sender, tenant) => connectSessions({ ...settings, token, sender, tenant }),
    close: () => client.close(),
  };
  let finder: TokenFinderModule.TokenFinder | undefined;
  const portOf = ([first]: CompositionInput['config']['http']): number => (first && 'port' in first ? first.port : 0);
  return {
    components: [],
    api: () => api,
    isCutOff: () => config.pieces.here.includes('dns-gateway') && config.dns.length > 0 && !isConnected(client),
    hasBeenRead: () => dns.hasAnswers(),
    serveAgents(grpc) {
      for (const name of FOR_AGENTS) addRelay(grpc, name, { client: () => client });
    },
    accept: async (connection) => splice(connection, await openTunnel(settings, ports.clock)),
    findToken(secret) {
      if (config.primaryDatacenter === config.datacenter) return undefined;
      const { TokenFinder } = require('../access/token-finder') as typeof TokenFinderModule;
      return (finder ??= new TokenFinder(() => openTunnel(settings, ports.clock))).find(secret);
    },
    listening: () => ({ http: portOf(config.http), https: portOf(config.https), grpc: portOf(config.grpc) }),
    close() {
      finder?.close();
      client.close();
    },
  };
}

export function dnsGatewayElsewhere(input: CompositionInput): DnsPiece {
  const dns = connectDns(channelTo(input, 'dns-gateway'));
  return {
    components: [],
    dns,
    hasAnswers: () => false,
    port: () => input.config.dns[0]?.port ?? 0,
    close: () => dns.close(),
  };
}
