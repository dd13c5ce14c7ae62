import { exportsOf, resolvedExports, type Entries } from '@tribune/config-entry';
import { StoredEntries } from '@tribune/config-entry/stored-entries';
import { ExportedMesh } from '@tribune/mesh';
import type { Clock } from '@tribune/platform';
import {
  gatewayIdentity,
  isWildcard,
  partitionOfName,
  PEER_MESH,
  peeredServerName,
  serviceIdentity,
  type CheckServiceNode,
  type PeerService,
} from '@tribune/model';
import { PEER_MESSAGE_BYTES_MAX, PEER_RESOURCES } from '@tribune/protocol';
import { serviceHealth, serviceIndex, type ReadTables, type WatchKey } from '@tribune/state-store';
import { localName, type StoredName } from '@tribune/tenancy';
import { exportedGateway, exportedInstance } from './exported-instance';
import { exportedName } from './exported-name';
import { sidecarOf } from './imports';
import type { OwnResource } from './session';

/** Services that the configuration entry exports to a peer. `services` are those that a wildcard stands for. */
export function namedExports(
  tables: ReadTables,
  peer: StoredName,
  services: readonly StoredName[] = [],
): readonly StoredName[] {
  return exportedIn(new StoredEntries(tables), peer, services);
}

function exportedIn(entries: Entries, peer: StoredName, services: readonly StoredName[]): readonly StoredName[] {
  const all = resolvedExports(entries, partitionOfName(peer), services);
  return all.filter(({ Consumers }) => Consumers.Peers?.includes(localName(peer))).map(({ Service }) => Service);
}

/** The largest message that Consul takes, less what is around the resource. Bytes. */
const RESOURCE_BYTES_MAX = PEER_MESSAGE_BYTES_MAX - (64 << 10);

/**
 * For the mesh gateways here to learn whose certificates they are to trust. If they refused the first connection of a proxy, it would leave them
 * out for half a minute. Milliseconds.
 */
const TRUST_MS = 3_000;

interface Encoded {
  /** What it was made from: a different one is made again. */
  readonly version: readonly unknown[];
  readonly resource: OwnResource;
}

export interface OwnExports {
  readonly resources: readonly OwnResource[];
  /** With each change of the resources, one of these rows has changed. */
  readonly watch: readonly WatchKey[];
  /** They also change after this time. Milliseconds. */
  readonly changesAfterMs?: number | undefined;
}

/** What this cluster sends to a peer. Only what has changed is encoded again. */
export class Exporter {
  private encoded = new Map<string, Encoded>();
  /** When the authorities of the peer became known. */
  private trustedMs: number | undefined;

  constructor(
    private readonly peer: StoredName,
    private readonly datacenter: string,
    private readonly clock: Pick<Clock, 'monotonicMs'>,
    /** Is told of services that are too large to be sent. */
    private readonly tooLarge: (service: string, bytes: number) => void,
  ) {}

