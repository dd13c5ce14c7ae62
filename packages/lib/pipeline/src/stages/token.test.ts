import { NO_ACCESS_CONTROL, unknownToken, UNLIMITED_GRANT, type AccessControl, type Grant } from '@tribune/acl';
import { Caller } from '../caller';
import type { Operation } from '../operation';
import { TO_SERVER } from '../outcome';
import type { Read } from '../read';
import type { Parts } from '../stage';
import { consistency } from './consistency';
import { permission } from './permission';
import { tokenTenant } from './token';

const SHOP = { partition: 'default', namespace: 'shop' };
const grantOf = (accessor: string) => ({ ...UNLIMITED_GRANT, accessor, tenant: SHOP });

/** Sends a default read through the stages that look at its token, and returns the accessor of the grant that it gets. */
async function read(access: Partial<AccessControl>, onFence = (): void => undefined): Promise<unknown> {
  const parts = { view: {}, fence: { pass: () => Promise.resolve().then(onFence) } } as unknown as Parts;
  const caller = new Caller('secret', { ...NO_ACCESS_CONTROL, ...access }, { node: '', address: '', message: '' });
  const afterHandler = consistency(
    parts,
    permission(parts, ({ grant }) => grant.accessor),
  );
  const handle = (operation: Operation) =>
    afterHandler({ operation, query: { tenant: caller.tenant, access: {} }, options: {} } as unknown as Read);
  try {
    return await tokenTenant(parts, handle)({ caller, hasTenants: true, reach: {} } as Operation);
  } catch (error) {
    return (error as Error).message;
  }
}

describe.each([
  ['a running server', false],
  ['a server that is catching up after its start', true],
])('at %s, a default read sees', (_, isStarting) => {
  test.each([
    ['creation', undefined, 'new'],
    ['change', 'old', 'new'],
    ['deletion', 'old', undefined],
  ])('the %s of its token that its fence brings', async (_change, before, after) => {
    let grant = before === undefined ? undefined : grantOf(before);
    let isHeld = isStarting;
    const find = (): Grant => {
      isHeld = false;
      if (!grant) throw unknownToken();
      return grant;
    };
    const result = await read({ resolve: () => (isHeld ? Promise.resolve().then(find) : find()) }, () => {
      if (grant) grant.isCurrent = false;
      grant = after === undefined ? undefined : grantOf(after);
    });
    expect(result).toBe(after ?? 'ACL not found');
  });
});

test.each([
  ['a starting server without a leader', false, () => Promise.reject(new Error('no leader')), 'no leader'],
  ['a client agent, with an unknown token', true, () => Promise.reject(unknownToken()), 'ACL not found'],
  ['a client agent without servers', true, () => Promise.resolve({ ...grantOf('old'), isCurrent: false }), 'old'],
])('a request waits only once for its token at %s', async (_, isRemote, find, expected) => {
  const resolve = jest.fn(find);
  expect(await read({ resolve, isRemote })).toBe(expected);
  expect(resolve).toHaveBeenCalledTimes(1);
});

test.each([
  ['a write', { atAgent: 'proposal' }, TO_SERVER],
  ['a write that names its tenant', { atAgent: 'proposal', namesTenant: true }, 'handled here'],
  ['a read', { atAgent: 'replica' }, 'handled here'],
])('a client agent that cannot ask about a token guesses no tenant for a change: %s', async (_, request, expected) => {
  const resolve = async () => ({ ...UNLIMITED_GRANT, isTenantUnknown: true });
  const access = { ...NO_ACCESS_CONTROL, resolve, isRemote: true };
  const caller = new Caller('secret', access, { node: '', address: '', message: '' });
  const stage = tokenTenant({ view: {} } as unknown as Parts, () => 'handled here');
  expect(await stage({ caller, hasTenants: true, ...request, reach: {} } as Operation)).toBe(expected);
});
