import type { AuditSink, BootstrapReset } from '@tribune/catalog-api';
import type { AgentConfig, PieceName } from '@tribune/config';
import { savedClusters } from '@tribune/enrolment/agent';
import { LEVEL, levelOf, levelTags, type Member } from '@tribune/model';
import { BUILD, DiskFiles, joinHostPort, type Readiness, type StateFiles } from '@tribune/platform';
import type { AgentTokenName, ApiAddress, ComponentStatus, ControlApi } from '@tribune/protocol';
import type { Component } from '../components/component';
import type { AgentTokenStore } from '../composition/agent-token-store';
import type { AgentPorts, Composition, PreparedReload } from '../composition/composition';
import type { NodeLink } from '../composition/node-link';
import { ownApi } from '../composition/own-api';
import type { AgentSecurity } from '../composition/security';
import { auditFiles } from '../host/audit-files';
import type { AgentIdentity } from '../options/identity';
import { componentMetric, statusesOf, type ProgramStatus } from './component-status';

/** The part of an agent that runs in this process. Its operations concern no other program. */
export interface LocalAgent extends ControlApi {
  readonly config: AgentConfig;
  readonly identity: AgentIdentity;
  readonly ports: AgentPorts;
  readonly security: AgentSecurity;
  readonly tokens: AgentTokenStore;
  /** This is known from the start on. */
  composition(): Composition;
  readiness(): Readiness;
  prepareReload(): Promise<PreparedReload>;
}

/** A node whose state is in this process, as that of a combined agent is. The other roles extend it. */
export class LocalNode implements NodeLink, ControlApi {
  readonly files: StateFiles = new DiskFiles();
  private sink: AuditSink | undefined;

  constructor(protected readonly agent: LocalAgent) {
    componentMetric(agent.ports.metrics, () => this.measured());
  }

  get directory(): string {
    return this.agent.identity.dataPath;
  }

  get isFirstApi(): boolean {
    const { here, processes } = this.agent.config.pieces;
    return here.includes('catalog-api') || 'catalog-api' in processes;
  }

  get hasDuties(): boolean {
    return this.agent.config.pieces.here.includes('catalog-api');
  }

  get bootstrapReset(): BootstrapReset | undefined {
    return undefined;
  }

  /** Whether this process runs `snapshot_agent`. */
  get savesSnapshots(): boolean {
    return this.isFirstApi;
  }

  /** These start after the components of this process, and stop before them. */
  steps(): readonly Component[] {
    return [];
  }

  /** Where this process reaches the node's HTTP API. */
  api(): ApiAddress {
    const { config, security } = this.agent;
    return ownApi(config, this.agent.composition().listening(), security.https);
  }

  savedClusters(): readonly string[] {
    return savedClusters(this.agent.identity.dataPath);
  }

  audit(): AuditSink | undefined {
    return (this.sink ??= auditFiles(this.agent.config.audit, this.agent.ports.logger));
  }

  components(): readonly ComponentStatus[] {
    return statusesOf({ ...this.ownStatus(), isOwner: true });
  }

  addressesOf(name: PieceName): readonly string[] {
    return [this.agent.config.pieces.addresses[name]];
  }

  isOtherServer(_address: string): boolean {
    return false;
  }

  tagsOf(configured: Member['tags']): Member['tags'] {
    return configured;
  }

  follow(_listener: () => void): () => void {
    return () => undefined;
  }

  /** A reload has read `max_cluster_level`. */
  async holdLevel(levelMax: number): Promise<void> {
    const { mode, pieces } = this.agent.config;
    if (mode !== 'server' || !pieces.here.includes('gossip')) return;
    const { membership } = this.agent.composition();
    const { tags } = await membership.localMember();
    const next = { ...tags, ...levelTags(levelMax) };
    if (levelOf(next) !== levelOf(tags)) await membership.setTags(next);
  }

  reload(): Promise<readonly string[]> {
    return this.agent.reload();
  }

  leave(): Promise<void> {
    return this.agent.leave();
  }

  setToken(name: AgentTokenName, secret: string): Promise<void> {
    return this.agent.setToken(name, secret);
  }

  /** The components that the metric of this process counts. */
  protected measured(): readonly ComponentStatus[] {
    return [];
  }

  protected ownStatus(): ProgramStatus {
    const { config } = this.agent;
    const readiness = this.agent.readiness();
    return {
      kinds: config.pieces.here,
      version: BUILD.version,
      level: LEVEL,
      problem: readiness.ready ? '' : readiness.reason,
      addresses: { ...publicAddressesOf(config), ...this.agent.composition().pieceAddresses() },
    };
  }
}

/** Returns the first address of each port, by its name in `ports`. */
function publicAddressesOf(config: AgentConfig): Readonly<Record<string, string>> {
  const { http, https, grpc, grpcTls, dns, serfLan, serfWan, serverRpc } = config;
  const places = {
    http: http[0],
    https: https[0],
    grpc: grpc[0],
    grpc_tls: grpcTls[0],
    dns: dns[0],
    serf_lan: { host: config.advertiseHost, port: serfLan.port },
    serf_wan: serfWan && { host: config.advertiseWanHost, port: serfWan.port },
    server: serverRpc,
  };
  return Object.fromEntries(
    Object.entries(places).flatMap(([name, at]) =>
      at && 'port' in at ? [[name, joinHostPort(at.host, at.port)]] : [],
    ),
  );
}
