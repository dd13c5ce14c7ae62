import { capital } from '../../parts/capital';
import { counted } from '../../parts/number';

export interface Situation {
  /** False: no server leads. Undefined: not known, because the token may not read it. */
  readonly hasLeader: boolean | undefined;
  readonly servers: number;
  /** How many servers may still fail. */
  readonly tolerance: number;
  readonly failedNodes: readonly string[];
  readonly missing?: readonly { readonly Node: string; readonly Component: string }[];
  /** Critical services without an instance that can be used. */
  readonly out: readonly string[];
  /** Critical services that go on with fewer instances. */
  readonly reduced: readonly string[];
  readonly warning: readonly string[];
  readonly services: number;
  readonly inMaintenance: number;
  /** Whether the token may read all services and nodes. */
  readonly seesAll: boolean;
}

const WORDS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];

/** `three services` */
const inWords = (value: number, one: string, many = `${one}s`): string =>
  value < WORDS.length ? `${WORDS[value]!} ${value === 1 ? one : many}` : counted(value, one, many);

/** What is most important now. The first rule that fits speaks. */
export function sentence(now: Situation): string {
  const { failedNodes, out, reduced, warning, missing = [] } = now;
  if (now.hasLeader === false) return 'The cluster has no leader.';
  if (now.hasLeader && now.servers > 2 && now.tolerance === 0) return 'The cluster has no failure tolerance left.';
  if (failedNodes.length + out.length + reduced.length > 0) return failureText(now);
  if (missing.length === 1) return `${missing[0]!.Node} has no ${missing[0]!.Component}.`;
  if (missing.length > 1) return `${capital(inWords(missing.length, 'component'))} are missing.`;
  if (warning.length > 0)
    return warning.length === 1
      ? `${warning[0]} has a warning.`
      : `${capital(inWords(warning.length, 'service'))} have warnings.`;
  if (now.inMaintenance > 0) return now.seesAll ? 'No service is failing.' : 'No service that you can see is failing.';
  if (!now.seesAll)
    return now.services === 0 ? 'Your token cannot see any services.' : 'All services that you can see are healthy.';
  return now.services === 0 ? 'Nothing is registered yet.' : 'All services are healthy.';
}

/** `Two nodes are down, three services are down, and 12 are degraded.` */
function failureText({ failedNodes, out, reduced }: Situation): string {
  const parts = [
    ...(failedNodes.length > 0 ? [`${inWords(failedNodes.length, 'node')} ${isOrAre(failedNodes)} down`] : []),
    ...(out.length > 0 ? [`${subject(out, failedNodes)} ${isOrAre(out)} down`] : []),
    ...(reduced.length > 0 ? [`${subject(reduced, failedNodes, out)} ${isOrAre(reduced)} degraded`] : []),
  ];
  const last = parts.pop()!;
  if (parts.length === 0) return `${out.length + reduced.length === 1 ? last : capital(last)}.`;
  const before = parts.join(', ');
  return `${out.length === 1 && failedNodes.length === 0 ? before : capital(before)}, and ${last}.`;
}

const isOrAre = ({ length }: readonly string[]): string => (length === 1 ? 'is' : 'are');

/** A single service has its name if the sentence begins with it. The second time, the number is enough. */
function subject(names: readonly string[], failedNodes: readonly string[], before: readonly string[] = []): string {
  if (names.length === 1 && failedNodes.length + before.length === 0) return names[0]!;
  const text = inWords(names.length, 'service');
  return before.length > 0 ? text.replace(/ services?$/, '') : text;
}
