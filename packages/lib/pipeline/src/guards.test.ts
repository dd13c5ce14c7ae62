import { ACL_KINDS, toRead, unknownToken, UNLIMITED, type AccessControl, type Grant } from '@tribune/acl';
import { sleep } from '@tribune/platform';
import { ownChange } from '@tribune/protocol';
import type { View } from '@tribune/state-store';
import { SimClock } from '@tribune/testkit';
import { Caller } from './caller';
import { GrantedWaits } from './granted-waits';
import { Guards } from './guards';

const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const CONNECTED = new AbortController().signal;
const OPERATOR = { requires: toRead.operator(), isFiltered: false };

const grantWith = (id: string, isCurrent = true) => ({
  accessor: 'a',
  authorizer: { ...UNLIMITED, id, allows: () => id !== 'nothing' },
  isCurrent,
});

describe.each([false, true])('with tokens that are resolved remotely: %s', (isRemote) => {
  /** The view never shows these changes, as with an expiry. */
  function scene() {
    const clock = new SimClock();
    let grant: ReturnType<typeof grantWith> | undefined = grantWith('first');
    const resolve = jest.fn((): Grant => {
      if (!grant) throw unknownToken();
      return grant;
    });
    const access: AccessControl = {
      isEnabled: true,
      isRemote,
      defaultPolicy: 'deny',
      resolve: isRemote ? async () => resolve() : resolve,
    };
    const guards = new Guards(new GrantedWaits({ follow: jest.fn() } as unknown as View, access, clock), clock);
    const become = (next: typeof grant): void => {
      grant!.isCurrent = false;
      grant = next;
    };
    return { clock, guards, become, resolve, caller: new Caller('t', access, ownChange('n1')) };
  }

  test('a result that arrives together with the revocation is withheld', async () => {
    const { guards, caller, become } = scene();
    const until = async (): Promise<void> => become(grantWith('nothing'));
    await expect(guards.wait(caller, CONNECTED, { ...OPERATOR, until })).rejects.toThrow('Permission denied');
  });

  test('a silent wait ends after its token has expired, and leaves no timer', async () => {
    const { guards, caller, become, clock } = scene();
    const waiting = guards.wait(caller, CONNECTED, {
      ...OPERATOR,
      timeoutMs: 60_000,
      until: (signal) => sleep(clock, 90_000, signal),
    });
    await turn();
    become(undefined);
    clock.advance(1_000);
    await expect(waiting).rejects.toThrow('ACL not found');
    expect(clock.pending).toBe(0);
  });

  test('a filtered wait starts again with other permissions, but not with equal ones, and keeps its deadline', async () => {
    const { guards, caller, become, clock } = scene();
    const until = jest.fn((signal: AbortSignal, { authorizer }: Grant) =>
      sleep(clock, 90_000, signal).then(() => authorizer.id),
    );
    const waiting = guards.wait(caller, CONNECTED, { isFiltered: true, timeoutMs: 3_000, until });
    for (const id of ['first', 'second', 'second']) {
      await turn();
      become(grantWith(id));
      clock.advance(1_000);
    }
    expect(await waiting).toBe('second');
    expect(until).toHaveBeenCalledTimes(2);
  });

  test.each(['stream', 'download'])(
    'a %s lasts as long as its permission, and then closes its source',
    async (kind) => {
      const { guards, caller, become, resolve } = scene();
      const source = (async function* () {
        yield* [1, 2, 3, 4];
      })();
      const guard = await guards.admit(caller, OPERATOR);
      const items = kind === 'stream' ? guard.stream(CONNECTED, () => source) : guard.download(CONNECTED, source);
      become(grantWith('second'));
      expect([(await items.next()).value, (await items.next()).value]).toEqual([1, 2]);
      expect(resolve).toHaveBeenCalledTimes(2);
      become(undefined);
      const last = await items.next().catch((error: Error) => error.message);
      expect(last).toEqual(kind === 'stream' ? { done: true } : 'ACL not found');
      expect(await source.next()).toEqual({ done: true });
    },
  );

  test.each([
    ['ends without an error if its token is gone', undefined, { done: true }],
    ['fails if its token is valid', grantWith('second'), 'broken'],
  ])('a stream whose source throws %s', async (_, next, expected) => {
    const { guards, caller, become } = scene();
    const items = (await guards.admit(caller, OPERATOR)).stream(CONNECTED, async function* () {
      yield 1;
      become(next);
      throw new Error('broken');
    });
    await items.next();
    expect(await items.next().catch((error: Error) => error.message)).toEqual(expected);
  });

  test('during an outage, the token is fetched once for each poll, and not for each output', async () => {
    const { guards, caller, become, resolve, clock } = scene();
    const guard = await guards.admit(caller, OPERATOR);
    const ended = new Promise<void>((done) => guard.watch(done));
    become(grantWith('first', false));
    for (let i = 0; i < 5; i++) expect(await guard.allowsOutput()).toBe(true);
    expect(resolve).toHaveBeenCalledTimes(2);
    become(undefined);
    clock.advance(1_000);
    await ended;
    expect(guard.allowsOutput()).toBe(false);
  });
});

test('many waits learn of an edited policy in steps, and one that has an output learns of it first', async () => {
  let observe;
  const view = { follow: (listener) => (observe = listener) } as unknown as View;
  const waits = new GrantedWaits(view, { isEnabled: true } as AccessControl, new SimClock());
  const told: number[] = [];
  const all = Array.from({ length: 200 }, (_, at) => ({ grant: grantWith('a', false), outdated: () => told.push(at) }));
  for (const wait of all) waits.add(wait);
  observe(2, [{ table: 'entries', op: 'put', row: { kind: ACL_KINDS.policy, name: 'p' } }]);
  waits.notifyIfOutdated(all[199]);
  expect(told).toEqual([199]);
  await turn();
  expect(told.length).toBeLessThan(50);
  for (let step = 0; step < 10; step++) await turn();
  expect(told.toSorted((a, b) => a - b)).toEqual([...all.keys()]);
});
