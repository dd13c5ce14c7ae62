import { addressOf, call, send } from '../../../api/request';
import { several } from '../../../api/several';
import { allNamespaces } from '../../../live/all-services';
import { services } from '../../../live/tables';
import { count, counted, namesText } from '../../../parts/number';
import { settings } from '../../../settings';
import type { Question } from '../../../shell/question';
import { tenant } from '../../../shell/router';
import { restWithout, type OnNode } from '../on-node';

/** `isFiltered`: the token may not see everything on it. */
type ReadNode = OnNode & { readonly isFiltered: boolean };

/** With the instances of all namespaces. A node that is gone is left out. */
export async function readNodes(names: readonly string[]): Promise<readonly ReadNode[]> {
  const replies = await several(names, (node) =>
    send(addressOf('GET /v1/internal/ui/node/{node}', { node, ...allNamespaces() })),
  );
  return replies.flatMap(({ data, isFiltered }) => (data ? { ...(data as OnNode), isFiltered } : []));
}

const instanceCount = (nodes: readonly OnNode[]): number =>
  nodes.reduce((sum, { Services }) => sum + (Services?.length ?? 0), 0);

/** What the datacenter loses with the instances of some nodes. */
export function consequencesOf(nodes: readonly ReadNode[]): NonNullable<Question['facts']> {
  const here = nodes.map((node) => ({
    ...node,
    Services: (node.Services ?? []).filter(
      ({ Namespace }) => !settings.tenants || Namespace === tenant.peek().namespace,
    ),
  }));
  const rest = restWithout(here, (name) => services.get(name)?.peek().Instances?.Passing ?? 0);
  const lost = rest.filter(({ isLost }) => isLost).map(({ service }) => service);
  const elsewhere = instanceCount(nodes) - instanceCount(here);
  return [
    ['Affected', `${counted(instanceCount(here), 'instance')} of ${counted(rest.length, 'service')}`],
    ['Services left without a passing instance', namesText(lost) || 'none'],
    ...(elsewhere > 0 ? ([['Affected instances of other namespaces', count(elsewhere)]] as const) : []),
    ...(nodes.some(({ isFiltered }) => isFiltered) ? ([['Not counted', 'what your token may not see']] as const) : []),
  ];
}

/** Counts the locks that are released when their sessions end. Undefined unless the token may know all of them. */
export async function locksOf(names: readonly string[]): Promise<number | undefined> {
  const all = await several(names, (node) => call('GET /v1/session/locks/{node}', { node })).catch(() => undefined);
  if (!all || all.some(({ ResultsFilteredByACLs }) => ResultsFilteredByACLs)) return undefined;
  return all.reduce((sum, { Locks }) => sum + Locks.length, 0);
}
