import { commonText, failureText, type FailureText } from '../live/failure-text';
import type { EventRow } from './event-line';

/** What one change has done, or one failure: a line for all of it. */
export interface EventGroup {
  /** The newest first. */
  readonly events: readonly EventRow[];
  /** What the checks say, if they all say the same. */
  readonly text: string;
}

/** Fewer have a line each. */
const GROUPED_MIN = 3;
/** What fails with the same words within this time has failed together. */
const TOGETHER_MS = 5 * 60_000;
/** A script changes one thing after the other. People need more time for each. */
const SCRIPT_MS = 10_000;
const SCRIPTED: readonly EventRow['Kind'][] = ['kv', 'node', 'service', 'session'];

interface Open {
  readonly events: EventRow[];
  readonly texts: FailureText[];
  lastMs: number;
}

/** @param addressOf of a node: each failure names its own, which is no difference. */
export function groupedEvents(
  events: readonly EventRow[],
  addressOf: (node: string) => string | undefined,
): readonly EventGroup[] {
  const open = new Map<string, Open>();
  const groups: Open[] = [];
  for (const event of events) {
    const { Node = '', Status } = event;
    const text = event.Kind === 'check' ? failureText(event.Output ?? '', [addressOf(Node) ?? '', Node]) : NO_TEXT;
    const key = keyOf(event, text);
    const ms = Date.parse(event.Time);
    const known = open.get(key);
    if (known && known.lastMs - ms <= (Status === undefined ? SCRIPT_MS : TOGETHER_MS)) {
      known.events.push(event);
      known.texts.push(text);
      known.lastMs = ms;
    } else {
      const group = { events: [event], texts: [text], lastMs: ms };
      open.set(key, group);
      groups.push(group);
    }
  }
  return groups
    .flatMap((group) => (group.events.length < GROUPED_MIN ? singles(group) : [group]))
    .sort((a, b) => b.events[0]!.Revision - a.events[0]!.Revision)
    .map(({ events: own, texts }) => ({ events: own, text: commonText(texts) }));
}

/** The same for events that can be one line. */
function keyOf({ Kind, Action, Subject, Revision, Author, Message }: EventRow, text: FailureText): string {
  if (Kind === 'check') return JSON.stringify([Action, kindOf(Subject), text.kind]);
  return JSON.stringify([Kind, Action, ...(SCRIPTED.includes(Kind) ? [Author.AccessorID, Message] : [Revision])]);
}

/** A check that is registered, changed or removed is itself the subject. A new status is that of its instance or node. */
export const isAboutCheck = ({ Kind, Action }: EventRow): boolean =>
  Kind === 'check' && /^(registered|changed|removed)/.test(Action);

/** `key`, `service`, `node`: the first word of a subject. */
const kindOf = (subject: string): string => subject.slice(0, subject.indexOf('/'));

const NO_TEXT: FailureText = { kind: '', varying: [] };

const singles = ({ events, texts, lastMs }: Open): readonly Open[] =>
  events.map((event, at) => ({ events: [event], texts: [texts[at]!], lastMs }));

/** `300 instances` of some services, `4,902 keys` below a folder, `30 nodes`. */
export interface GroupSubject {
  readonly count: number;
  readonly noun: string;
  /** Those of the instances. */
  readonly services: readonly string[];
  /** What the names of all keys begin with. */
  readonly folder: string;
}

export function subjectOfGroup({ events }: EventGroup): GroupSubject {
  const [first] = events as [EventRow];
  const { Kind, Subject } = first;
  const names = events.map((event) => event.Subject.slice(event.Subject.indexOf('/') + 1));
  const none = { services: [], folder: '' };
  if (isAboutCheck(first)) return { ...none, count: events.length, noun: 'check' };
  if (Kind === 'session') return { ...none, count: events.length, noun: 'session' };
  if (Kind === 'kv') return { ...none, count: new Set(names).size, noun: 'key', folder: folderOf(names) };
  if (kindOf(Subject) === 'node') return { ...none, count: new Set(names).size, noun: 'node' };
  if (kindOf(Subject) !== 'service') return { ...none, count: events.length, noun: 'change' };
  const instances = new Set(events.map(({ Node, ServiceID }) => `${Node}/${ServiceID}`));
  return { ...none, count: instances.size, noun: 'instance', services: [...new Set(names)] };
}

function folderOf(names: readonly string[]): string {
  let folder = names[0]!.slice(0, names[0]!.lastIndexOf('/') + 1);
  while (folder !== '' && !names.every((name) => name.startsWith(folder)))
    folder = folder.slice(0, folder.lastIndexOf('/', folder.length - 2) + 1);
  return folder;
}
