import { signal } from '@preact/signals';
import { conflict } from '../../api/problem';
import { ask } from '../../shell/question';
import { go, withQuery } from '../../shell/router';
import type { EventRow } from '../event-line';
import type { CommandLine } from '../command-line';
import { count } from '../number';
import { ReasonField } from '../text-field';
import { exactText } from '../time';
import { authorOf } from './version';

/** One of `restore` and `undo`, with a revision. */
interface Aim {
  readonly restore?: string;
  readonly undo?: string;
  readonly message: string;
}

/** What has versions: a key or a configuration entry. */
export interface Versioned {
  /** False if it has changed since the user saw it. */
  readonly restore: (aim: Aim) => Promise<boolean>;
  readonly name: string;
  /** What a version has: `Value and flags`. */
  readonly content: string;
  readonly facts?: readonly (readonly [string, string])[];
  /** That restores a version, without its revision. */
  readonly command: CommandLine;
}

const commandFor = (
  { command: { name, flags, args = [] } }: Versioned,
  revision: number,
  more: CommandLine['flags'],
): CommandLine => ({ name, flags: { ...flags, ...more }, args: [...args, String(revision)] });

/** Never takes away what the user has not seen. */
async function restore({ name, restore: attempt }: Versioned, aim: Aim): Promise<string> {
  if (!(await attempt(aim))) throw conflict(`${name} was changed by somebody else. Review it and try again`);
  go(withQuery({ revision: undefined, change: undefined, view: undefined }), 'replace');
  return `Restored ${name}`;
}

export function askRestore(what: Versioned, revision: number): void {
  const message = signal('');
  ask({
    title: `Restore ${what.name}?`,
    text: 'This writes the old version again. The current one stays in the history.',
    facts: [[`${what.content} of revision`, count(revision)], ...(what.facts ?? [])],
    children: <ReasonField text={message} />,
    commands: () => [commandFor(what, revision, { message: message.value.trim() })],
    verb: 'Restore',
    act: () => restore(what, { restore: String(revision), message: message.value.trim() }),
  });
}

/** Also brings back what was deleted. */
export function askUndo(what: Versioned, version: EventRow): void {
  const message = signal('');
  const isDeletion = version.Action === 'deleted';
  ask({
    title: isDeletion ? `Restore ${what.name}?` : 'Undo this change?',
    text: version.Action === 'created' ? 'It did not exist before: it will be deleted.' : undefined,
    facts: [
      ['Change', `${version.Action} by ${authorOf(version)}`],
      ['When', exactText(Date.parse(version.Time))],
      ...(what.facts ?? []),
    ],
    children: <ReasonField text={message} />,
    commands: () => [commandFor(what, version.Revision, { undo: true, message: message.value.trim() })],
    verb: isDeletion ? 'Restore' : 'Undo',
    act: () => restore(what, { undo: String(version.Revision), message: message.value.trim() }),
  });
}
