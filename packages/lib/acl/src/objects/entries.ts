import type { EntrySetCommand } from '@tribune/state-store';
import { unscoped } from '@tribune/tenancy';
import { ACL_KINDS } from '../kinds';
import { policyHash, roleHash, tokenHash } from './content-hashes';
import { secretName } from './hash';
import type { Policy, Role, Token } from './objects';

/** The entry that holds an object. */
export type ObjectEntry = Pick<EntrySetCommand, 'kind' | 'name' | 'value'>;

/** `Hash` is only given for objects that come with one from Consul. */
export const tokenEntry = (token: Omit<Token, 'Hash'>, Hash = tokenHash(token)): ObjectEntry => ({
  kind: ACL_KINDS.token,
  name: secretName(token.SecretID),
  value: JSON.stringify({ ...withoutEmpty(token), Hash }),
});

export const roleEntry = (role: Omit<Role, 'Hash'>, Hash = roleHash(role)): ObjectEntry => ({
  kind: ACL_KINDS.role,
  name: unscoped(role.ID.toLowerCase()),
  value: JSON.stringify({ ...withoutEmpty(role), Hash }),
});

export const policyEntry = (policy: Omit<Policy, 'Hash'>, Hash = policyHash(policy)): ObjectEntry => ({
  kind: ACL_KINDS.policy,
  name: unscoped(policy.ID.toLowerCase()),
  value: JSON.stringify({ ...withoutEmpty(policy), Hash }),
});

/** Members that Consul's JSON leaves out: empty lists, and texts that are not given. */
const OPTIONAL = ['Name', 'AuthMethod', 'ExpirationTime'];

const withoutEmpty = (object: object): object =>
  Object.fromEntries(
    Object.entries(object).filter(([name, value]) =>
      Array.isArray(value) ? value.length > 0 : value !== undefined && !(value === '' && OPTIONAL.includes(name)),
    ),
  );
