import { rmSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import type { AgentConfig } from '@tribune/config';
import type { OfferedStream, RelayOptions } from '@tribune/protocol';
import { localSocket } from '@tribune/platform/system';
import type { CompositionInput } from '../composition/composition';
import { makeSocketFolder } from '../host/temporary-folder';
import { InlineComponent, type Component } from '../components/component';
import { ENVOY_PATH } from './envoy-method';
import { expectsProxies } from './mesh-size';
import { ProxyServer, type ProxyClient } from './proxy-server';
import { SmallMesh, type OwnData } from './small-mesh';
import { XdsWorkers } from './xds-workers';

export interface OwnXdsOptions {
  /** `host:port` of the state of this server. */
  readonly state: () => string;
  /** With access control: a token with all permissions. */
  readonly secret: () => string;
  /** Returns false until the server has caught up with a leader. */
  readonly canCheckTokens: () => boolean;
  readonly data: OwnData;
}

/**
 * What configures Envoy proxies on a server. It starts with the first stream of a proxy: those of client agents come to any server, and
 * they keep their configuration while they wait. The agent serves a small mesh itself. For a larger one it starts processes with a copy
 * of the state, and all proxies move there. With hundreds of registered proxies, the first process starts before they connect.
 */
export class OwnXds {
  readonly components: readonly Component[];
  /** Has the streams of proxies answered. */
  readonly relay: RelayOptions = { client: () => this.client(), isPatient: true, take: (stream) => this.take(stream) };
  private readonly small: { readonly mesh: SmallMesh; readonly server: ProxyServer };
  private readonly large: ProxyServer;
  private readonly workers: XdsWorkers;
  private readonly dataPath: string;
  private readonly hasTls: boolean;
  private readonly stopFollowing: () => void;
  private inForce: AgentConfig;
  private folder: string | undefined;
  private hasMoved = false;
  /** Those with which the small mesh has started, if it has. */
  private smallRecursors: AgentConfig['dnsRecursors'] | undefined;

  constructor(input: CompositionInput, { state, secret, canCheckTokens, data }: OwnXdsOptions) {
    const { identity, security } = input;
    this.inForce = input.config;
    this.dataPath = identity.dataPath;
    this.hasTls = security.internalRpc !== 'plain';
    this.workers = new XdsWorkers(input, {
      state,
      secret,
      canCheckTokens,
      socket: (name) => this.socket(name),
      view: data.view,
      inForce: () => this.inForce,
    });
    if (input.config.keys.cluster_ca) security.followIssued(() => this.workers.reloadCertificates());
    this.large = this.workers.servers[0]!;
    this.small = this.inAgent(new SmallMesh(input, { state, secret, data, hasCaughtUp: canCheckTokens }));
    this.components = [this.small.server, ...this.workers.servers].map(({ component }) => component);
    this.stopFollowing = data.view.follow(() => expectsProxies(data.view.tables) && this.large.component.use(), []);
  }

  reload(next: AgentConfig): void {
    this.inForce = next;
    // Only a process of its own can start again with other settings.
    if (this.smallRecursors && !isDeepStrictEqual(this.smallRecursors, next.dnsRecursors)) this.move();
    if (this.hasTls) this.workers.reloadCertificates();
  }

  /** After the components have stopped. */
  close(): void {
    this.stopFollowing();
    this.small.server.close();
    this.workers.close();
    if (this.folder !== undefined) rmSync(this.folder, { recursive: true, force: true });
  }

  private inAgent(mesh: SmallMesh): typeof this.small {
    const socket = (): string => this.socket('small');
    const component = new InlineComponent('small-mesh', () => {
      this.smallRecursors = this.inForce.dnsRecursors;
      return mesh.server(socket(), this.inForce, () => this.move());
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

  private socket(name: string): string {
    return localSocket((this.folder ??= makeSocketFolder(this.dataPath)), `${name}.sock`);
  }
}
