import type { AuthorityConfiguration } from '@tribune/model';

type Config = AuthorityConfiguration['config'];

/** What the API shows instead of keys, tokens and passwords that an operator has given. */
const HIDDEN = '<hidden>';
/** Also those for auth methods of Vault. */
const SECRET = /^(?:privatekey|token|secret_id|password|jwt)$/i;

const isMembers = (value: unknown): value is Config =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

export const hideSecrets = (config: Config): Config =>
  Object.fromEntries(
    Object.entries(config).map(([name, value]) => {
      if (isMembers(value)) return [name, hideSecrets(value)];
      return [name, SECRET.test(name) && value !== '' ? HIDDEN : value];
    }),
  );

/** Who reads the configuration, changes something else and writes it keeps the present secrets. */
export const restoreSecrets = (given: Config, present: Config): Config =>
  Object.fromEntries(
    Object.entries(given).map(([name, value]) => {
      const before = Object.entries(present).find(([other]) => other.toLowerCase() === name.toLowerCase())?.[1];
      if (isMembers(value)) return [name, restoreSecrets(value, isMembers(before) ? before : {})];
      return [name, value === HIDDEN ? (before ?? '') : value];
    }),
  );
