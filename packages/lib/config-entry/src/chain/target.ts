import type { ValueOf } from '@tribune/http-api';
import { chainTargetId, serviceServerName } from '@tribune/model';
import type { StoredName } from '@tribune/tenancy';
import type { PrioritizeByLocality, subset } from '../kinds/service-resolver';

/** Which instances are meant. Empty parts have not been decided yet. */
export interface Destination {
  readonly service: StoredName;
  readonly subset: string;
  /** Empty for services of a peer. */
  readonly datacenter: string;
  readonly peer: string;
}

/** Instances that a chain can lead to. */
export interface Target extends Destination {
  readonly id: string;
  /** Its server name in the mesh; empty for services of a peer. */
  readonly name: string;
  sni: string;
  isExternal: boolean;
  connectTimeoutNs: number;
  meshGatewayMode: string;
  isDialedDirectly: boolean;
  filter: ValueOf<typeof subset>;
  /** Whether callers use the instances near them first. */
  prioritizeByLocality?: PrioritizeByLocality | null;
}

export function createTarget(destination: Destination, trustDomain: string): Target {
  const name = destination.peer === '' ? serviceServerName(destination, trustDomain) : '';
  return {
    ...destination,
    id: idOf(destination),
    name,
    sni: name,
    isExternal: false,
    connectTimeoutNs: 0,
    meshGatewayMode: '',
    isDialedDirectly: false,
    filter: { Filter: '', OnlyPassing: false },
  };
}

export const idOf = (destination: Destination): string => chainTargetId(destination, destination.peer);
