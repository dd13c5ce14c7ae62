import { compareNames } from '../../../live/name-order';
import { nameOnNode } from '../instance';
import type { Change, CheckTimeline, Timeline } from './timeline';

/** More lanes than these are no overview. Those without trouble are left out first. */
const LANES_MAX = 60;

export interface Lane {
  readonly instance: string;
  /** Absent in the timeline of a node. */
  readonly node?: string;
  readonly check: CheckTimeline;
}

export const ownerOf = ({ instance, node }: Lane): string => (node ? nameOnNode(instance, node) : instance);

const isFailure = ({ Status }: Change): boolean => Status !== 'passing';
const isCalm = ({ check: { AtStart, Changes } }: Lane): boolean =>
  (AtStart === '' || AtStart === 'passing') && !Changes.some(isFailure);

export interface Lanes {
  readonly lanes: readonly Lane[];
  readonly hidden: number;
}

const sorted = (instances: Timeline['Instances']): Timeline['Instances'] =>
  [...instances].sort((a, b) => compareNames(a.ServiceID, b.ServiceID) || compareNames(a.Node, b.Node));

/** Of a service: the checks of each instance. Those of its node are there only if they explain something. */
export function lanesOf({ Instances, Nodes }: Timeline): Lanes {
  const ofNode = new Map(Nodes.map(({ Node, Checks }) => [Node, Checks]));
  const all = sorted(Instances).flatMap(({ Node: node, ServiceID: instance, Checks }) => [
    ...(ofNode.get(node) ?? []).map((check) => ({ instance, node, check })).filter((lane) => !isCalm(lane)),
    ...Checks.map((check) => ({ instance, node, check })),
  ]);
  return limited(all);
}

/** Of a node: its own checks first, then those of each instance. */
export const lanesOnNode = ({ Instances, Nodes }: Timeline): Lanes =>
  limited([
    ...Nodes.flatMap(({ Node: instance, Checks }) => Checks.map((check) => ({ instance, check }))),
    ...sorted(Instances).flatMap(({ ServiceID: instance, Checks }) => Checks.map((check) => ({ instance, check }))),
  ]);

function limited(all: readonly Lane[]): Lanes {
  if (all.length <= LANES_MAX) return { lanes: all, hidden: 0 };
  const troubled = all.filter((lane) => !isCalm(lane));
  const lanes = (troubled.length > 0 ? troubled : all).slice(0, LANES_MAX);
  return { lanes, hidden: all.length - lanes.length };
}

/** Check output, the newest first. A check of a node, or of a sidecar that several instances share, is told once. */
export function changesOf({ Instances, Nodes }: Timeline): readonly Change[] {
  const all = [...Nodes, ...Instances].flatMap(({ Checks }) => Checks.flatMap(({ Changes }) => Changes));
  return [...new Map(all.map((change) => [changeKey(change), change])).values()].sort(
    (a, b) => b.Revision - a.Revision,
  );
}

export const changeKey = ({ Revision, Node, CheckID }: Change): string => `${Revision} ${Node} ${CheckID}`;
