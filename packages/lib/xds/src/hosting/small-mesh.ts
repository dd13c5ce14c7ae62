import type { Security, Startable } from '@tribune/platform';
import { connectAnsweringServers, GrpcServer, unavailable } from '@tribune/protocol';
import { isSmallMesh } from './mesh-size';
import type * as ProxyServicesModule from '../server/proxy-services';

/** The server in whose process this runs. */
export interface OwnServer extends Omit<ProxyServicesModule.ProxyServicesCollaborators, 'answering'> {
  /** `host:port` of its state. */
  readonly address: () => string;
  readonly security: Security;
  /** Until this returns true, the tables can be older than the configuration that the proxies have. */
  readonly hasCaughtUp: () => boolean;
}

/** More would delay the heartbeats of the servers: each change takes about a millisecond for each proxy. */
const PROXIES_MAX = 8;

/** Configures a few proxies in the agent's own process, from the tables that are there already. */
export class SmallMesh {
  private proxies = 0;

  constructor(private readonly own: OwnServer) {}

  /** Whether there is room for another proxy. */
  get hasRoom(): boolean {
    return this.proxies < PROXIES_MAX && isSmallMesh(this.own.view.tables);
  }

  /** @param outgrown called when the mesh has become too large, before it would delay anything */
  server(socket: string, options: ProxyServicesModule.ProxyServicesOptions, outgrown: () => void): Startable {
    const { own } = this;
    const grpc = new GrpcServer({ address: `unix:${socket}`, security: 'plain' }, own.logger.child('xds'));
    const { clock, random, logger, security } = own;
    const answering = connectAnsweringServers({ clock, random, logger, security, servers: () => [own.address()] });
    // Agents without a mesh do not need it.
    const { addProxyServices } = require('../server/proxy-services') as typeof ProxyServicesModule;
    const connected = (change: 1 | -1): void => void (this.proxies += change);
    const admit = (): void => {
      if (!own.hasCaughtUp()) throw unavailable('this server has not caught up with a leader yet');
      if (isSmallMesh(own.view.tables)) return;
      outgrown();
      throw unavailable('another process takes over the configuration of proxies');
    };
    addProxyServices(grpc, options, { ...own, answering, connected, admit });
    return {
      start: () => grpc.start(),
      async stop() {
        await grpc.stop();
        answering.close();
      },
    };
  }
}
