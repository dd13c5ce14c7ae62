import { extensionsFor, jwtProvider, meshOf, type Extension, type Mesh } from '@tribune/config-entry';
import type { Locality, ServiceInstance } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import { ownHosts, type OwnHosts } from './own-hosts';
import type { AccessLogs, Registration } from './registration/registration';
import type { ProxySettings } from './registration/settings';
import type { Surroundings } from './surroundings';
import type { Trust } from './trust';

/** What proxies and gateways have in common. */
export interface CommonState extends Trust {
  /** Proxies have the same object here while they differ in nothing else here but `address` and `port`. */
  readonly revision: object;
  /** The service that its certificate names. */
  readonly identity: StoredName;
  readonly datacenter: string;
  /** Whether namespaces and admin partitions are enabled. */
  readonly hasTenants: boolean;
  /** Where it runs, if that is known. */
  readonly locality: Locality | null;
  /** Where it accepts connections. An empty address stands for all. */
  readonly address: string;
  readonly port: number;
  /** Of its machine. */
  readonly hosts: OwnHosts;
  /** In lower case: `tcp`, `http`, `http2` or `grpc`. */
  readonly protocol: string;
  readonly settings: ProxySettings;
  readonly accessLogs: AccessLogs;
  /** To be applied in this order. */
  readonly extensions: readonly Extension[];
  /** Settings of the whole mesh. */
  readonly mesh: Mesh | undefined;
  readonly isAllowedByDefault: boolean;
}

/** What the proxies of a service at one place share. */
export type SharedState = Omit<CommonState, 'address' | 'port'>;

export type Place = Pick<CommonState, 'hosts' | 'locality'>;

export function placeOf(instance: ServiceInstance, { catalog }: Surroundings): Place {
  const node = catalog.node(instance.node);
  return { hosts: ownHosts(node), locality: instance.locality ?? node?.locality ?? null };
}

export function sharedState(registration: Registration, place: Place, surroundings: Surroundings): SharedState {
  const { configuration, sources, trust } = surroundings;
  const { identity, Config: settings, AccessLogs: accessLogs } = registration;
  return configuration.once(`shared state ${JSON.stringify([identity, settings, accessLogs, place])}`, () => {
    // The resources of gateways name the providers, so a change of one needs another revision.
    configuration.rows(jwtProvider.kind);
    return {
      ...trust,
      ...place,
      revision: {},
      identity,
      datacenter: sources.datacenter,
      hasTenants: configuration.hasTenants,
      protocol: settings.Protocol.toLowerCase() || 'tcp',
      settings,
      accessLogs,
      extensions: extensionsFor(identity, configuration.entries),
      mesh: meshOf(configuration.entries, configuration.partition),
      isAllowedByDefault: sources.isAllowedByDefault,
    };
  });
}
