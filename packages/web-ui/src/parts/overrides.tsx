import { signal, type Signal } from '@preact/signals';
import { problemOf } from '../api/problem';
import { connection } from '../live/connection';
import { missing } from '../live/permissions';
import { ask, type Question } from '../shell/question';
import { say } from '../shell/toast';
import type { CommandLine } from './command-line';
import { drainEndOf } from './drain-end';
import { Field } from './field';
import { overrideWriter, type Override, type Subject } from './override-writes';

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
  DrainUntil: { label: 'Ends after', placeholder: '30 min or 1 d; empty: when you end it' },
} as const;

const NO_END = 'Enter a length such as 30 min, 2 h or 1 d.';

export interface OverrideRequest {
  /** A name, or their number: `web-1 on worker-2`, `3 nodes`. */
  readonly what: string;
  readonly subjects: readonly Subject[];
  readonly text?: string;
  /** What follows, in numbers. They can need an answer of the server. */
  readonly facts?: Question['facts'] | Promise<Question['facts']>;
  /** Instead of setting the override for the subjects. */
  readonly act?: () => Promise<unknown>;
  /** Instead of the usual sentence. */
  readonly told?: string;
  readonly onDone?: () => void;
}

/** Asks before something happens to several nodes or services. */
export type AskForAll = (names: readonly string[], onDone?: () => void) => void;

/** Goes on to a question when what it needs has been read, unless the user has left the page by then. */
export function whenRead<Read>(reading: Promise<Read>, use: (read: Read) => void): void {
  const { pathname } = location;
  reading.then(
    (read) => location.pathname === pathname && use(read),
    (error: unknown) => say(problemOf(error).message),
  );
}

export function askOverride(
  name: keyof typeof KINDS,
  { what, subjects, text, facts, act, told, onDone }: OverrideRequest,
): void {
  const kind: Kind = KINDS[name];
  const texts = { Reason: signal(''), DrainUntil: signal('') };
  const given = (): Override => {
    const [Reason, end] = [texts.Reason.value.trim(), texts.DrainUntil.value.trim()];
    return { ...kind.body, ...(Reason && { Reason }), ...(end && { DrainUntil: drainEndOf(end) ?? end }) };
  };
  whenRead(Promise.all([facts, act ?? overrideWriter(subjects)]), ([known, write]) =>
    ask({
      title: kind.title.replace('*', () => what),
      text: text ?? kind.text,
      facts: known,
      children:
        kind.fields.length > 0 &&
        kind.fields.map((field) => <TextField key={field} field={field} value={texts[field]} />),
      commands: () => subjects.flatMap((one) => kind.commands.map((command) => commandFor(command, one, given()))),
      verb: kind.verb,
      act: async () => {
        const body = given();
        if (body.DrainUntil && !drainEndOf(body.DrainUntil)) throw new Error(NO_END);
        await write(body);
        onDone?.();
        return told ?? `${what}: ${kind.done}`;
      },
    }),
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
