import type { Node } from '@tribune/model';
import { localName } from '@tribune/tenancy';
import type { Revisioned } from './catalog';

type Nodes = Revisioned<readonly Node[]>;

/** Narrows the response of a source that can return other nodes than the one whose local name it was given. */
export function onlyNode(list: Nodes, name: string): Nodes {
  const wanted = name.toLowerCase();
  const value = list.value.filter(({ node }) => localName(node).toLowerCase() === wanted);
  // If the node is there, whatever ACLs have hidden was another one.
  return value.length > 0 ? { revision: list.revision, value } : { ...list, value };
}
