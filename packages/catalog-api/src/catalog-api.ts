import 'reflect-metadata';
import type { Duplex } from 'node:stream';
import { type DynamicModule, type INestApplicationContext, Module, type InjectionToken } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { ClientLimits } from '@tribune/client-limits';
import { TokenLookup } from '@tribune/federation';
import type { Startable } from '@tribune/platform';
import { unavailable, type ServedExchange } from '@tribune/protocol';
import type { CatalogApiCollaborators } from './core/collaborators';
import { CoreModule } from './core/core.module';
import { GrpcModule, type PublicApi } from './grpc/grpc.module';
import { AreasModule } from './http/areas/areas.module';
import { Listeners } from './http/areas/listeners';
import { HttpModule } from './http/http.module';
import { OwnWork } from './http/own-work';
import { catalogApiDefaults, type CatalogApiSettings, type CatalogApiOptions } from './wiring/options';

const NOT_RUNNING = 'the HTTP API of this server is not running';

/** Gives the HTTP application the providers of the running core. */
@Module({})
class SharedCoreModule {
  static of({ exports }: DynamicModule, core: INestApplicationContext): DynamicModule {
    const providers = (exports as InjectionToken[]).map((provide) => ({ provide, useValue: core.get(provide) }));
    return { module: SharedCoreModule, global: true, providers, exports };
  }
}

/** The front end. The core and HTTP are a Nest application each, because they run for different times (decision 0006). */
export class CatalogApi {
  private readonly options: CatalogApiOptions;
  private readonly collaborators: CatalogApiCollaborators;
  private coreApp: INestApplicationContext | undefined;
  private httpApp: INestApplicationContext | undefined;
  private coreModule!: DynamicModule;
  private listeners: Listeners | undefined;
  /** The gRPC services. They exist once the core has started. */
  publicApi!: PublicApi;

  constructor(settings: CatalogApiSettings, given: CatalogApiCollaborators) {
    const ownLimits = () => new ClientLimits({ ...given, logger: given.logger.child('rate-limit') });
    this.options = { ...settings, limits: { ...catalogApiDefaults.limits, ...settings.limits } };
    this.collaborators = settings.server ? { ...given, clientLimits: given.clientLimits ?? ownLimits() } : given;
  }

  /** The core with the gRPC services. Its start waits for nothing. */
  readonly core: Startable = {
    start: async () => {
      this.coreModule = CoreModule.of(this.options, this.collaborators);
      this.coreApp = await applicationOf({ module: GrpcModule, imports: [this.coreModule] });
      this.publicApi = this.coreApp.get(GrpcModule).api;
    },
    stop: async () => this.coreApp?.close(),
  };

  /** The HTTP API, which needs the running core. */
  readonly http: Startable = {
    start: async () => {
      const core = SharedCoreModule.of(this.coreModule, this.coreApp!);
      const imports = [core, HttpModule.of(this.collaborators)];
      this.httpApp = await applicationOf({ module: AreasModule, imports });
      this.listeners = this.httpApp.get<Listeners>(Listeners);
      await this.listeners.server.start();
      await this.httpApp.get(OwnWork).start();
    },
    stop: async () => {
      await this.httpApp?.close();
      this.httpApp = this.listeners = undefined;
    },
  };

  /** The TCP port of the first address, once started. */
  get port(): number {
    return this.listeners?.server.port ?? 0;
  }

  /** The same for HTTPS. */
  get securePort(): number {
    return this.listeners?.server.securePort ?? 0;
  }

  /** Somebody has used a token that this datacenter does not know: the primary one may. Never rejects. */
  findToken(secret: string): Promise<void> | undefined {
    return this.httpApp?.get(TokenLookup).find(secret);
  }

  /** Serves a connection on which another agent passes requests on. */
  accept(connection: Duplex): void {
    if (!this.listeners?.relayed.adopt(connection)) throw unavailable(NOT_RUNNING);
  }

  /** The same for a stream of requests. */
  serve(exchange: ServedExchange): void {
    if (!this.listeners?.relayed.serve(exchange)) throw unavailable(NOT_RUNNING);
  }

  /** Takes over what can change at run time. The providers keep the options and their limits, so both change in place. */
  reload({ limits, ...others }: CatalogApiSettings): void {
    Object.assign(this.options, others);
    Object.assign(this.options.limits, catalogApiDefaults.limits, { rpcRate: undefined }, limits);
  }
}

const applicationOf = (root: DynamicModule): Promise<INestApplicationContext> =>
  NestFactory.createApplicationContext(root, { logger: false, abortOnError: false });
