import { useAnswer } from '../../live/answers';
import type { NodeRow } from '../../live/rows';
import { nodes } from '../../live/tables';
import { failingSince, WEEK } from '../service/timeline/timeline';

/** A failure keeps its beginning. */
const EVERY_MS = 60_000;

/**
 * Returns since when a failed node is down, by its own checks. The last hour of a node cannot tell that: it includes its services.
 * More than three nodes are one failure, whose time is the median of three of them.
 */
export function useDownTimes(failed: readonly NodeRow[]): (node: string) => number | undefined {
  const sample = failed.length <= 3 ? failed : [failed[0], failed[failed.length >> 1], failed.at(-1)];
  const times = [useDownTime(sample[0]), useDownTime(sample[1]), useDownTime(sample[2])];
  return (node) => (failed.length > 3 ? medianOf(times) : times[failed.findIndex(({ Node }) => Node === node)]);
}

function useDownTime(row: NodeRow | undefined): number | undefined {
  const options = { everyMs: EVERY_MS, follows: row && nodes.get(row.Node) };
  const { data } = useAnswer(
    'GET /v1/health/timeline/node/{node}',
    row && { node: row.Node, span: WEEK },
    options,
  ).value;
  const times = data?.Nodes.flatMap(({ Node, Checks }) =>
    Checks.flatMap(({ CheckID }) => failingSince(data, { Node, CheckID, Status: 'critical' }) ?? []),
  );
  return times?.length ? Math.min(...times) : undefined;
}

/** When most of them had failed: one that has failed for days does not count for all. */
export function medianOf(times: readonly (number | undefined)[]): number | undefined {
  const known = times.filter((one) => one !== undefined).sort((a, b) => a - b);
  return known[Math.floor(known.length / 2)];
}
