import { listedName, type Tenancy } from '@tribune/agent-client/tenancy';
import type { AnswerOf, HttpApi } from '@tribune/http-api';

export type Event = AnswerOf<HttpApi['GET /v1/events']>['Events'][number];

/** Longer notes are cut: the rest is in the JSON. Characters. */
const NOTE_MAX = 120;
/** Of maintenance and of the health of a node: the action says it all. */
const SILENT_CHECK = /^_(node|service)_maintenance|^serfHealth$/;

export const EVENT_HEADER: readonly string[] = ['Time', 'Subject', 'Place', 'Change', 'By', 'Note'];

export const eventRow = (event: Event, asked: Tenancy = {}): readonly string[] => [
  event.Time,
  listedName(asked, event, event.Subject),
  placeOf(event),
  changeOf(event),
  authorOf(event),
  noteOf(event),
];

/** `n1/web1`: an instance on its node. */
const placeOf = ({ Node, ServiceID }: Event): string =>
  [Node, ServiceID].filter((part) => part !== undefined).join('/');

function changeOf({ Action, Name, CheckID }: Event): string {
  const isNamed = typeof Name === 'string' && !SILENT_CHECK.test(String(CheckID ?? ''));
  return isNamed ? `${Name}: ${Action}` : Action;
}

/** What says most about the author. */
export const authorOf = ({ Author }: Pick<Event, 'Author'>): string =>
  Author.Description || Author.AccessorID || Author.Node || Author.Address;

function noteOf({ Message, Output }: Event): string {
  const text = Message || (typeof Output === 'string' ? Output : '');
  const line = text.trim().split(/\r?\n/, 1)[0]!;
  return line.length > NOTE_MAX ? `${line.slice(0, NOTE_MAX)}…` : line;
}
