import type { LocalAccessControl } from '@tribune/acl';
import type { AgentConfig } from '@tribune/config';
import { defaultIntentionOf, isAllowedByDefault } from '@tribune/model';
import type { Startable } from '@tribune/platform';
import { connectAnsweringServers, GrpcServer, unavailable } from '@tribune/protocol';
import type { CompositionInput, DataPlane } from '../composition/composition';
import { dnsOptionsOf } from '../options/dns-options';
import { isSmallMesh } from './mesh-size';
import type * as ProxyServicesModule from './proxy-services';

/** The state of this server, in this process. */
export interface OwnData extends Pick<DataPlane, 'state' | 'authority' | 'view'> {
  readonly access: LocalAccessControl;
}

export interface SmallMeshOptions {
  /** `host:port` of the state of this server. */
  readonly state: () => string;
  /** With access control: a token with all permissions. */
  readonly secret: () => string;
  /** Until this returns true, the tables can be older than the configuration that the proxies have. */
  readonly hasCaughtUp: () => boolean;
  readonly data: OwnData;
}

/** More would delay the heartbeats of the servers: each change takes about a millisecond for each proxy. */
const PROXIES_MAX = 8;

/** Configures a few proxies in the agent's own process, from the tables that are there already. */
export class SmallMesh {
  private proxies = 0;

  constructor(
    private readonly input: CompositionInput,
    private readonly options: SmallMeshOptions,
  ) {}

  /** Whether there is room for another proxy. */
  get hasRoom(): boolean {
    return this.proxies < PROXIES_MAX && isSmallMesh(this.options.data.view.tables);
  }

  /** @param outgrown called when the mesh has become too large, before it would delay anything */
  server(socket: string, config: AgentConfig, outgrown: () => void): Startable {
    const { ports, security } = this.input;
    const { state, data, secret } = this.options;
    const grpc = new GrpcServer({ address: `unix:${socket}`, security: 'plain' }, ports.logger.child('xds'));
    const answering = connectAnsweringServers({ ...ports, servers: () => [state()], security: security.internalRpc });
    // Agents without a mesh do not need it.
    const { addProxyServices } = require('./proxy-services') as typeof ProxyServicesModule;
    const { domain, altDomain, settings } = dnsOptionsOf(config);
    const options = {
      datacenter: config.datacenter,
      dnsDomains: [domain, altDomain].filter((one) => one !== ''),
      dnsRecursors: settings.recursors,
      isAllowedByDefault: isAllowedByDefault(defaultIntentionOf(config)),
    };
    const connected = (change: 1 | -1): void => void (this.proxies += change);
    const admit = (): void => {
      if (!this.options.hasCaughtUp()) throw unavailable('this server has not caught up with a leader yet');
      if (isSmallMesh(data.view.tables)) return;
      outgrown();
      throw unavailable('another process takes over the configuration of proxies');
    };
    addProxyServices(grpc, options, { ...ports, ...data, answering, serviceToken: secret, connected, admit });
    return {
      start: () => grpc.start(),
      async stop() {
        await grpc.stop();
        answering.close();
      },
    };
  }
}
