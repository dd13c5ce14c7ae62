import type { Target } from '@tribune/config-entry';
import type { StoredName } from '@tribune/tenancy';
import { endpointOf } from '../endpoint/endpoint';
import { liveValue, type Derivation } from '../live-value';
import type { Surroundings } from '../surroundings';
import { acceptingFor, isLocal } from '../upstream/targets';
import type { Upstream, UpstreamTarget } from '../upstream/upstream';

/** Instances of a service that may be dialed by their own address, such as the members of a database cluster. */
export interface DirectTarget extends Pick<UpstreamTarget, 'sni' | 'spiffeIds' | 'trustDomain'> {
  readonly service: StoredName;
  readonly connectTimeoutNs: number;
  readonly addresses: readonly string[];
}

interface Owner {
  readonly target: Target;
  readonly upstream: Upstream;
  readonly modifyIndex: number;
}

/** An address that several instances have belongs to the one that was changed last. */
export function directTargets(upstreams: readonly Upstream[], surroundings: Surroundings): readonly DirectTarget[] {
  const owners = new Map<string, Owner>();
  for (const upstream of upstreams)
    for (const target of upstream.chain.targets.values()) {
      if (target.peer !== '' || upstream.targets.get(target.id)?.port) continue;
      for (const { address, modifyIndex } of dialedDirectly(target, surroundings)) {
        const owner = owners.get(address);
        if (!owner || owner.modifyIndex <= modifyIndex) owners.set(address, { target, upstream, modifyIndex });
      }
    }
  return byTarget(owners);
}

interface Dialed {
  readonly address: string;
  readonly modifyIndex: number;
}

const dialedDirectly = (target: Target, surroundings: Surroundings): readonly Dialed[] =>
  liveValue([target, 'dialed directly'], DIALED, target, surroundings).value;

const DIALED: Derivation<Target, readonly Dialed[]> = {
  isLocal,
  compute: (target, surroundings) =>
    (acceptingFor(target, surroundings).instances ?? []).flatMap((instance) => {
      const { proxy, modifyIndex } = instance.service;
      const settings = proxy?.TransparentProxy as { readonly DialedDirectly?: boolean } | undefined;
      return target.isDialedDirectly || settings?.DialedDirectly
        ? { address: endpointOf(instance).address, modifyIndex }
        : [];
    }),
  shapeOf: (dialed) => dialed,
};

function byTarget(owners: ReadonlyMap<string, Owner>): readonly DirectTarget[] {
  const targets = new Map<Target, DirectTarget & { readonly addresses: string[] }>();
  for (const [address, { target, upstream }] of owners) {
    const known = targets.get(target);
    if (known) known.addresses.push(address);
    else {
      const { sni, spiffeIds, trustDomain } = upstream.targets.get(target.id)!;
      const { service, connectTimeoutNs } = target;
      targets.set(target, { service, connectTimeoutNs, sni, spiffeIds, trustDomain, addresses: [address] });
    }
  }
  return [...targets.values()];
}
