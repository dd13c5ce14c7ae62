import { counted, namesText } from '../../../parts/number';
import { askOverride } from '../../../parts/overrides';
import { explain } from '../../../shell/question';
import { href } from '../../../shell/router';
import { overrideKindOf, type Instance } from '../instance';
import { subjectOf } from './overrides';

const hasOverride = ({ Checks }: Instance, of: 'node' | 'instance'): boolean =>
  Checks.some((check) => overrideKindOf(check) && (check.ServiceID === '') === (of === 'node'));

const isCritical = ({ Checks }: Instance): boolean =>
  Checks.some((check) => check.Status === 'critical' && !overrideKindOf(check));

/** Ends the overrides of the instances. One for a whole node stays: it is about others, too. */
export function askReturnToService(what: string, outOfService: readonly Instance[], onDone?: () => void): void {
  const own = outOfService.filter((one) => hasOverride(one, 'instance'));
  const nodes = [...new Set(outOfService.filter((one) => hasOverride(one, 'node')).map(({ Node }) => Node.Node))];
  if (own.length === 0) return explainNodes(what, nodes);
  const critical = outOfService.filter(isCritical).length;
  const remarks = [
    ...(nodes.length > 0 ? [stillOut(nodes)] : []),
    ...(critical > 0 ? [`${counted(critical, 'instance')} ${critical === 1 ? 'is' : 'are'} critical`] : []),
  ];
  askOverride('use', {
    ...{ what, onDone, subjects: own.map(subjectOf) },
    facts: [
      ['Passing their checks', `${outOfService.length - critical} of ${counted(outOfService.length, 'instance')}`],
      ...(nodes.length > 0 ? ([['Nodes that remain out of service', namesText(nodes)]] as const) : []),
    ],
    told: remarks.length > 0 ? `${what}: maintenance and drain have ended, but ${remarks.join(', and ')}` : undefined,
  });
}

const stillOut = (nodes: readonly string[]): string =>
  `${namesText(nodes)} ${nodes.length === 1 ? 'is' : 'are'} still out of service`;

const explainNodes = (what: string, nodes: readonly string[]): void =>
  explain({
    title: `Nothing to end for ${what}`,
    text:
      nodes.length === 0 ? (
        'No instance is drained or in maintenance.'
      ) : (
        <>
          {stillOut(nodes)}. End that on{' '}
          {nodes.length === 1 ? (
            <a href={href('nodes', nodes[0]!)}>the node’s page</a>
          ) : (
            <a href={href('nodes')}>the page of the nodes</a>
          )}
          .
        </>
      ),
  });
