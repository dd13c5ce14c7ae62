import { signal, type Signal } from '@preact/signals';
import { problemOf } from '../api/problem';
import type { BodyTo } from '../api/request';
import { connection } from '../live/connection';
import { missing } from '../live/permissions';
import { ask, type Question } from '../shell/question';
import { say } from '../shell/toast';
import type { CommandLine } from './command-line';
import { Field } from './field';

/** Null: as the agent says. */
export type Override = BodyTo<'PUT /v1/catalog/instance/{node}/{service}'>;

const USE_AGAIN = 'This ends maintenance and drain. Traffic returns as soon as the checks pass.';

/** What an operator can override for instances, services and nodes: the question, and what is told afterwards. */
const KINDS = {
  drain: {
    ...{ title: 'Drain *?', verb: 'Drain', fields: ['Reason', 'DrainUntil'] },
    ...{ body: { Drain: true, Reason: '' }, done: 'drained', commands: [['drain', 'enable']] },
  },
  maintenance: {
    ...{ title: 'Put * into maintenance?', verb: 'Start maintenance', fields: ['Reason'] },
    ...{ body: { Maintenance: true, Reason: '' }, done: 'in maintenance', commands: [['maint', 'enable']] },
  },
  use: {
    ...{ title: 'Return * to service?', text: USE_AGAIN, verb: 'Return to service', fields: [] },
    ...{ body: { Maintenance: false, Drain: null }, done: 'in service again' },
    commands: [
      ['maint', 'disable'],
      ['drain', 'disable'],
    ],
  },
  removal: { title: 'Remove *?', verb: 'Remove', fields: [], body: {}, done: 'removed', commands: [['remove']] },
} as const satisfies Record<string, Kind>;

interface Kind {
  readonly commands: readonly (readonly [name: string, flag?: 'enable' | 'disable'])[];
  readonly title: string;
  readonly text?: string;
  readonly verb: string;
  readonly fields: readonly (keyof typeof FIELDS)[];
  readonly body: Override;
  readonly done: string;
}

const FIELDS = {
  Reason: { label: 'Reason', placeholder: 'Shown to others', autofocus: true },
  DrainUntil: { label: 'Ends after', placeholder: '30m; empty: when you end it' },
} as const;

/** A node, or an instance on it. */
export interface Subject {
  readonly node: string;
  /** Id of the instance. */
  readonly service?: string;
}

interface OverrideRequest {
  /** A name, or their number: `web-1`, `3 nodes`. */
  readonly what: string;
  readonly subjects: readonly Subject[] | Promise<readonly Subject[]>;
  readonly text?: string;
  /** What follows, in numbers. They can need an answer of the server. */
  readonly facts?: Question['facts'] | Promise<Question['facts']>;
  readonly act: (override: Override) => Promise<unknown>;
  /** Instead of the usual sentence. */
  readonly told?: string;
  readonly onDone?: () => void;
}

/** Asks before something happens to several nodes or services. */
export type AskForAll = (names: readonly string[], onDone?: () => void) => void;

export function askOverride(
  name: keyof typeof KINDS,
  { what, subjects, text, facts, act, told, onDone }: OverrideRequest,
): void {
  const kind: Kind = KINDS[name];
  const texts = kind.fields.map((field) => [field, signal('')] as const);
  const given = (): Override => {
    const typed = texts.map(([field, { value }]) => [field, value.trim()]).filter(([, value]) => value !== '');
    return { ...kind.body, ...(Object.fromEntries(typed) as Override) };
  };
  const question = {
    title: kind.title.replace('*', () => what),
    text: text ?? kind.text,
    children: texts.length > 0 && texts.map(([field, value]) => <TextField key={field} field={field} value={value} />),
    verb: kind.verb,
    act: async () => {
      await act(given());
      onDone?.();
      return told ?? `${what}: ${kind.done}`;
    },
  };
  void Promise.all([facts, subjects]).then(
    ([known, all]) =>
      ask({
        ...question,
        facts: known,
        commands: () => all.flatMap((subject) => kind.commands.map((command) => commandFor(command, subject, given()))),
      }),
    (error: unknown) => say(problemOf(error).message),
  );
}

const commandFor = (
  [name, flag]: Kind['commands'][number],
  { node, service }: Subject,
  { Reason, DrainUntil }: Override,
): CommandLine => ({
  name: `catalog ${name}`,
  flags: { ...(flag && { [flag]: true }), node, service, reason: Reason ?? '', until: DrainUntil ?? '' },
});

interface TextFieldProps {
  readonly field: keyof typeof FIELDS;
  readonly value: Signal<string>;
}

const TextField = ({ field, value }: TextFieldProps) => (
  <Field {...FIELDS[field]} value={value.value} onInput={(text) => (value.value = text)} />
);

/** Why overrides are off; undefined if they are not. */
export const whyOff = (resource: 'node' | 'service', names: readonly string[]): string | undefined =>
  connection.value === 'lost'
    ? 'The agent is not responding.'
    : names.map((name) => missing(resource, 'write', name)).find((reason) => reason !== false) || undefined;
