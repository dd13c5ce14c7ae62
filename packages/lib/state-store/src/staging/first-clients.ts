import { isLocalClient } from '@tribune/platform';
import { DEFAULT_NAME, inPartition, localName } from '@tribune/tenancy';
import type { ReadTables } from '../tables/tables';

/** Who reads keys. */
export interface KeyReader {
  /** The agent that was asked. */
  readonly node: string;
  /** IP address of the client, `unix` or ''. */
  readonly address: string;
  /** Of the token. */
  readonly accessor: string;
}

const SHARE = /^(\d{1,2})%$/;
const LABEL = /^([^=%]+)=(.*)$/s;

/** What is wrong with a choice of clients: `10%`, or `name=value`. */
export const firstProblem = (choice: string): string | undefined =>
  SHARE.test(choice) || LABEL.test(choice)
    ? undefined
    : 'it must be a share such as 10%, or a label such as ring=canary';

/**
 * Whether a client is among those that get a value first. A label is metadata of the node whose agent it asks; `node` is the name of that
 * node, and `token` the accessor of its token. Nodes are those of the key's partition.
 */
export function isFirst(
  first: readonly string[],
  reader: KeyReader,
  { nodes }: Pick<ReadTables, 'nodes'>,
  partition = DEFAULT_NAME,
): boolean {
  const node = localName(reader.node);
  return first.some((choice) => {
    const share = SHARE.exec(choice);
    if (share) return percentileOf(machineOf(node, reader.address)) < Number(share[1]);
    const [, name = '', value] = LABEL.exec(choice) ?? [];
    if (name === 'node') return node.toLowerCase() === value?.toLowerCase();
    if (name === 'token') return reader.accessor === value;
    return nodes.get(inPartition(partition, node))?.meta?.[name] === value;
  });
}

/** Programs beside an agent have its node; others ask any server, so their address counts. */
const machineOf = (node: string, address: string): string =>
  address === '' || isLocalClient(address) ? node : address;

/** FNV-1a: the same machines are always first, on every server. 0 to 99. */
function percentileOf(text: string): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  // The lower bits of similar texts are similar.
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return ((hash ^ (hash >>> 13)) >>> 0) % 100;
}
