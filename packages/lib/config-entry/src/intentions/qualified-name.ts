import { quoteGo } from '@tribune/http-api';

export interface QualifiedName {
  readonly peer: string;
  readonly partition: string;
  readonly namespace: string;
  readonly name: string;
}

const PEER = 'peer:';

/** Reads `name`, `namespace/name`, `partition/namespace/name` or `peer:<peer>/…`. A text is the problem. */
export function parseQualifiedName(given: string, allowsPeer: boolean): QualifiedName | string {
  const isOfPeer = given.startsWith(PEER);
  if (isOfPeer && !allowsPeer) return 'cannot specify a peer here';
  const parts = given.split('/');
  if (parts.length > 3) return "input can contain at most two '/'";
  if (isOfPeer && parts.length === 1) return 'need to specify the service name as well';
  const peer = isOfPeer ? parts.shift()!.slice(PEER.length) : '';
  const [name = '', namespace = '', partition = ''] = parts.reverse();
  return { peer, partition, namespace, name };
}

const ENTERPRISE = 'Namespaces is a Consul Enterprise feature';
const isDefault = (namespace: string): boolean => namespace === '' || namespace.toLowerCase() === 'default';

/** `title` is Consul's name of the field: `SourceNS`. */
export const namespaceProblem = (title: string, namespace: string): string | undefined =>
  isDefault(namespace) ? undefined : `Invalid ${title} ${quoteGo(namespace)}: ${ENTERPRISE}`;

interface Location {
  readonly SourceNS: string;
  readonly DestinationNS: string;
  readonly SourcePartition: string;
  readonly DestinationPartition: string;
}

/** What the endpoints for intentions with ids refuse as a bad request. */
export function locationProblem(intention: Location, hasTenants = false): string | undefined {
  for (const [title, partition] of [
    ['destination', intention.DestinationPartition],
    ['source', intention.SourcePartition],
  ])
    if (partition !== '' && partition !== 'default') return `Cannot specify a ${title} partition with this endpoint`;
  for (const title of ['SourceNS', 'DestinationNS'] as const)
    if (!hasTenants && !isDefault(intention[title])) return `Invalid ${title}(${intention[title]}): ${ENTERPRISE}`;
  return undefined;
}
