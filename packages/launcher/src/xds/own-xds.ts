import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { RelayOptions } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import { makeSocketFolder } from '../host/temporary-folder';
import { InlineComponent, type Component } from '../components/component';
import { ProcessComponent } from '../components/process-component';
import { xdsArguments } from './process-arguments';
import { xdsEnvironment } from './process-environment';
import { ProxyServer, type ProxyClient } from './proxy-server';
import { SmallMesh, type OwnData } from './small-mesh';

export interface OwnXdsOptions {
  /** `host:port` of the state of this server. */
  readonly state: () => string;
  /** With access control: a token with all permissions. */
  readonly secret: () => string;
  /** If the state of this server is in this process. */
  readonly data?: OwnData;
}

const BUNDLED = join(__dirname, 'xds.js');
const PROGRAM = existsSync(BUNDLED) ? BUNDLED : join(__dirname, '../../dist/xds/main.js');

/**
 * What configures Envoy proxies on a server. It starts with the first stream of a proxy: those of client agents come to any server, and
 * they keep their configuration while they wait. The agent serves a small mesh itself. For a larger one it starts a process with a copy
 * of the state, and all proxies move there.
 */
export class OwnXds {
  readonly components: readonly Component[];
  /** Has the streams of proxies answered. */
  readonly relay: RelayOptions = { client: () => this.client(), isPatient: true };
  private readonly small: { readonly mesh: SmallMesh; readonly server: ProxyServer } | undefined;
  private readonly large: ProxyServer;
  private readonly process: ProcessComponent;
  private readonly dataPath: string;
  private readonly hasTls: boolean;
  private folder: string | undefined;
  private hasMoved = false;

  constructor(input: CompositionInput, { state, secret, data }: OwnXdsOptions) {
    const { config, identity, ports, security } = input;
    this.dataPath = identity.dataPath;
    this.hasTls = security.internalRpc !== 'plain';
    const socket = (): string => this.socket('xds');
    this.process = new ProcessComponent(
      {
        name: 'xds',
        main: PROGRAM,
        args: () => xdsArguments(config, state(), socket()),
        listensAt: () => ({ path: socket() }),
        env: () => xdsEnvironment(config, secret()),
      },
      ports.clock,
    );
    this.large = new ProxyServer(this.process, socket);
    if (data) this.small = this.inAgent(new SmallMesh(input, { state, secret, data }));
    this.components = [...(this.small ? [this.small.server.component] : []), this.large.component];
  }

  reloadCertificates(): void {
    if (this.hasTls) this.process.reloadCertificates();
  }

  /** After the components have stopped. */
  close(): void {
    this.small?.server.close();
    this.large.close();
    if (this.folder !== undefined) rmSync(this.folder, { recursive: true, force: true });
  }

  private inAgent(mesh: SmallMesh): NonNullable<typeof this.small> {
    const socket = (): string => this.socket('small');
    const component = new InlineComponent('small-mesh', () => mesh.server(socket(), () => this.move()));
    return { mesh, server: new ProxyServer(component, socket) };
  }

  private client(): ProxyClient {
    if (!this.hasMoved && this.small?.mesh.hasRoom) return this.small.server.use();
    this.move();
    return this.large.use();
  }

  /** The streams end here when the process can take them. Envoy connects again, and gets only what has changed. */
  private move(): void {
    if (this.hasMoved) return;
    this.hasMoved = true;
    this.large.use();
    void this.large.component.started.then(() => this.small?.server.component.stop());
  }

  private socket(name: string): string {
    return join((this.folder ??= makeSocketFolder(this.dataPath)), `${name}.sock`);
  }
}
