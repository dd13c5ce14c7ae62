import { ACL_KINDS, ANONYMOUS_SECRET, tokenOf } from '@tribune/acl';
import type { ReadTables } from '@tribune/state-store';
import { CommandError } from '../../../errors/command-error';
import type { Caller } from './question';

export const ANONYMOUS: Caller = { name: 'anonymous', secret: ANONYMOUS_SECRET };

/** Finds a token by the beginning of its accessor ID. The snapshot has its secret, so no command line needs to. */
export function callerNamed({ entries }: ReadTables, flag: string, given: string): Caller {
  if (given === ANONYMOUS.name) return ANONYMOUS;
  const tokens = entries.ofKind(ACL_KINDS.token).map(tokenOf);
  if (tokens.some(({ SecretID }) => SecretID === given))
    throw new CommandError(`${flag} takes the accessor ID of a token, not its secret`);
  const found = tokens.filter(({ AccessorID }) => AccessorID.toLowerCase().startsWith(given.toLowerCase()));
  if (found.length === 1) return { name: given, secret: found[0]!.SecretID };
  throw new CommandError(
    `${flag}=${given}: ${found.length || 'no'} tokens of this datacenter have such an accessor ID`,
  );
}
