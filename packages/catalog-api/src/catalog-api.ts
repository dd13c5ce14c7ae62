import 'reflect-metadata';
import type { Duplex } from 'node:stream';
import type { DynamicModule, INestApplicationContext } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientLimits } from '@tribune/client-limits';
import { PeerAcceptor, TokenLookup } from '@tribune/federation';
import type { Startable } from '@tribune/platform';
import { unavailable, type PeerCalls, type ServedExchange } from '@tribune/protocol';
import type { CatalogApiCollaborators } from './core/collaborators';
import { CoreModule, SharedCoreModule } from './core/core.module';
import { GrpcModule, type PublicApi } from './grpc/grpc.module';
import { AreasModule } from './http/areas/areas.module';
import { Listeners } from './http/areas/listeners';
import { HttpModule } from './http/http.module';
import { OwnWork } from './http/own-work';
import { catalogApiDefaults, type CatalogApiSettings } from './wiring/options';

export interface CatalogApi {
  /** The core with the gRPC services. It waits for nothing, and must run before anybody can call them. */
  readonly core: Startable;
  /** The HTTP API, which needs the running core. */
  readonly http: Startable;
  /** Throws before the core has started. */
  readonly publicApi: PublicApi;
  /** The TCP port of the first address, once started. */
  readonly port: number;
  /** The same for HTTPS. */
  readonly securePort: number;
  /** Somebody has used a token that this datacenter does not know: the primary one may. Never rejects. */
  findToken(secret: string): Promise<void> | undefined;
  /** What peered clusters ask for by Consul's protocol. Throws while the HTTP API does not run. */
  readonly peerCalls: PeerCalls;
  /** Serves a connection on which another agent passes requests on. */
  accept(connection: Duplex): void;
  /** The same for a stream of requests. */
  serve(exchange: ServedExchange): void;
  /** Takes over what can change at run time: the limit of connections, profiles, and the configuration that is shown. */
  reload(settings: CatalogApiSettings): void;
}

const NOT_RUNNING = 'the HTTP API of this server is not running';

/** The front end. The core and HTTP are a Nest application each, because they run for different times (decision 0006). */
export function createCatalogApi(settings: CatalogApiSettings, given: CatalogApiCollaborators): CatalogApi {
  const options = { ...settings, limits: { ...catalogApiDefaults.limits, ...settings.limits } };
  const ownLimits = () => new ClientLimits({ ...given, logger: given.logger.child('rate-limit') });
  const collaborators = options.server ? { ...given, clientLimits: given.clientLimits ?? ownLimits() } : given;
  let shared: DynamicModule;
  let core: INestApplicationContext | undefined;
  let publicApi: PublicApi | undefined;
  let http: INestApplicationContext | undefined;
  let listeners: Listeners | undefined;
  return {
    core: {
      async start() {
        const module = CoreModule.of(options, collaborators);
        core = await applicationOf({ module: GrpcModule, imports: [module] });
        shared = SharedCoreModule.of(module, core);
        publicApi = core.get(GrpcModule).api;
      },
      stop: async () => core?.close(),
    },
    http: {
      async start() {
        http = await applicationOf({ module: AreasModule, imports: [shared, HttpModule.of(options, collaborators)] });
        listeners = http.get<Listeners>(Listeners);
        await listeners.server.start();
        await http.get(OwnWork).start();
      },
      async stop() {
        await http?.close();
        http = listeners = undefined;
      },
    },
    get publicApi() {
      if (!publicApi) throw unavailable('the API of this agent has not started');
      return publicApi;
    },
    get port() {
      return listeners?.server.port ?? 0;
    },
    get securePort() {
      return listeners?.server.securePort ?? 0;
    },
    get peerCalls() {
      if (!http) throw unavailable(NOT_RUNNING);
      return http.get(PeerAcceptor);
    },
    findToken: (secret) => http?.get(TokenLookup).find(secret),
    accept(connection) {
      if (!listeners?.relayed.adopt(connection)) throw unavailable(NOT_RUNNING);
    },
    serve(exchange) {
      if (!listeners?.relayed.serve(exchange)) throw unavailable(NOT_RUNNING);
    },
    reload({ limits, ...others }) {
      // The providers keep these two objects.
      Object.assign(options, others);
      Object.assign(options.limits, catalogApiDefaults.limits, { rpcRate: undefined }, limits);
    },
  };
}

const applicationOf = (root: DynamicModule): Promise<INestApplicationContext> =>
  NestFactory.createApplicationContext(root, { logger: false, abortOnError: false });
