import { quoteGo } from '@tribune/http-api';
import { ObjectError } from '../objects/object-error';
import type { NodeIdentity, ServiceIdentity } from '../objects/objects';

/** What an identity or link belongs to. */
export type Owner = 'token' | 'role';

export interface GivenServiceIdentity {
  readonly ServiceName: string;
  readonly Datacenters?: readonly string[] | null;
}

const LENGTH_MAX = 256;
const NAME = /^[a-z0-9]([a-z0-9_-]*[a-z0-9])?$/;
const RULE = "Only lowercase alphanumeric characters, '-' and '_' are allowed";

export const isIdentityName = (name: string): boolean => name.length <= LENGTH_MAX && NAME.test(name);

/** Undefined for a valid name. `subject` is `Service identity "web"`, for example. */
export const identityNameProblem = (subject: string, name: string): string | undefined =>
  isIdentityName(name) ? undefined : `${subject} has an invalid name. ${RULE}`;

/** Each service once. As in Consul, one that is listed for some datacenters and for all holds for those that are named. */
export function serviceIdentities(
  given: readonly GivenServiceIdentity[],
  owner: Owner,
  isLocal: boolean,
): readonly ServiceIdentity[] {
  const byName = new Map<string, ReadonlySet<string>>();
  for (const { ServiceName, Datacenters } of given) {
    checkServiceIdentity(ServiceName, owner, isLocal && !!Datacenters?.length);
    byName.set(ServiceName, new Set([...(byName.get(ServiceName) ?? []), ...(Datacenters ?? [])]));
  }
  return [...byName].map(([ServiceName, datacenters]) =>
    datacenters.size === 0 ? { ServiceName } : { ServiceName, Datacenters: [...datacenters].sort() },
  );
}

function checkServiceIdentity(name: string, owner: Owner, isLimited: boolean): void {
  if (name === '') throw new ObjectError(`Service identity is missing the service name field on this ${owner}`);
  if (isLimited)
    throw new ObjectError(`Service identity ${quoteGo(name)} cannot specify a list of datacenters on a local ${owner}`);
  const problem = identityNameProblem(`Service identity ${quoteGo(name)}`, name);
  if (problem !== undefined) throw new ObjectError(problem);
}

/** Each node once. */
export function nodeIdentities(given: readonly NodeIdentity[], owner: Owner): readonly NodeIdentity[] {
  const distinct = new Map<string, NodeIdentity>();
  for (const { NodeName, Datacenter } of given) {
    if (NodeName === '') throw new ObjectError(`Node identity is missing the node name field on this ${owner}`);
    if (Datacenter === '') throw new ObjectError(`Node identity is missing the datacenter field on this ${owner}`);
    if (!isIdentityName(NodeName)) throw new ObjectError(`Node identity has an invalid name. ${RULE}`);
    distinct.set(JSON.stringify([NodeName, Datacenter]), { NodeName, Datacenter });
  }
  return [...distinct.values()];
}
