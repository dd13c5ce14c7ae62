import 'reflect-metadata';
import type { Agent } from 'node:http';
import type { Duplex } from 'node:stream';
import type { INestApplicationContext } from '@nestjs/common';
import { DiscoveryService, NestFactory } from '@nestjs/core';
import { clientAddress, relayedSender, RequestRelay } from '@tribune/forwarding';
import type { Caller } from '@tribune/pipeline';
import { sleep, type Startable, type Telemetry } from '@tribune/platform';
import { unavailable, type PeerCalls } from '@tribune/protocol';
import { Datacenters, PeerAcceptor, Peers, PeerStreams, SingleTasks, TokenLookup } from '@tribune/federation';
import { ClientLimits } from '@tribune/client-limits';
import { askedState, Fence, RequestBudget, TenancySwitch } from '@tribune/replica';
import { STALLED_READER_MS } from '@tribune/platform/http';
import { RequestTokens } from './http/request-tokens';
import { AuditLog } from './http/audit-log';
import { PeerTokens } from './areas/peering/peer-tokens';
import { Parking } from './http/answers/parking';
import { SharedStatus } from './http/answers/shared-status';
import { readShortcut } from './http/answers/shortcut';
import { AppModule } from './app.module';
import type { CatalogApiCollaborators } from './collaborators';
import { CoordinateSender } from './areas/coordinate/coordinate-sender';
import { ConnectionCap } from './http/connection-cap';
import { configuredHeaders, endpointHeaders } from './http/agent-headers';
import { Dispatcher, type DispatcherCollaborators } from './http/dispatcher';
import { HttpServer } from './http/http-server';
import { hasRateIn, limitedShortcut, withLimitedReads } from './http/limited-reads';
import { CatalogApiMetrics, RequestCounter } from './http/request-metrics';
import { OutageCache } from './http/outage-cache';
import { StandIn } from './http/stand-in';
import { routerOf } from './http/route-table';
import type { Router } from './http/router';
import { EventWait } from './areas/journal/event-wait';
import { WatcherAnswers } from './areas/kv/watchers/watcher-answers';
import { catalogApiDefaults, type CatalogApiOptions, type CatalogApiSettings } from './http/options';
import type { QueryResources } from './http/queries/query-run';
import { LastHour } from './areas/timeline/last-hour';
import { EventStreams } from './areas/stream/event-streams';
import { QUERY_RESOURCES, TELEMETRY } from './http/tokens';
import { Watches } from './watch/watches';
import { pageSettings } from './areas/web-ui/page-settings';
import { Site } from './areas/web-ui/site';

export interface CatalogApi extends Startable {
  /** The TCP port of the first address, once started. */
  readonly port: number;
  /** The same for HTTPS. */
  readonly securePort: number;
  /** Somebody has used a token that this datacenter does not know: the primary one may. Never rejects. */
  findToken(secret: string): Promise<void> | undefined;
  /** Serves a connection of a server of a peered cluster. */
  acceptPeer(connection: Duplex): void;
  /** What peered clusters ask for by Consul's protocol. */
  readonly peerCalls: PeerCalls;
  /** Serves a connection on which another agent passes requests on. */
  accept(connection: Duplex): void;
  /** Takes over what can change at run time: the limit of connections, profiles, and the configuration that is shown. */
  reload(settings: CatalogApiSettings): void;
}

/** At shutdown, time limit for the agent's own requests. Milliseconds. */
const BACKGROUND_MS = 500;

