import 'reflect-metadata';
import type { Duplex } from 'node:stream';
import type { INestApplicationContext } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { sleep, type Startable, type Telemetry } from '@tribune/platform';
import { unavailable, type PeerCalls, type ServedExchange } from '@tribune/protocol';
import {
  CopyReview,
  Datacenters,
  PeerAcceptor,
  PeerStreams,
  PrimaryDatacenter,
  SingleTasks,
  TokenLookup,
} from '@tribune/federation';
import { ClientLimits } from '@tribune/client-limits';
import { askedState, RequestBudget, TenancySwitch } from '@tribune/replica';
import { Parking } from './http/answers/parking';
import { AppModule } from './app.module';
import type { CatalogApiCollaborators } from './collaborators';
import { CoordinateSender } from './http/areas/coordinate/coordinate-sender';
import type { HttpServer } from './http/http-server';
import { listenersOf } from './http/listeners';
import { EventWait } from './http/areas/journal/event-wait';
import { WatcherAnswers } from './http/areas/kv/watchers/watcher-answers';
import { catalogApiDefaults, type CatalogApiSettings } from './wiring/options';
import type { QueryResources } from './core/queries/query-run';
import { LastHour } from './http/areas/timeline/last-hour';
import { EventStreams } from './http/areas/stream/event-streams';
import { QUERY_RESOURCES, TELEMETRY } from './wiring/tokens';
import { Watches } from './core/watch/watches';

export interface CatalogApi extends Startable {
  /** The TCP port of the first address, once started. */
  readonly port: number;
  /** The same for HTTPS. */
  readonly securePort: number;
  /** Somebody has used a token that this datacenter does not know: the primary one may. Never rejects. */
  findToken(secret: string): Promise<void> | undefined;
  /** What peered clusters ask for by Consul's protocol. */
  readonly peerCalls: PeerCalls;
  /** Serves a connection on which another agent passes requests on. */
  accept(connection: Duplex): void;
  /** The same for a stream of requests. */
  serve(exchange: ServedExchange): void;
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
  return {
    get port() {
      return server?.port ?? 0;
    },
    get securePort() {
      return server?.securePort ?? 0;
    },
    reload({ limits, ...others }) {
      // The providers keep these two objects.
      Object.assign(options, others);
      Object.assign(options.limits, catalogApiDefaults.limits, { rpcRate: undefined }, limits);
    },
    findToken(secret) {
      return context?.get(TokenLookup).find(secret);
    },
    peerCalls: {
      exchangeSecret: (...given) => acceptorOf(context).exchangeSecret(...given),
      stream: (call) => acceptorOf(context).stream(call),
    },
    accept(connection) {
      if (!relayed?.adopt(connection)) throw unavailable('the HTTP API of this server is not running');
    },
    serve(exchange) {
      if (!relayed?.serve(exchange)) throw unavailable('the HTTP API of this server is not running');
    },
    async start() {
      if (server) return;
      context = await NestFactory.createApplicationContext(AppModule.of(options, collaborators), {
        logger: false,
        abortOnError: false,
      });
      if (!collaborators.tenancy) await context.get(TenancySwitch).start();
      ({ server, relayed } = listenersOf(context, options, collaborators, budget));
      if (!collaborators.telemetry) await context.get<Telemetry>(TELEMETRY).start();
      await context.get(Parking).start();
      if (!collaborators.datacenters) await context.get(Datacenters).start();
      await server.start();
      // Another process of this agent does its own work.
      if (options.isReplica || (options.copy && options.copy.index > 0)) return;
      await context.get(CoordinateSender).start();
      if (!options.server) await context.get(WatcherAnswers).start();
      await context.get(SingleTasks).start();
      const hasAclCopies = options.server && collaborators.access?.isEnabled && !context.get(PrimaryDatacenter).isHere;
      if (hasAclCopies) await context.get(CopyReview).start();
    },
    async stop() {
      const background = [SingleTasks, CopyReview, CoordinateSender, WatcherAnswers].map((part) =>
        context?.get(part).stop(),
      );
      // Without a leader, what they have asked takes seconds.
      await Promise.race([Promise.all(background), sleep(given.clock, BACKGROUND_MS)]);
      context?.get(LastHour).stop();
      collaborators.clientLimits?.stop();
      const unpark = (): void => {
        context?.get(Parking).releaseAll();
        context?.get(EventWait).releaseAll();
        context?.get(EventStreams).endAll();
      };
      await Promise.all([server?.stop(unpark), relayed?.stop(unpark)]);
      if (!collaborators.datacenters) await context?.get(Datacenters).stop();
      context?.get(PeerStreams, { strict: false }).close();
      await context?.get(Parking).stop();
      await context?.get<QueryResources>(QUERY_RESOURCES).filters.stop();
      if (!collaborators.watches) context?.get(Watches).close();
      if (!collaborators.telemetry) await context?.get<Telemetry>(TELEMETRY).stop();
      if (!collaborators.tenancy) await context?.get(TenancySwitch).stop();
      await context?.close();
      server = undefined;
      relayed = undefined;
      context = undefined;
    },
  };
}

function acceptorOf(context: INestApplicationContext | undefined): PeerAcceptor {
  if (!context) throw unavailable('the HTTP API of this server has not started');
  return context.get(PeerAcceptor, { strict: false });
}
