import {
  isHttpLike,
  mutualTlsMode,
  rateLimitsOf,
  type InstanceRateLimits,
  type Intention,
  type JwtProvider,
} from '@tribune/config-entry';
import type { ServiceInstance } from '@tribune/model';
import { placeOf, sharedState, type CommonState, type Place } from '../common-state';
import { registrationOf, type Registration } from '../registration/registration';
import { intentionsFor } from '../intentions';
import { jwtProvidersIn } from '../jwt-providers';
import type { OwnHosts } from '../own-hosts';
import { callingPeers } from '../peering/calling-peers';
import type { Peer } from '../peering/peers';
import type { Surroundings } from '../surroundings';
import type { BoundUpstream } from '../upstream/upstream';
import { boundUpstreams } from '../upstream/upstreams';
import { exposedChecks, exposedPaths, type ExposedPath } from './exposed-paths';
import { defaultPortName, localPorts, type LocalPort } from './local-ports';
import { transparentProxy, type TransparentProxy } from './transparent-proxy';

/** Where the proxy's own service listens. */
export interface LocalService {
  readonly address: string;
  readonly port: number;
  /** Unix socket in the place of address and port, or ''. */
  readonly socketPath: string;
}

/** The proxy beside one instance of a service. */
export interface Sidecar extends CommonState {
  readonly kind: 'connect-proxy';
  /** Sidecars have the same object here while they differ only in their upstreams, `address`, `port` and `exposedPaths`. */
  readonly inboundRevision: object;
  /** This object stays the same while nothing but the upstreams of this sidecar changes. */
  readonly ownRevision: object;
  readonly local: LocalService;
  /** Further ports of the service. */
  readonly ports: readonly LocalPort[];
  /** Who may connect to the service. The first one that matches decides. */
  readonly intentions: readonly Intention[];
  /** Peered clusters whose services may call this one. */
  readonly callingPeers: readonly Peer[];
  readonly jwtProviders: readonly JwtProvider[];
  readonly exposedPaths: readonly ExposedPath[];
  readonly upstreams: readonly BoundUpstream[];
  readonly transparent: TransparentProxy | undefined;
  /** Callers without a certificate may connect to the service's own port, while it moves into the mesh. */
  readonly isPermissive: boolean;
  /** Of requests to the service. */
  readonly rateLimits: InstanceRateLimits | undefined;
  /** Why some of the configuration has no effect. */
  readonly problems: readonly string[];
}

const NONE: readonly never[] = [];
const WITHOUT_REQUESTS = 'RateLimits of service-defaults have no effect, as the protocol of the service is not HTTP';

type Own = Pick<Sidecar, 'address' | 'port' | 'exposedPaths' | 'ownRevision'>;
type Outbound = Pick<Sidecar, 'upstreams' | 'transparent' | 'problems'>;
type Inbound = Omit<Sidecar, keyof Own | keyof Outbound> & Pick<Sidecar, 'problems'>;

/** The inbound and the outbound half are each computed once for all sidecars that are registered alike. */
export function sidecarState(instance: ServiceInstance, surroundings: Surroundings): Sidecar {
  const { configuration } = surroundings;
  const { registration, whole } = configuration.once([instance, 'sidecar'], () => ownPart(instance, surroundings));
  const outbound = configuration.once([registration, 'outbound'], () => outboundPart(registration, surroundings));
  const problems = [...registration.problems, ...outbound.problems, ...whole.problems];
  // V8 copies a single spread object much faster than several.
  return { ...whole, upstreams: outbound.upstreams, transparent: outbound.transparent, problems };
}

/** Returns the sidecar without its upstreams. */
function ownPart(
  instance: ServiceInstance,
  surroundings: Surroundings,
): { readonly registration: Registration; readonly whole: Sidecar } {
  const { configuration } = surroundings;
  const registration = registrationOf(instance, configuration);
  const place = placeOf(instance, surroundings);
  const inbound = configuration.once([registration, `inbound ${JSON.stringify(place)}`], () =>
    inboundPart(registration, place, surroundings),
  );
  const paths = [...exposedPaths(registration), ...exposedChecks(instance, registration, surroundings)];
  const own = { address: instance.address, port: instance.port, exposedPaths: paths, ownRevision: {} };
  return { registration, whole: { ...inbound, ...own, upstreams: NONE, transparent: undefined } };
}

function inboundPart(registration: Registration, place: Place, surroundings: Surroundings): Inbound {
  const { configuration } = surroundings;
  const { entries } = configuration;
  const shared = sharedState(registration, place, surroundings);
  const rateLimits = rateLimitsOf(defaultPortName(registration), entries);
  return {
    kind: 'connect-proxy',
    ...shared,
    inboundRevision: {},
    local: localService(registration, shared.hosts),
    ports: localPorts(registration, surroundings),
    intentions: intentionsFor(defaultPortName(registration), surroundings),
    callingPeers: callingPeers(registration.identity, surroundings),
    jwtProviders: jwtProvidersIn(configuration),
    isPermissive: registration.Mode === 'transparent' && mutualTlsMode(registration.identity, entries) === 'permissive',
    rateLimits,
    problems: rateLimits && !isHttpLike(shared.protocol) ? [WITHOUT_REQUESTS] : NONE,
  };
}

function outboundPart(registration: Registration, surroundings: Surroundings): Outbound {
  const bound = boundUpstreams(registration.Upstreams ?? NONE, surroundings);
  const virtual = registration.Mode === 'transparent' ? transparentProxy(registration, surroundings) : undefined;
  return {
    upstreams: bound.upstreams,
    transparent: virtual?.transparent,
    problems: [...bound.problems, ...(virtual?.problems ?? NONE)],
  };
}

const localService = (registration: Registration, { loopback }: OwnHosts): LocalService => ({
  address: registration.LocalServiceAddress || loopback,
  port: registration.LocalServicePort,
  socketPath: registration.LocalServiceSocketPath,
});
