import { casOf, equalsIn } from '../../../api/original';
import { call } from '../../../api/request';
import { useAnswer } from '../../../live/answers';
import { address } from '../../../shell/router';
import type { Kind } from '../kind';
import { lifetimeOf } from '../lifetime';
import { privilegesOf, tokenName, type Token } from '../objects';
import { withServicePolicies } from './service-policy';

/** In Go. The server enters the present time. */
const NO_TIME = '0001-01-01T00:00:00Z';

/** The choice above the list, which is in the address. */
export const UNUSED = 'unused';
const unusedFor = (): { readonly 'unused-for'?: string } => {
  const span = address.value.query.get(UNUSED);
  return span ? { 'unused-for': span } : {};
};

function writable(token: Token) {
  const { Name, Description, Roles, Local } = token;
  return { Name, Description, Roles, Local, ...privilegesOf(token) };
}

/** Returns `cas` for a token on the screen. A local token is no copy. */
export const indexOfToken = async (seen: Token): Promise<number> =>
  seen.Local
    ? seen.ModifyIndex
    : casOf<Token>(seen.ModifyIndex, {
        noun: 'token',
        read: (dc) => call('GET /v1/acl/token/{accessor}', { accessor: seen.AccessorID, dc }),
        isSeen: equalsIn(writable, seen),
      });

/** Cloned by a call of its own. */
export const TOKEN: Kind<Token> = {
  place: 'tokens',
  title: 'Tokens',
  noun: 'token',
  useAll: (options) => useAnswer('GET /v1/acl/tokens', { 'last-use': '', ...unusedFor() }, options).value,
  useOne: (id) =>
    useAnswer('GET /v1/acl/token/{accessor}', id === undefined ? undefined : { accessor: id, 'last-use': '' }).value,
  create: async (given) => {
    const { Reads = [], Writes = [], Policies = [] } = given;
    const body = { ...writable(given), ExpirationTTL: lifetimeOf(given.ExpirationTTL) };
    return withServicePolicies({ read: Reads, write: Writes }, (links) =>
      call('PUT /v1/acl/token', {}, { ...body, Policies: [...Policies, ...links] }),
    );
  },
  change: async (given, seen) =>
    call(
      'PUT /v1/acl/token/{accessor}',
      { accessor: given.AccessorID, cas: await indexOfToken(seen) },
      writable(given),
    ),
  remove: async (seen) =>
    call('DELETE /v1/acl/token/{accessor}', { accessor: seen.AccessorID, cas: await indexOfToken(seen) }),
  idOf: ({ AccessorID }) => AccessorID,
  nameOf: tokenName,
  blank: () => ({ AccessorID: '', SecretID: '', Description: '', Local: false, CreateTime: NO_TIME, ModifyIndex: 0 }),
};
