import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import { Inject, Injectable, Logger, type OnApplicationBootstrap, type OnModuleDestroy } from '@nestjs/common';
import { HttpAdapterHost } from '@nestjs/core';
import type { Tribune } from '@tribune/client';
import { TRIBUNE } from '../injection/tokens';
import { MODULE_OPTIONS } from '../module-definition';
import type { TribuneModuleOptions } from '../options';
import { Instance } from './instance';
import { untilAllAccepted } from './listening';

/** The instances of this application in the catalog. */
@Injectable()
export class Instances implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly logger = new Logger('Tribune');
  private readonly all: readonly Instance[];
  private isEnding = false;

  constructor(
    @Inject(TRIBUNE) tribune: Tribune,
    @Inject(MODULE_OPTIONS) { register = [] }: TribuneModuleOptions,
    @Inject(HttpAdapterHost) private readonly http: HttpAdapterHost,
  ) {
    this.all = [register].flat().map((options) => new Instance(tribune, options, http, this.logger));
  }

  /** Why no requests are wanted, or undefined if all instances are in the catalog. */
  get unreadiness(): string | undefined {
    if (this.isEnding) return 'The application ends';
    const missing = this.all.flatMap(({ unregistered }) => unregistered ?? []);
    return missing.length > 0 ? `Not registered yet: ${missing.join(', ')}` : undefined;
  }

  /** Nest listens after this hook, so it cannot wait for the registration. */
  onApplicationBootstrap(): void {
    for (const instance of this.all) instance.start();
  }

  async onModuleDestroy(): Promise<void> {
    this.isEnding = true;
    const server = this.all.length > 0 ? (this.http.httpAdapter?.getHttpServer() as Server | undefined) : undefined;
    if (server) closeConnections(server);
    await Promise.all(this.all.map((instance) => instance.end()));
    if (server?.listening) await untilAllAccepted(server);
  }
}

/** Clients that know nothing of the catalog keep their connections, and would use them until they break. */
function closeConnections(server: Server): void {
  server.prependListener('request', (_request: IncomingMessage, response: ServerResponse) => {
    if (!response.headersSent) response.setHeader('Connection', 'close');
  });
}
