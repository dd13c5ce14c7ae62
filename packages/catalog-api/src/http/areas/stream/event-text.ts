import type { MissingPermission } from '@tribune/acl';
import { encodeString } from '@tribune/http-api';
import { declareSize } from '@tribune/platform';
import type { Change } from '../../../core/watch/change-log';
import type { Snapshot } from '../../../core/watch/subject';
import type { Topic } from './topic';

/** Length of an event, unless a single row is longer: a slow client has to be kept in memory with one of them. */
export const EVENT_CHARS = declareSize({ name: 'catalog-api.eventLength', default: 65_536, min: 256 });

/** Changed rows of one topic, encoded for all streams. */
const encoded = new WeakMap<object, string>();

/** The member of an event with the changes of one topic. */
export function changeText(topic: Topic, change: Change<unknown, unknown>): string {
  let rows = encoded.get(change);
  if (rows === undefined) {
    const upserts = change.upserts.map((item) => topic.rowText(item));
    const removals = change.removals.map((key) => topic.keyText(key));
    encoded.set(change, (rows = `"Rows":[${upserts.join()}],"Removed":[${removals.join()}]`));
  }
  return `{"Topic":${encodeString(topic.name)},${rows}}`;
}

/** All changes of one revision. Only with an id a client can resume after it. */
export const changeEvent = (revision: number, changes: readonly string[], hasId: boolean): string =>
  `event: change\n${hasId ? `id: ${revision}\n` : ''}data: {"Revision":${revision},"Changes":[${changes.join()}]}\n\n`;

/** All rows of a topic, in as many events as needed. */
export function* snapshotEvents(
  topic: Topic,
  { revision, items }: Snapshot<unknown>,
  hasId: boolean,
  missing?: MissingPermission,
): Generator<string> {
  const lack = missing ? `"MissingPermission":"${missing}",` : '';
  const head = `{"Topic":${encodeString(topic.name)},"Revision":${revision},${lack}"Rows":[`;
  let rows = '';
  for (const item of items) {
    const text = topic.rowText(item);
    if (rows !== '' && EVENT_CHARS.isExceededBy(rows.length + text.length)) {
      yield `event: snapshot\ndata: ${head}${rows}],"More":true}\n\n`;
      rows = '';
    }
    rows += rows === '' ? text : `,${text}`;
  }
  yield `event: snapshot\n${hasId ? `id: ${revision}\n` : ''}data: ${head}${rows}],"More":false}\n\n`;
}

/** The changes since this revision are no longer known: snapshots follow. */
export const resetEvent = (since: number): string => `event: reset\ndata: {"Since":${since}}\n\n`;

/** Snapshots follow, and all later revisions belong to this history. */
export const historyEvent = (history: string): string =>
  `event: history\ndata: {"History":${encodeString(history)}}\n\n`;

/** A client can resume from here, though nothing has changed. */
export const idEvent = (revision: number): string => `id: ${revision}\n\n`;

/** The last event. `retryMs` is when browsers connect again. */
export const endEvent = (reason: string, retryMs?: number): string =>
  `${retryMs === undefined ? '' : `retry: ${retryMs}\n`}event: end\ndata: {"Reason":${encodeString(reason)}}\n\n`;
