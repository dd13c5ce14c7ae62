import { call } from '../../../api/request';
import { several } from '../../../api/several';
import { allNamespaces } from '../../../live/all-services';
import { services } from '../../../live/tables';
import { count, counted, namesText } from '../../../parts/number';
import { settings } from '../../../settings';
import type { Question } from '../../../shell/question';
import { tenant } from '../../../shell/router';
import { restWithout, type OnNode } from '../on-node';

/** With the instances of all namespaces. A node that is gone is left out. */
export async function readNodes(names: readonly string[]): Promise<readonly OnNode[]> {
  const answers = await several(names, (node) => call('GET /v1/internal/ui/node/{node}', { node, ...allNamespaces() }));
  return answers.filter(Boolean);
}

const instanceCount = (nodes: readonly OnNode[]): number =>
  nodes.reduce((sum, { Services }) => sum + (Services?.length ?? 0), 0);

/** What the datacenter loses with the instances of some nodes. */
export function consequencesOf(nodes: readonly OnNode[]): NonNullable<Question['facts']> {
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
  ];
}

/** Locks that are released when their sessions end. Undefined if the token may not know them. */
export async function locksOf(names: readonly string[]): Promise<number | undefined> {
  const answers = several(names, (name) => call('GET /v1/session/locks/{node}', { node: name }));
  return answers.then(
    (all) => all.reduce((sum, { Locks }) => sum + Locks.length, 0),
    () => undefined,
  );
}
