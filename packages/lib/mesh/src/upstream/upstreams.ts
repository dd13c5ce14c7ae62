import { ChainError } from '@tribune/config-entry';
import { portNameOf, resourceName } from '@tribune/model';
import { isService, type RegisteredUpstream } from '../registration/registration';
import type { Surroundings } from '../surroundings';
import { ownFunction } from './function';
import { resolveUpstream } from './resolve-upstream';
import type { Binding, BoundUpstream, Upstream, WantedUpstream } from './upstream';

/** Upstreams that could be resolved, and why others are missing. */
export interface Resolved<T> {
  readonly upstreams: readonly T[];
  readonly problems: readonly string[];
}

/** The upstreams for which a proxy has registered a listener. */
export function boundUpstreams(
  registered: readonly RegisteredUpstream[],
  surroundings: Surroundings,
): Resolved<BoundUpstream> {
  const wanted = surroundings.configuration.once([registered, 'wanted'], () =>
    registered.flatMap((one) => {
      const binding = bindingOf(one);
      return binding ? [surroundings.configuration.shared({ ...wantedUpstream(one, surroundings), binding })] : [];
    }),
  );
  return resolveAll(wanted, surroundings);
}

/**
 * Keeps further members of what is wanted, if `more` does not replace them. The same wanted upstream gives the same result
 * until something changes for it.
 */
export function resolveAll<T extends WantedUpstream>(
  wanted: readonly T[],
  surroundings: Surroundings,
  more: (one: T) => Partial<T> = () => ({}),
): Resolved<T & Upstream> {
  const upstreams: (T & Upstream)[] = [];
  const problems: string[] = [];
  for (const one of wanted)
    try {
      upstreams.push(
        surroundings.configuration.once([one, 'resolved'], () => ({ ...resolved(one, surroundings), ...more(one) })),
      );
    } catch (error) {
      if (!(error instanceof ChainError)) throw error;
      problems.push(`upstream ${JSON.stringify(one.id)}: ${error.message}`);
    }
  return { upstreams, problems };
}

const resolved = <T extends WantedUpstream>(one: T, surroundings: Surroundings): T & Upstream => ({
  ...one,
  ...resolveUpstream(one, surroundings),
  function: one.peer || one.isQuery ? undefined : ownFunction(one.service, surroundings),
});

const wantedUpstream = (one: RegisteredUpstream, { sources }: Surroundings): WantedUpstream => ({
  id: upstreamId(one),
  service: isService(one) ? portNameOf(one.DestinationName, one.DestinationPort) : one.DestinationName,
  datacenter: one.Datacenter || sources.datacenter,
  peer: one.DestinationPeer,
  isQuery: !isService(one),
  settings: one.Config,
  gatewayMode: one.MeshGateway.Mode,
});

/** Consul's name of an upstream: dashboards rest on it. */
export function upstreamId(one: RegisteredUpstream): string {
  const { DestinationType, DestinationName, DestinationPeer, DestinationPort, Datacenter } = one;
  const name = isService(one) ? DestinationName : `${DestinationType}:${DestinationName}`;
  const id = upstreamIdOf(name, { peer: DestinationPeer, datacenter: Datacenter });
  return DestinationPort === '' ? id : `${id}${id.includes('?') ? '&' : '?'}port=${DestinationPort}`;
}

export function upstreamIdOf(
  service: string,
  { peer = '', datacenter = '' }: Partial<Record<'peer' | 'datacenter', string>>,
) {
  const name = resourceName(service);
  if (peer !== '') return `${name}?peer=${peer}`;
  return datacenter === '' ? name : `${name}?dc=${datacenter}`;
}

/** What is registered for a service; `*` is for all others. */
export const registeredFor = (
  service: string,
  { Upstreams }: { readonly Upstreams?: readonly RegisteredUpstream[] | null | undefined },
  peer = '',
): RegisteredUpstream | undefined =>
  Upstreams?.find(
    ({ DestinationName, DestinationPort, DestinationPeer }) =>
      portNameOf(DestinationName, DestinationPort) === service && DestinationPeer === peer,
  );

/** Undefined for those that only a transparent proxy uses. */
function bindingOf(one: RegisteredUpstream): Binding | undefined {
  if (one.LocalBindPort !== 0) return { address: one.LocalBindAddress, port: one.LocalBindPort };
  if (one.LocalBindSocketPath === '') return undefined;
  return { socketPath: one.LocalBindSocketPath, socketMode: one.LocalBindSocketMode };
}
