import { PEER_RESOURCES, type InstanceRecord } from '@tribune/protocol';
import { DEFAULT_NAME, tenantNameProblem, withSuffix, type StoredName } from '@tribune/tenancy';
import type { OwnResource } from './session';

/** What is to be stored of what a peer exports. */
export type ImportChange =
  | { readonly kind: 'services'; readonly names: readonly string[] }
  | { readonly kind: 'instances'; readonly service: string; readonly instances: readonly InstanceRecord[] }
  | {
      readonly kind: 'trust';
      readonly trustDomain: string;
      readonly roots: readonly string[];
      readonly partition?: string;
    }
  | { readonly kind: 'servers'; readonly addresses: readonly string[] };

type Instances = ImportChange & { readonly kind: 'instances' };

/** Of all services of a peer: they are in the memory of every server. */
const INSTANCES_MAX = 100_000;

const SIDECAR = '-sidecar-proxy';
/** What stands for the proxies of a service: the mesh gateways in front of them. */
export const sidecarOf = (service: string): string => `${service}${SIDECAR}`;

/** The same for a stored name. */
export const storedSidecarOf = (service: StoredName): StoredName => withSuffix(service, SIDECAR);

/**
 * What one stream brings, in an order in which it can be stored. Only services in the list of exported services count, and those that arrive before the list are
 * kept until it names them.
 */
export class Imports {
  private names: ReadonlySet<string> = new Set();
  private readonly unlisted = new Map<string, Instances>();
  /** Instances by service. */
  private readonly counts = new Map<string, number>();
  /** It has arrived, and is not stored yet. */
  private list: ImportChange | undefined;

  /** `isWaiting`: reads fail until a list is stored. It then waits for its services, which Consul sends after it, or they would look empty. */
  constructor(private isWaiting = false) {}

  take({ type, id, value }: OwnResource): readonly ImportChange[] {
    switch (type) {
      case 'ExportedService':
        return this.takeService(id, PEER_RESOURCES.ExportedService.decode(value).Nodes ?? []);
      case 'ExportedServiceList':
        return this.takeNames(PEER_RESOURCES.ExportedServiceList.decode(value).Services ?? []);
      case 'PeeringTrustBundle': {
        const {
          TrustDomain = '',
          RootPEMs = [],
          ExportedPartition: partition = '',
        } = PEER_RESOURCES.PeeringTrustBundle.decode(value);
        const isOther = partition !== DEFAULT_NAME && tenantNameProblem(partition) === undefined;
        return [
          {
            kind: 'trust',
            trustDomain: TrustDomain,
            roots: RootPEMs,
            ...(isOther && { partition: partition.toLowerCase() }),
          },
        ];
      }
      case 'PeeringServerAddresses': {
        const { Addresses = [] } = PEER_RESOURCES.PeeringServerAddresses.decode(value);
        return Addresses.length > 0 ? [{ kind: 'servers', addresses: Addresses }] : [];
      }
    }
  }

  /** Returns the list if it has waited. A peer sends no service that is too large. */
  stopWaiting(): readonly ImportChange[] {
    const { list } = this;
    this.list = undefined;
    if (list) this.isWaiting = false;
    return list ? [list] : [];
  }

  private dueList(): readonly ImportChange[] {
    if (!this.list || (this.isWaiting && this.names.values().some((name) => !this.counts.has(name)))) return [];
    return this.stopWaiting();
  }

  private takeService(service: string, instances: readonly InstanceRecord[]): readonly ImportChange[] {
    this.counts.set(service, instances.length);
    if (this.total > INSTANCES_MAX) throw new Error(`the peer exports more than ${INSTANCES_MAX} instances`);
    const change = { kind: 'instances', service, instances } as const;
    if (this.isListed(service)) return [change, ...this.dueList()];
    this.unlisted.set(service, change);
    return [];
  }

  private takeNames(names: readonly string[]): readonly ImportChange[] {
    this.names = new Set(names);
    const listed = [...this.unlisted.values()].filter(({ service }) => this.isListed(service));
    for (const { service } of listed) this.unlisted.delete(service);
    this.list = { kind: 'services', names };
    return [...listed, ...this.dueList()];
  }

  private get total(): number {
    let total = 0;
    for (const count of this.counts.values()) total += count;
    return total;
  }

  private isListed(service: string): boolean {
    return this.names.has(service) || (service.endsWith(SIDECAR) && this.names.has(service.slice(0, -SIDECAR.length)));
  }
}