  in(tables: ReadTables): OwnExports {
    const partition = partitionOfName(this.peer);
    const mesh = new ExportedMesh({ tables, datacenter: this.datacenter }, partition);
    const before = this.encoded;
    this.encoded = new Map();
    const keep = (type: OwnResource['type'], id: string, version: readonly unknown[], encode: () => Buffer): void => {
      const key = `${type}/${id}`;
      const known = before.get(key);
      const isSame =
        known?.version.length === version.length && known.version.every((part, at) => part === version[at]);
      this.encoded.set(key, isSame ? known! : { version, resource: this.resource(type, id, encode()) });
    };
    const { roots, trustDomain } = mesh.contactFor(this.peer);
    if (trustDomain !== '')
      keep('PeeringTrustBundle', 'roots', [trustDomain, roots.join()], () =>
        PEER_RESOURCES.PeeringTrustBundle.encode({
          ...{ TrustDomain: trustDomain, RootPEMs: roots.map(withNewline), ExportedPartition: partition },
        }),
      );
    // Entries are read only through `mesh`, which records what to watch.
    const { entries } = mesh.configuration;
    const names = exportedIn(entries, this.peer, exportsAll(entries, partition) ? allServices(mesh) : []);
    const watch = names.map((name) => `service/${name.toLowerCase()}`);
    for (const name of names) {
      const index = serviceIndex(tables, name, { connect: false, checks: true });
      keep('ExportedService', exportedName(name), [index, tables.services.hasNamed(name)], () => {
        const instances = serviceHealth(tables, name).value.filter(({ service }) => service.kind === '');
        return PEER_RESOURCES.ExportedService.encode({ Nodes: instances.map(exportedInstance) });
      });
    }
    const changesAfterMs = this.untrustedMs(mesh, before.size === 0);
    if (trustDomain !== '' && changesAfterMs === 0) this.addMesh(mesh, names, trustDomain, keep);
    keep('ExportedServiceList', 'exported-service-list', [names.join('\n')], () =>
      PEER_RESOURCES.ExportedServiceList.encode({ Services: names.map(exportedName) }),
    );
    return {
      resources: [...this.encoded.values()].map(({ resource }) => resource).filter(({ value }) => !isTooLarge(value)),
      watch: [...mesh.watch, ...watch],
      changesAfterMs: changesAfterMs || undefined,
    };
  }

  /** For how long proxies of the peer would be refused; undefined as long as its authorities are unknown. */
  private untrustedMs({ configuration }: ExportedMesh, isFirst: boolean): number | undefined {
    if (!configuration.row(PEER_MESH, this.peer)) return undefined;
    const nowMs = this.clock.monotonicMs();
    this.trustedMs ??= isFirst ? nowMs - TRUST_MS : nowMs;
    return Math.max(0, this.trustedMs + TRUST_MS - nowMs);
  }

  private addMesh(
    mesh: ExportedMesh,
    names: readonly StoredName[],
    trustDomain: string,
    keep: (type: 'ExportedService', id: string, version: readonly unknown[], encode: () => Buffer) => void,
  ): void {
    const gateways = mesh.catalog.meshGateways();
    if (gateways.length === 0) return;
    const rows = gateways.flatMap(({ node, service, checks }) => [node, service, ...checks]);
    for (const name of names) {
      const service = mesh.knownService(name);
      if (!service) continue;
      keep('ExportedService', sidecarOf(exportedName(name)), [service, ...rows], () =>
        PEER_RESOURCES.ExportedService.encode({ Nodes: this.gatewaysFor(service, gateways, trustDomain) }),
      );
    }
  }

  private gatewaysFor(
    { name, protocol, others = [], isDown = false }: PeerService,
    gateways: readonly CheckServiceNode[],
    domain: string,
  ) {
    const identities = [
      ...[name, ...others].map((one) => serviceIdentity(domain, this.datacenter, one)),
      gatewayIdentity(domain, this.datacenter, partitionOfName(name)),
    ];
    const serverName = peeredServerName(name, localName(this.peer), domain);
    return gateways.map((gateway, at) =>
      exportedGateway(gateway, at, { name: exportedName(name), protocol, serverName, identities, isDown }),
    );
  }

  private resource(type: OwnResource['type'], id: string, value: Buffer): OwnResource {
    if (isTooLarge(value)) this.tooLarge(id, value.length);
    return { type, id, value };
  }
}

const isTooLarge = ({ length }: Buffer): boolean => length > RESOURCE_BYTES_MAX;

export const hasWildcard = (tables: ReadTables, partition: string): boolean =>
  exportsAll(new StoredEntries(tables), partition);

const exportsAll = (entries: Entries, partition: string): boolean =>
  (exportsOf(entries, partition)?.Services ?? []).some(({ Name }) => isWildcard(Name));

/** Those of the catalog, and those that only entries define. */
const allServices = (mesh: ExportedMesh): readonly StoredName[] => [
  ...mesh.catalog.registeredServices().map(({ name }) => name),
  ...mesh.virtualServices,
];

const withNewline = (pem: string): string => (pem.endsWith('\n') ? pem : `${pem}\n`);
