import { signal } from '@preact/signals';
import { conflict } from '../../api/problem';
import { ask } from '../../shell/question';
import { go, withQuery } from '../../shell/router';
import type { EventRow } from '../event-line';
import type { CommandLine } from '../command-line';
import { count } from '../number';
import { ReasonField } from '../text-field';
import { exactText } from '../time';
import { authorOf, NO_VERSION } from './version';

/** One of `restore` and `undo`, with a revision. */
export interface Aim {
  readonly restore?: string;
  readonly undo?: string;
  readonly message: string;
}

/** What has versions: a key or a configuration entry. */
export interface Versioned {
  /** False if it has changed since the user saw it. A sentence says what has happened instead of the restore. */
  readonly restore: (aim: Aim) => Promise<boolean | string>;
  /** A restore only proposes the old version. */
  readonly needsApproval?: boolean;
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
async function restore({ name, restore: attempt }: Versioned, aim: Aim, done = 'Restored'): Promise<string> {
  const result = await attempt(aim);
  if (result === false) throw conflict(`${name} was changed by somebody else. Review it and try again`);
  go(withQuery({ ...NO_VERSION, view: undefined }), 'replace');
  return result === true ? `${done} ${name}` : result;
}

const PROPOSES = 'Nothing changes until a second token has approved it.';

export function askRestore(what: Versioned, revision: number): void {
  const message = signal('');
  ask({
    title: `Restore ${what.name}?`,
    text: what.needsApproval ? PROPOSES : 'This writes the old version again. The current one stays in the history.',
    facts: [[`${what.content} of revision`, count(revision)], ...(what.facts ?? [])],
    children: <ReasonField text={message} />,
    commands: () => [commandFor(what, revision, { message: message.value.trim() })],
    verb: what.needsApproval ? 'Propose' : 'Restore',
    act: () => restore(what, { restore: String(revision), message: message.value.trim() }),
  });
}

/** Also brings back what was deleted. */
export function askUndo(what: Versioned, version: EventRow): void {
  const message = signal('');
  const isDeletion = version.Action === 'deleted';
  // A lock can create its key.
  const isCreation =
    version.Action === 'created' || ('CreateIndex' in version && version.CreateIndex === version.Revision);
  const texts = [isCreation && 'It did not exist before: it will be deleted.', what.needsApproval && PROPOSES];
  ask({
    title: isDeletion ? `Restore ${what.name}?` : 'Undo this change?',
    text: texts.filter(Boolean).join(' '),
    facts: [
      ['Change', `${version.Action} by ${authorOf(version)}`],
      ['When', exactText(Date.parse(version.Time))],
      ...(what.facts ?? []),
    ],
    children: <ReasonField text={message} />,
    commands: () => [commandFor(what, version.Revision, { undo: true, message: message.value.trim() })],
    verb: what.needsApproval ? 'Propose' : isDeletion ? 'Restore' : 'Undo',
    act: () =>
      restore(
        what,
        { undo: String(version.Revision), message: message.value.trim() },
        isCreation ? 'Deleted' : 'Restored',
      ),
  });
}
