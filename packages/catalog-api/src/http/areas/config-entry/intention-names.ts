import {
  namespaceProblem,
  parseQualifiedName,
  tenantProblem,
  type Intention,
  type Pair,
  type QualifiedName,
} from '@tribune/config-entry';
import { quoteGo } from '@tribune/http-api';
import { badRequest, serverError } from '@tribune/platform/http-error';
import { DEFAULT_NAME, inDefaultTenant, tenant, type Local, type StoredName } from '@tribune/tenancy';
import type { Call } from '../../call';

/** Returns the stored form of a name in the parameter `name`. */
export const matchedName = (call: Call, given: string): StoredName => storedName(call, nameIn('name', given));

/** Reads accept empty names. */
export function checkedPair(call: Call, allowsPeer: boolean): Pair {
  const pair = pairOf(call, (name) => call.query.has(name), allowsPeer);
  const problem = call.hasTenants
    ? undefined
    : (namespaceProblem('SourceNS', pair.source.namespace) ??
      namespaceProblem('DestinationNS', pair.destination.namespace));
  if (problem !== undefined) throw serverError(problem);
  return storedPair(call, pair);
}

/** Without tenants, writes ignore namespaces, as in Consul's community edition. */
export const writtenPair = (call: Call): Pair =>
  storedPair(
    call,
    pairOf(call, (name) => call.query.get(name) !== '', false),
  );

/** Intentions with ids name their namespaces in the body, and exist only in the default partition. */
export function withLegacyNames(call: Call, intention: Local<Intention>): Intention {
  if (call.tenant.partition !== DEFAULT_NAME) throw badRequest('Cannot use a partition with this endpoint');
  const stored = (name: string, namespace: string): StoredName =>
    storedName(call, { peer: '', partition: '', namespace, name });
  return {
    ...intention,
    SourceName: stored(intention.SourceName, intention.SourceNS),
    DestinationName: stored(intention.DestinationName, intention.DestinationNS),
  };
}

interface NamedPair {
  readonly source: QualifiedName;
  readonly destination: QualifiedName;
}

function pairOf({ query }: Call, isSet: (name: string) => boolean, allowsPeer: boolean): NamedPair {
  for (const name of ['source', 'destination'])
    if (!isSet(name)) throw serverError(`required query parameter '${name}' not set`);
  return {
    source: nameIn('source', query.get('source'), allowsPeer),
    destination: nameIn('destination', query.get('destination')),
  };
}

function nameIn(parameter: string, given: string, allowsPeer = false): QualifiedName {
  const parsed = parseQualifiedName(given, allowsPeer);
  if (typeof parsed === 'string') throw serverError(`${parameter} ${quoteGo(given)} is invalid: ${parsed}`);
  return parsed;
}

/** A peer's service is stored in the partition that has the peering, which is that of the destination. */
function storedPair(call: Call, { source, destination }: NamedPair): Pair {
  const ofPeer = { ...source, partition: destination.partition, namespace: source.namespace || DEFAULT_NAME };
  return {
    source: storedName(call, source.peer === '' ? source : ofPeer),
    sourcePeer: source.peer,
    destination: storedName(call, destination),
  };
}

/** The parts that a name leaves out are those of the request. */
function storedName(call: Call, { partition, namespace, name }: QualifiedName): StoredName {
  if (!call.hasTenants || name === '') return inDefaultTenant(name);
  const named = tenant(partition || call.tenant.partition, namespace || call.tenant.namespace);
  const problem = tenantProblem({ Partition: named.partition, Namespace: named.namespace }, name === '*');
  if (problem !== undefined) throw badRequest(`${quoteGo(name)} is invalid: ${problem}`);
  return call.qualify(name, named);
}
