import { NO_ACCESS_CONTROL, unknownToken, UNLIMITED, type Authorizer, type LocalAccessControl } from '@tribune/acl';
import { TestMesh } from '@tribune/mesh/testing';
import { TENANCY } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import { FollowedState, WAITING_MAX } from './followed-state';
import { followersOf } from './followers';
import { testReading } from './testing/test-reading';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function clients(access: LocalAccessControl = NO_ACCESS_CONTROL, catchUp?: () => void) {
  const { store } = new TestMesh();
  const clock = new SimClock();
  const reading = testReading(store.machine.view, access, clock, catchUp);
  const made: string[] = [];
  const charge = jest.fn();
  const follow = (name: string, ended = new AbortController()) =>
    new FollowedState(
      { token: name, origin: { node: 'n1', address: '' } },
      { ...reading, charge },
      ended.signal,
    ).follow(() => {
      made.push(name);
      return [[`kv/${name}`]];
    });
  return { store, clock, made, follow, charge };
}

test('a change is used at once, and those that follow it are used together', async () => {
  const { store, clock, made, follow, charge } = clients();
  const ended = new AbortController();
  const following = follow('a', ended);
  await turn();
  clock.advance(1_000);
  for (const value of ['1', '2', '3']) {
    store.set('a', value);
    await turn();
  }
  expect(made).toHaveLength(2);
  clock.advance(200);
  await turn();
  expect(made).toHaveLength(3);
  expect(charge.mock.calls.map(([{ token }]) => token)).toEqual(made);
  ended.abort();
  await following;
  expect(clock.pending).toBe(0);
});

test('a deleted token ends its client within a second, although nothing else changes', async () => {
  const grant = { accessor: 'a', authorizer: UNLIMITED, isCurrent: true };
  const resolve = () => {
    if (!grant.isCurrent) throw unknownToken();
    return grant;
  };
  const { clock, follow } = clients({ isEnabled: true, defaultPolicy: 'deny', resolve });
  const following = follow('a');
  await turn();
  grant.isCurrent = false;
  clock.advance(1_000);
  await expect(following).rejects.toThrow('ACL not found');
});

test('new clients wait up to a limit, and do not hold up the update of a connected one', async () => {
  const { store, clock, made, follow } = clients();
  void follow('connected');
  await turn();
  clock.advance(1_000);
  for (let i = 0; i < WAITING_MAX; i++) void follow('new');
  const refused = follow('late').catch((error: unknown) => error);
  store.set('connected', 'changed');
  expect(await refused).toMatchObject({ code: 'RESOURCE_EXHAUSTED' });
  await turn();
  expect(made.lastIndexOf('connected')).toBe(1);
  expect(made).toHaveLength(WAITING_MAX + 2);
});

test('proxies whose tokens read their whole partition share the tables, and so their results', () => {
  const { view } = new TestMesh().store.machine;
  const authorizer: Authorizer = {
    ...UNLIMITED,
    isUnlimited: false,
    allowsAll: (_resource, _permission, scope) => scope?.partition === 'eu',
  };
  const followers = followersOf(view, new SimClock());
  const isShared = (partition?: string) => followers.catalogFor(authorizer, partition) === view.tables;
  expect([isShared('eu'), isShared('us'), isShared()]).toEqual([true, false, false]);
});

test('with tenancy, a token that this server has not applied yet is accepted', async () => {
  let isKnown = false;
  const resolve = () => {
    if (!isKnown) throw unknownToken();
    return { accessor: 'a', authorizer: UNLIMITED, isCurrent: true };
  };
  const { store, made, follow } = clients({ isEnabled: true, defaultPolicy: 'deny', resolve }, () => (isKnown = true));
  store.apply({ type: 'entry-set', ...TENANCY, value: '{}' });
  const ended = new AbortController();
  const following = follow('new', ended);
  await turn();
  ended.abort();
  await following;
  expect(made).toEqual(['new']);
});
