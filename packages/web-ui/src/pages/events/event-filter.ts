import type { ParametersOf } from '../../api/request';
import type { TimeRange } from '../../live/time-span';
import type { EventRow } from '../../parts/event-line';

export type EventQuery = ParametersOf<'GET /v1/events'>;

/** Groups of the kinds that `/v1/events` knows. */
export const GROUPS = {
  health: { title: 'Health', kinds: ['check', 'node', 'service'] },
  keys: { title: 'Keys', kinds: ['kv', 'session'] },
  rules: { title: 'Configuration', kinds: ['config', 'intention', 'query'] },
  access: { title: 'Access', kinds: ['acl'] },
  cluster: { title: 'Cluster', kinds: ['operator', 'peering'] },
} as const;
export type Group = keyof typeof GROUPS;

export interface EventFilter {
  /** What was typed: `by:on-call key/shop/`. */
  readonly text: string;
  readonly group: Group | '';
  /** Without a beginning: everything that is kept. */
  readonly range: TimeRange;
}

export const eventFilterOf = (query: URLSearchParams): Omit<EventFilter, 'range'> => ({
  text: query.get('filter') ?? '',
  group: ((query.get('kind') ?? '') in GROUPS ? query.get('kind') : '') as Group | '',
});

/** `by:` begins an author, which may have spaces. The rest is a name, or a subject as `/v1/events` takes it. */
const partsOf = (text: string): readonly string[] => text.split(/\bby:/).map((part) => part.trim());

/** Returns '' unless the text has a name that does not say what it belongs to. */
export function bareName(text: string): string {
  const [subject = ''] = partsOf(text);
  return subject.includes('/') ? '' : subject;
}

/** @param of what a bare name belongs to. With `any`, the events of the catalog are asked for, and {@link names} selects among them */
export function eventQuery(
  { text, group, range: { since, until } }: EventFilter,
  of: 'service' | 'node' | 'any',
): EventQuery {
  const [subject = '', by = ''] = partsOf(text);
  const isBare = bareName(text) !== '';
  const isAny = isBare && of === 'any';
  return {
    by: by || undefined,
    subject: isAny ? undefined : isBare ? `${of}/${subject}` : subject || undefined,
    kind: group !== '' ? GROUPS[group].kinds : isAny ? [...GROUPS.health.kinds, 'session'] : undefined,
    since: since || undefined,
    until: until || undefined,
  };
}

/** Whether an event is about something with this name, or about an instance with this ID or on this node. */
export const names = ({ Subject, Node, ServiceID }: EventRow, name: string): boolean =>
  [Subject.slice(Subject.indexOf('/') + 1), Node, ServiceID].some((one) => one?.toLowerCase() === name.toLowerCase());
