/** Plans end up in the logs of CI, so they mask the values that are secret. */
import { isDeepStrictEqual } from 'node:util';
import type { JsonObject } from '@tribune/http-api';
import { localName } from '@tribune/tenancy';
import type { Draft } from './draft';
import { KEY, type ObjectId } from './objects';
import type { ChangeJson } from './plan.json';

const SECRETS_MAX = 100;
/** These members are secret in every object. */
const CREDENTIALS = ['Token', 'PrivateKey'];
/** The other members of a secret object are masked. */
const NAMES = ['Kind', 'Name', 'Flags'];

/** Whether a mark covers the object with this local name. Only the names of keys are case-sensitive. */
export function isMarked(secrets: Iterable<string>, kind: string, name: string): boolean {
  const fold = (text: string): string => (kind === KEY ? text : text.toLowerCase());
  const path = fold(`${kind === KEY ? 'kv' : kind}/${name}`);
  return [...secrets].some((secret) => path.startsWith(fold(secret)));
}

const covers = (secret: string, { kind, name }: ObjectId): boolean => isMarked([secret], kind, localName(name));

export const isExcluded = ({ surroundings }: Draft, { kind, name }: ObjectId): boolean =>
  kind === KEY && surroundings.history.excludedPrefixes.some((prefix) => localName(name).startsWith(prefix));

export const isSecret = (draft: Draft, id: ObjectId): boolean =>
  isExcluded(draft, id) || isMarked(draft.secrets, id.kind, localName(id.name));

/** A misspelt mark would print what it was meant to mask. */
export function* checkSecrets(draft: Draft): Generator<void> {
  const { declared, surroundings } = draft;
  if (surroundings.secrets.length > SECRETS_MAX)
    return draft.refuse('', `a directory marks at most ${SECRETS_MAX} secrets: use shorter prefixes`);
  for (const secret of surroundings.secrets) {
    if (!declared.some(({ id }) => covers(secret, id)))
      draft.refuse(
        '',
        `the secret ${JSON.stringify(secret)} matches no object: it must be the beginning of kv/KEY or of KIND/NAME`,
      );
    yield;
  }
}

/** Returns the marks for the record. An earlier mark stays while it covers an object that a later prune would show. */
export function keptSecrets({ secrets, surroundings, unpruned, undone }: Draft): readonly string[] {
  const isNeeded = (secret: string): boolean =>
    undone > 0 || surroundings.secrets.includes(secret) || unpruned.some((id) => covers(secret, id));
  return [...secrets].filter(isNeeded);
}

export const withoutCredentials = (change: ChangeJson): ChangeJson =>
  hiding(change, (name) => CREDENTIALS.includes(name));

export const masked = (change: ChangeJson): ChangeJson => ({
  ...hiding(change, (name) => !NAMES.includes(name)),
  IsMasked: true,
});

function hiding(change: ChangeJson, isHidden: (member: string) => boolean): ChangeJson {
  const { Kind, Before, After } = change;
  const encoded = (text: string): string => (Kind === KEY ? btoa(text) : text);
  const hide = (version: JsonObject | null): JsonObject | null => {
    if (!version) return null;
    const members = Object.entries(version).map(([name, value]) => {
      const isChanged = Before !== null && !isDeepStrictEqual(value, Before[name]);
      return [name, isHidden(name) ? encoded(isChanged ? '<hidden, changed>' : '<hidden>') : value];
    });
    return Object.fromEntries(members) as JsonObject;
  };
  return { ...change, Before: hide(Before), After: hide(After) };
}
