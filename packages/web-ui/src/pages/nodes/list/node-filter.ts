import { compareNames } from '../../../live/name-order';
import { nodeState, WORST_FIRST } from '../../../live/row-state';
import type { NodeRow, ServiceRow } from '../../../live/rows';
import type { HealthState } from '../../../parts/health';
import { withoutPort } from '../../../live/address-text';
import { versionOf, zoneOf } from '../traits';

export interface NodeFilter {
  /** Words that all must fit: `worker zone:b version:1.22 service:web rack:r7`, with any name of the metadata. */
  readonly text: string;
  readonly state: HealthState | '';
  readonly zone: string;
  readonly version: string;
}

/** Servers register this service. */
export const SERVER_SERVICE = 'consul';

type Placed = Pick<ServiceRow, 'Name' | 'Nodes'>;

/**
 * The nodes that fit: those in trouble first, then servers, then by name.
 * @param services they name all their nodes, while the row of a node names only its first services
 */
export function selectNodes(
  rows: readonly NodeRow[],
  filter: NodeFilter,
  services: readonly Placed[],
): readonly NodeRow[] {
  const nodesOf = (isMeant: (service: string) => boolean): ReadonlySet<string> =>
    new Set(services.flatMap(({ Name, Nodes }) => (isMeant(Name) ? (Nodes ?? []) : [])));
  const tests = filter.text
    .toLowerCase()
    .split(/\s+/)
    .filter(Boolean)
    .map((word): ((row: NodeRow) => boolean) => {
      const [, service] = /^service:(.*)$/.exec(word) ?? [];
      if (service === undefined) return (row) => matches(row, word);
      const hosts = nodesOf((name) => name.toLowerCase().includes(service));
      return ({ Node }) => hosts.has(Node);
    });
  const servers = nodesOf((name) => name === SERVER_SERVICE);
  const rank = (row: NodeRow): number => WORST_FIRST.indexOf(nodeState(row)) * 2 + (servers.has(row.Node) ? 0 : 1);
  return rows
    .filter((row) => fits(row, filter) && tests.every((test) => test(row)))
    .map((row) => ({ row, rank: rank(row) }))
    .sort((a, b) => a.rank - b.rank || compareNames(a.row.Node, b.row.Node))
    .map(({ row }) => row);
}

function fits(row: NodeRow, { state, zone, version }: NodeFilter): boolean {
  if (state !== '' && nodeState(row) !== state) return false;
  return (zone === '' || zoneOf(row) === zone) && (version === '' || versionOf(row) === version);
}

function matches(row: NodeRow, word: string): boolean {
  const [, field = '', value = ''] = /^([\w./-]+):(.*)$/.exec(word) ?? [];
  if (field === 'zone') return zoneOf(row).toLowerCase().includes(value);
  if (field === 'version') return versionOf(row).startsWith(value);
  const meta = Object.entries(row.Meta ?? {}).find(([name]) => name.toLowerCase() === field);
  if (meta) return meta[1].toLowerCase().includes(value);
  return [row.Node, row.Address].some((text) => text.toLowerCase().includes(withoutPort(word)));
}