/** The HTTP API over a view. Nest provides dependency injection; requests use our own router on node:http (decision 0006). */
export function createCatalogApi(settings: CatalogApiSettings, given: CatalogApiCollaborators): CatalogApi {
  const options = { ...settings, limits: { ...catalogApiDefaults.limits, ...settings.limits } };
  // As in Consul, only client agents count and limit what they ask.
  const rateNow = () => options.limits.rpcRate;
  const budget = options.server
    ? undefined
    : new RequestBudget(given.metrics, given.clock, rateNow, given.takeServerRequest);
  const collaborators = budget
    ? { ...given, state: askedState(given.state, budget) }
    : {
        ...given,
        clientLimits: given.clientLimits ?? new ClientLimits({ ...given, logger: given.logger.child('rate-limit') }),
      };
  let context: INestApplicationContext | undefined;
  let server: HttpServer | undefined;
  let relayed: HttpServer | undefined;
  let guests: HttpServer | undefined;
  return {
    get port() {
      return server?.port ?? 0;
    },
    get securePort() {
      return server?.securePort ?? 0;
    },
    reload({ enableDebug, debugConfig, limits }) {
      const { httpMaxConnsPerClient = catalogApiDefaults.limits.httpMaxConnsPerClient } = limits ?? {};
      Object.assign(options, { enableDebug, debugConfig });
      Object.assign(options.limits, { httpMaxConnsPerClient, rpcRate: limits?.rpcRate });
    },
    findToken(secret) {
      return context?.get(TokenLookup).find(secret);
    },
    peerCalls: {
      exchangeSecret: (...given) => acceptorOf(context).exchangeSecret(...given),
      stream: (call) => acceptorOf(context).stream(call),
    },
    acceptPeer(connection) {
      if (!guests) throw unavailable('the HTTP API of this server has not started');
      guests.adopt(connection);
    },
    accept(connection) {
      if (!relayed?.adopt(connection)) throw unavailable('the HTTP API of this server is not running');
    },
    async start() {
      if (server) return;
      context = await NestFactory.createApplicationContext(AppModule.of(options, collaborators), {
        logger: false,
        abortOnError: false,
      });
      if (!collaborators.tenancy) await context.get(TenancySwitch).start();
      ({ server, relayed, guests } = serversOf(context, options, collaborators, budget));
      if (!collaborators.telemetry) await context.get<Telemetry>(TELEMETRY).start();
      await context.get(Parking).start();
      if (!collaborators.datacenters) await context.get(Datacenters).start();
      // Only servers talk to other clusters.
      if (!collaborators.servers) await context.get(Peers).start();
      await server.start();
      // Another process of this agent does its own work.
      if (options.copy && options.copy.index > 0) return;
      await context.get(CoordinateSender).start();
      if (!options.server) await context.get(WatcherAnswers).start();
      await context.get(SingleTasks).start();
    },
    async stop() {
      const background = [SingleTasks, CoordinateSender, WatcherAnswers].map((part) => context?.get(part).stop());
      // Without a leader, what they have asked takes seconds.
      await Promise.race([Promise.all(background), sleep(given.clock, BACKGROUND_MS)]);
      context?.get(LastHour).stop();
      collaborators.clientLimits?.stop();
      const unpark = (): void => {
        context?.get(Parking).releaseAll();
        context?.get(EventWait).releaseAll();
        context?.get(EventStreams).endAll();
      };
      await Promise.all([server?.stop(unpark), relayed?.stop(unpark), guests?.stop(unpark)]);
      if (!collaborators.datacenters) await context?.get(Datacenters).stop();
      context?.get(PeerStreams, { strict: false }).close();
      await context?.get(Peers).stop();
      await context?.get(Parking).stop();
      await context?.get<QueryResources>(QUERY_RESOURCES).filters.stop();
      if (!collaborators.watches) context?.get(Watches).close();
      if (!collaborators.telemetry) await context?.get<Telemetry>(TELEMETRY).stop();
      if (!collaborators.tenancy) await context?.get(TenancySwitch).stop();
      await context?.close();
      server = undefined;
      relayed = undefined;
      guests = undefined;
      context = undefined;
    },
  };
}

function acceptorOf(context: INestApplicationContext | undefined): PeerAcceptor {
  if (!context) throw unavailable('the HTTP API of this server has not started');
  return context.get(PeerAcceptor, { strict: false });
}

interface Servers {
  /** For clients of this agent. */
  readonly server: HttpServer;
  /** For other agents. */
  readonly relayed: HttpServer;
  /** For peered clusters. */
  readonly guests: HttpServer;
}

