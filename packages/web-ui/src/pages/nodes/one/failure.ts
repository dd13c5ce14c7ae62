import { reasonText } from '../../../live/failure-text';
import { lastSuspicion, textOf, type Detection } from '../../gossip/detection';
import { overrideKindOf } from '../../service/instance';
import { isRemoval, type Change, type CheckTimeline, type Timeline } from '../../service/timeline/timeline';

/** A moment in the story of a failure. */
export interface Step {
  readonly atMs: number;
  readonly text: string;
  /** Who has told it. */
  readonly note: string;
  /** The check of the node that makes it critical. */
  readonly isDecisive: boolean;
  /** How long that check was passing before. */
  readonly passingMs?: number;
}

/** What has failed up to this time before the node belongs to its failure. Milliseconds. */
const BEFORE_MS = 60_000;

/** How a node has become critical: its own checks, and those of its services that failed around that time and later. */
export function failureOf({ Nodes, Instances }: Timeline, gossip: readonly Detection[] = []): readonly Step[] {
  const decisive = Nodes.flatMap(({ Checks }) => Checks).flatMap((check) => lastFailure(check, true) ?? []);
  if (decisive.length === 0) return [];
  const beganMs = Math.min(...decisive.map(({ atMs }) => atMs)) - BEFORE_MS;
  const others = Instances.flatMap(({ ServiceID, Checks }) =>
    Checks.flatMap((check) => lastFailure(check, false, ServiceID) ?? []),
  );
  const suspicions = lastSuspicion(gossip).filter(({ Event }) => Event !== 'failed');
  return [...suspicions.map(suspicionStep), ...decisive, ...others]
    .filter(({ atMs }) => atMs >= beganMs)
    .sort((a, b) => a.atMs - b.atMs);
}

const suspicionStep = (detection: Detection): Step => ({
  ...{ atMs: Date.parse(detection.Time), isDecisive: false, note: '' },
  text: `gossip: ${textOf(detection)}`,
});

/** Undefined unless the check is critical now and was not at the start. Maintenance and drain are no failures. */
function lastFailure(
  { Name, CheckID, AtStart, Changes }: CheckTimeline,
  isDecisive: boolean,
  on = '',
): Step | undefined {
  const at = Changes.findLastIndex((change, index) => isCritical(change) && !isCritical(Changes[index - 1], AtStart));
  const change = Changes[at];
  if (!change || !isCritical(Changes.at(-1)) || overrideKindOf({ CheckID })) return undefined;
  const atMs = Date.parse(change.Time);
  const before = Changes[at - 1];
  return {
    ...{ atMs, isDecisive, note: told(change, isDecisive) },
    text: [on, Name || CheckID, reasonText(change.Output ?? '')].filter(Boolean).join(': '),
    ...(isDecisive && before?.Status === 'passing' && { passingMs: atMs - Date.parse(before.Time) }),
  };
}

function isCritical(change: Change | undefined, otherwise = ''): boolean {
  if (change && isRemoval(change)) return false;
  return (change?.Status ?? otherwise) === 'critical';
}

/** Gossip: several nodes get no answer, and the node does not object. The leader records it. */
function told({ CheckID, Author, Output }: Change, isDecisive: boolean): string {
  if (CheckID === 'serfHealth' && Output?.endsWith('is missing')) return 'a component that its checks need is missing';
  if (CheckID === 'serfHealth')
    return `no answer to the probes of other nodes${Author.Node && `, recorded by ${Author.Node}`}`;
  const by = Author.Description || Author.Node;
  return isDecisive && by ? `reported by ${by}` : '';
}
