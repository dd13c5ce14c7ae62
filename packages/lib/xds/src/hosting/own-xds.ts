import { isDeepStrictEqual } from 'node:util';
import type { Startable } from '@tribune/platform';
import type { OfferedStream, RelayOptions } from '@tribune/protocol';
import { ENVOY_PATH } from '../server/envoy-method';
import { expectsProxies } from './mesh-size';
import { ProxyServer, type OnDemand, type ProxyClient } from './proxy-server';
import type { ProxyServicesOptions } from '../server/proxy-services';
import { SmallMesh, type OwnServer } from './small-mesh';
import { XdsWorkers, type WorkerOptions } from './xds-workers';

export interface OwnXdsOptions extends WorkerOptions {
  readonly inForce: () => ProxyServicesOptions;
  /** Has a part of this process supervised. Each start creates it again. */
  readonly inAgent: (name: string, create: () => Startable) => OnDemand;
}

/**
 * What configures Envoy proxies on a server. It starts with the first stream of a proxy: those of client agents come to any server, and
 * they keep their configuration while they wait. The agent serves a small mesh itself. For a larger one it starts processes with a copy
 * of the state, and all proxies move there. With hundreds of registered proxies, the first process starts before they connect.
 */
export class OwnXds {
  /** Has the streams of proxies answered. */
  readonly relay: RelayOptions = { client: () => this.client(), isPatient: true, take: (stream) => this.take(stream) };
  private readonly small: { readonly mesh: SmallMesh; readonly server: ProxyServer };
  private readonly large: ProxyServer;
  private readonly workers: XdsWorkers;
  private readonly stopFollowing: () => void;
  private hasMoved = false;
  /** Those with which the small mesh has started, if it has. */
  private smallRecursors: readonly string[] | undefined;

  constructor(
    own: OwnServer,
    private readonly options: OwnXdsOptions,
  ) {
    this.small = this.inAgent(new SmallMesh(own));
    this.workers = new XdsWorkers(own, options);
    this.large = this.workers.servers[0]!;
    this.stopFollowing = own.view.follow(() => expectsProxies(own.view.tables) && this.large.component.use(), []);
  }

  reload(): void {
    // Only a process of its own can start again with other settings.
    if (this.smallRecursors && !isDeepStrictEqual(this.smallRecursors, this.options.inForce().dnsRecursors))
      this.move();
  }

  /** After the components have stopped. */
  close(): void {
    this.stopFollowing();
    this.small.server.close();
    this.workers.close();
  }

  private inAgent(mesh: SmallMesh): typeof this.small {
    const socket = (): string => this.options.socket('small');
    const component = this.options.inAgent('small-mesh', () => {
      const inForce = this.options.inForce();
      this.smallRecursors = inForce.dnsRecursors;
      return mesh.server(socket(), inForce, () => this.move());
    });
    return { mesh, server: new ProxyServer(component, socket) };
  }

  private get isSmall(): boolean {
    return !this.hasMoved && this.small.mesh.hasRoom;
  }

  private take(stream: OfferedStream): boolean {
    if (stream.path !== ENVOY_PATH || this.isSmall) return false;
    this.move();
    this.workers.take(stream);
    return true;
  }

  private client(): ProxyClient {
    if (this.isSmall) return this.small.server.use();
    this.move();
    return this.large.use();
  }

  /** The streams end here when the process can take them. Envoy connects again, and gets only what has changed. */
  private move(): void {
    if (this.hasMoved) return;
    this.hasMoved = true;
    this.large.use();
    void this.large.component.started.then(() => this.small.server.component.stop());
  }
}