function serversOf(
  context: INestApplicationContext,
  options: CatalogApiOptions,
  collaborators: CatalogApiCollaborators,
  budget: RequestBudget | undefined,
): Servers {
  const logger = collaborators.logger.child('http');
  const metrics = context.get(CatalogApiMetrics);
  const requestCounter = new RequestCounter(metrics);
  const parking = context.get(Parking);
  metrics.observe(parking);
  const counted = (route: string, status: number): void => requestCounter.counted(route, 'GET', status);
  const tokens = context.get(RequestTokens);
  const tenancy = context.get(TenancySwitch);
  const limits = collaborators.clientLimits;
  limits?.follow(collaborators.view, (token) => accessorOf(token, tokens));
  const served = routerOf(context.get(DiscoveryService));
  const router = limits ? withLimitedReads(served, limits) : served;
  const cap = new ConnectionCap(
    () => options.limits.httpMaxConnsPerClient,
    () => metrics.connectionsRefused.inc(),
    collaborators.otherConnections,
  );
  const dispatcherOf = (routes: Router, own: CatalogApiOptions, tokens: RequestTokens, parts: Parts): Dispatcher => {
    const shortcut = readShortcut({
      answers: parking.answers,
      fence: context.get(Fence),
      status: context.get(SharedStatus),
      tokens,
      headers: endpointHeaders(own, tokens),
      stalledMs: own.limits.stalledReaderMs ?? STALLED_READER_MS,
      onAnswered: counted,
      isCounted: limits && hasRateIn(limits),
    });
    const quick = limits ? limitedShortcut(shortcut, limits) : shortcut;
    return new Dispatcher(routes, own, { metrics: requestCounter, logger, shortcut: quick, tokens, tenancy, ...parts });
  };
  const datacenters = context.get(Datacenters);
  const { audit, clock, random, permits, view } = collaborators;
  const lookup = context.get(TokenLookup);
  const findToken = options.server ? (caller: Caller) => lookup.forCaller(caller) : undefined;
  const own = dispatcherOf(router, options, tokens, {
    findToken,
    budget,
    senderOf: ({ socket }) => ({ node: options.nodeName, address: clientAddress(socket) }),
    ...(options.ui.enabled && { site: new Site(options.ui, pageSettings(options, tokens.access.isEnabled), logger) }),
    ...relaysOf(options, collaborators, datacenters),
    ...(permits && { standIn: new StandIn(permits, options), outageCache: new OutageCache(permits, view, clock) }),
    ...(audit && { audit: new AuditLog(audit, clock, random) }),
  });
  // Their own agent has applied its settings and written its audit log, and the token is there if there is one.
  const open = {
    ...{ ...options, blockEndpoints: [], allowWriteFrom: [], responseHeaders: {} },
    translatesWanAddresses: false,
  };
  const anonymous = new RequestTokens(tokens.access, () => '');
  const { relayTo } = relaysOf(open, collaborators, datacenters);
  const others = dispatcherOf(
    router.only(({ answeredBy, dc }) => answeredBy !== 'agent' || dc),
    open,
    anonymous,
    {
      findToken,
      senderOf: relayedSender,
      isForAgents: true,
      relayTo,
    },
  );
  const isShared = options.copy !== undefined && options.copy.count > 1;
  const plain = options.http.map((address) => ({ address, isShared, security: 'plain' as const }));
  const { https } = collaborators;
  const secure = https ? https.addresses.map((address) => ({ address, isShared, security: https.security })) : [];
  // The other agent would notice too late that a connection is being closed.
  const relayedLimits = { ...options.limits, idleMs: undefined };
  const server = new HttpServer([...plain, ...secure], own, cap, logger, options.limits);
  metrics.observeConnections(server);
  const peers = new Dispatcher(
    router.only((reach) => reach.isForPeers),
    open,
    {
      metrics: requestCounter,
      logger,
      shortcut: () => undefined,
      tenancy,
      tokens: new PeerTokens(collaborators.view),
      // A peered cluster knows nothing about the agents here.
      senderOf: () => ({ node: options.nodeName, address: 'peer' }),
    },
  );
  return {
    server,
    relayed: new HttpServer([], others, cap, logger, relayedLimits),
    guests: new HttpServer([], peers, cap, logger, relayedLimits),
  };
}

/** '' for a token that is not known. */
async function accessorOf(token: string, { access }: RequestTokens): Promise<string> {
  try {
    return (await access.resolve(token)).accessor;
  } catch {
    return '';
  }
}

type Parts = Omit<DispatcherCollaborators, 'metrics' | 'logger' | 'shortcut' | 'tokens' | 'tenancy'>;

/** One relay for each connection to servers, which belong to this datacenter or to others. */
function relaysOf(options: CatalogApiOptions, collaborators: CatalogApiCollaborators, datacenters: Datacenters) {
  const { servers, asksServers = () => true, gateway } = collaborators;
  const relays = new WeakMap<Agent, RequestRelay>();
  const relayOver = (agent: Agent): RequestRelay => {
    let relay = relays.get(agent);
    if (!relay) relays.set(agent, (relay = relayOf(options, agent)));
    return relay;
  };
  return {
    ...(servers && { relay: () => (asksServers() ? relayOver(servers) : undefined) }),
    ...(gateway && { gateway: relayOver(gateway) }),
    relayTo(datacenter: string) {
      const agent = datacenters.agentFor(datacenter) ?? gateway;
      return agent && relayOver(agent);
    },
  };
}

function relayOf(options: CatalogApiOptions, agent: Agent): RequestRelay {
  return new RequestRelay({
    agent,
    datacenter: options.datacenter,
    locality: options.locality,
    responseHeaders: configuredHeaders(options),
    stalledMs: options.limits.stalledReaderMs ?? STALLED_READER_MS,
  });
}
