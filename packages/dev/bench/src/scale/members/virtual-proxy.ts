import type { SecureContext } from 'node:tls';
import { joinHostPort, systemRandom } from '@tribune/platform';
import type { Api } from '../api';
import {
  changeIn,
  DATABASE,
  nodeOf,
  portsOf,
  proxyOf,
  secretOf,
  SERVERS,
  serviceAt,
  serviceCount,
  type Plan,
} from '../plan';
import type { Member } from './member';
import { XdsConnection, type XdsResponse } from './xds-connection';

const URL = 'type.googleapis.com/envoy';
const CLUSTERS = `${URL}.config.cluster.v3.Cluster`;
const ENDPOINTS = `${URL}.config.endpoint.v3.ClusterLoadAssignment`;
const LISTENERS = `${URL}.config.listener.v3.Listener`;
const SECRETS = `${URL}.extensions.transport_sockets.tls.v3.Secret`;

/** These are the limits of Envoy's back-off. */
const RETRY_MS = 500;
const RETRY_MAX_MS = 30_000;

/**
 * A sidecar under consul-dataplane. It asks for clusters, secrets, endpoints and listeners in Envoy's order and acknowledges each
 * response. After the end of a stream it tells another server which versions it has.
 */
export class VirtualProxy implements Member {
  isReady = false;
  change = 0;
  readonly lostSessions = 0;
  private place = systemRandom.integer(SERVERS.length);
  private version = 1;
  private failures = 0;
  private connection: XdsConnection | undefined;
  /** The versions that it has, by type and name. */
  private versions: Record<string, Record<string, string>> = {};
  private readonly asked = new Set<string>();

  constructor(
    private readonly plan: Plan,
    private readonly member: number,
    private readonly secureContext: SecureContext,
    private readonly api: Api,
  ) {}

  get server(): number | undefined {
    return this.isReady ? this.place : undefined;
  }

  async start(): Promise<void> {
    this.connect();
  }

  /** The first proxy of each service is replaced. */
  async deploy(): Promise<void> {
    const { plan, member, api } = this;
    if (member >= serviceCount(plan)) return;
    const { Node, Service } = proxyOf(plan, member, this.version++);
    const { connection } = this;
    this.connection = undefined;
    this.isReady = false;
    this.versions = {};
    connection?.close();
    await api.write('PUT', '/catalog/register', proxyOf(plan, member, this.version));
    await api.write('PUT', '/catalog/deregister', { Node, ServiceID: Service.ID });
    if (!this.connection) this.connect();
  }

  private connect(): void {
    const { plan, member, secureContext } = this;
    const service = serviceAt(plan, member);
    const address = joinHostPort(SERVERS[this.place]!, portsOf(plan).grpc_tls);
    const connection: XdsConnection = new XdsConnection(
      { address, token: secretOf(service), secureContext },
      {
        received: (response) => connection === this.connection && this.receive(connection, response),
        closed: () => connection === this.connection && this.reconnect(),
      },
    );
    this.connection = connection;
    this.asked.clear();
    const node = {
      id: proxyOf(plan, member, this.version).Service.ID,
      cluster: service,
      metadata: { fields: { node_name: { stringValue: nodeOf(plan, member) } } },
      userAgentName: 'envoy',
      userAgentBuildVersion: { version: { majorNumber: 1, minorNumber: 35, patch: 3 } },
    };
    this.ask(CLUSTERS, { node });
  }

  private reconnect(): void {
    this.isReady = false;
    this.connection = undefined;
    this.place = (this.place + 1 + systemRandom.integer(SERVERS.length - 1)) % SERVERS.length;
    const delayMs = Math.min(RETRY_MAX_MS, RETRY_MS * 2 ** this.failures++) * systemRandom.next();
    setTimeout(() => this.connection ?? this.connect(), delayMs);
  }

  private ask(typeUrl: string, more: object = {}): void {
    if (this.asked.has(typeUrl)) return;
    this.asked.add(typeUrl);
    this.connection!.send({ typeUrl, initialResourceVersions: this.versions[typeUrl], ...more });
  }

  private receive(connection: XdsConnection, { typeUrl, nonce, resources, removedResources }: XdsResponse): void {
    const versions = (this.versions[typeUrl] ??= {});
    for (const name of removedResources) delete versions[name];
    for (const { name, version, resource } of resources) {
      versions[name] = version;
      if (typeUrl === ENDPOINTS && name.startsWith(`${DATABASE}.`))
        this.change = changeIn(Buffer.from(resource!.value).toString('latin1'));
    }
    if (typeUrl === CLUSTERS) {
      this.ask(SECRETS);
      this.ask(ENDPOINTS, { resourceNamesSubscribe: Object.keys(versions).filter((name) => name !== 'local_app') });
    }
    connection.send({ typeUrl, responseNonce: nonce });
    if (typeUrl === SECRETS) this.ask(LISTENERS);
    if (typeUrl !== LISTENERS) return;
    this.isReady = true;
    this.failures = 0;
  }
}
