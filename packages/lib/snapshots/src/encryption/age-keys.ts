/** Reads the public keys (recipients) and private keys (identities) of the `age` format. No message repeats a private key. */
import { readFileSync } from 'node:fs';
import { commentedText } from '@tribune/formats/file-text';
import { CommandError } from '@tribune/platform/command-error';
import { fileErrorText } from '@tribune/platform/file-error';
import { age } from './age';

interface GivenKey {
  /** The flag, or the file and its line. */
  readonly place: string;
  readonly text: string;
}

export interface RecipientFlags {
  readonly recipient: readonly string[];
  readonly 'recipients-file': readonly string[];
}

/** Returns the keys of the flags, or else the configured ones. Without any, a snapshot is not encrypted. */
export function recipientsOf(flags: RecipientFlags, configured: readonly string[] = []): readonly string[] {
  const given = [
    ...flags.recipient.map((text) => ({ place: '-recipient', text: text.trim() })),
    ...flags['recipients-file'].flatMap(keysIn),
  ];
  const keys = given.length > 0 ? given : configured.map((text) => ({ place: 'encryption.recipients', text }));
  return keys.map(checkedRecipient);
}

function checkedRecipient({ place, text }: GivenKey): string {
  if (/AGE-SECRET-KEY-/i.test(text))
    throw new CommandError(`${place}: this is a private key; "age-keygen -y FILE" prints its public key`);
  try {
    new (age().Encrypter)().addRecipient(text);
    return text;
  } catch {
    throw new CommandError(`${place}: ${JSON.stringify(text.slice(0, 80))} is not a valid public key of age (age1...)`);
  }
}

export const identitiesIn = (paths: readonly string[]): readonly string[] => paths.flatMap(keysIn).map(checkedIdentity);

function checkedIdentity({ place, text }: GivenKey): string {
  try {
    new (age().Decrypter)().addIdentity(text);
    return text;
  } catch {
    const what = text.startsWith('age1') ? 'a public key' : 'not a valid key';
    throw new CommandError(`${place}: this is ${what}; -identity takes a file of age-keygen (AGE-SECRET-KEY-1...)`);
  }
}

/** A file has one key in each line, and comments that begin with `#`. */
function keysIn(path: string): readonly GivenKey[] {
  const keys = textOf(path)
    .split(/\r\n?|\n/)
    .map((line, at) => ({ place: `${path}:${at + 1}`, text: line.trim() }))
    .filter(({ text }) => text !== '' && !text.startsWith('#'));
  if (keys.length === 0) throw new CommandError(`${path} has no key`);
  return keys;
}

function textOf(path: string): string {
  if (/^\s*AGE-SECRET-KEY-1/i.test(path))
    throw new CommandError('Error reading key file: this is a private key, and not the name of a file');
  try {
    return commentedText(readFileSync(path));
  } catch (error) {
    throw new CommandError(`Error reading key file: ${fileErrorText('open', path, error)}`);
  }
}
