import { setImmediate } from 'node:timers/promises';
import { unknownToken } from '@tribune/acl';
import { loadConfig, parseFlags, type AgentConfig } from '@tribune/config';
import { testMachine } from '@tribune/config/testing';
import { silentLogger } from '@tribune/platform';
import { DEFAULT_TENANT } from '@tribune/tenancy';
import { SimClock } from '@tribune/testkit';
import { RemoteAccess, type KnownToken } from './remote-access';

type DownPolicy = AgentConfig['accessControl']['downPolicy'];

const configOf = (downPolicy: DownPolicy, defaultPolicy = 'deny'): AgentConfig['accessControl'] => {
  const hcl = `acl { enabled = true default_policy = "${defaultPolicy}" down_policy = "${downPolicy}" }`;
  return loadConfig(parseFlags(['-data-dir=/d', '-hcl', hcl]), testMachine('eth0 10.1.2.3/16')).accessControl;
};

class World {
  readonly clock = new SimClock();
  readonly access: RemoteAccess;
  questions = 0;
  lacksLeader = false;
  isCutOff = false;
  heardMs = -Infinity;
  stored;
  terms;
  followed = () => undefined;
  follow = async (): Promise<{ isCurrent: boolean } | undefined> => undefined;
  answer: () => KnownToken = () => World.token('key "a" { policy = "read" }');

  constructor(...config: Parameters<typeof configOf>) {
    const ask = async (): Promise<KnownToken> => {
      this.questions++;
      return this.answer();
    };
    this.access = new RemoteAccess(configOf(...config), {
      ask,
      follow: async () => {
        const followed = await this.follow();
        return followed && Object.assign(followed, { decoded: this.terms ?? this.answer() });
      },
      lacksLeader: () => this.lacksLeader,
      isCutOff: () => this.isCutOff,
      heardMs: () => this.heardMs,
      stored: () => this.stored,
      followed: () => this.followed(),
      clock: this.clock,
      logger: silentLogger,
    });
  }

  static token(rules: string, expiresMs = Infinity): KnownToken {
    return {
      accessor: 'x',
      expiresMs,
      tenant: DEFAULT_TENANT,
      hasTenants: false,
      policies: [{ ID: 'p', Name: 'p', Rules: rules }],
    };
  }

  async reads(key: string): Promise<boolean> {
    return (await this.access.resolve('secret')).authorizer.allows('key', 'read', key);
  }

  lose(): void {
    this.answer = () => {
      throw new Error('no server is known');
    };
  }
}

test('a server is asked once for all requests with a token, and again after token_ttl', async () => {
  const world = new World('extend-cache');
  expect(await Promise.all([world.reads('a'), world.reads('b')])).toEqual([true, false]);
  expect(world.access.resolve('secret')).not.toBeInstanceOf(Promise);
  expect(world.questions).toBe(1);
  await world.clock.elapse(30_000);
  world.answer = () => World.token('key "b" { policy = "read" }');
  expect([await world.reads('a'), await world.reads('b'), world.questions]).toEqual([false, true, 2]);
});

test('a change that a server reports ends the cached permissions before token_ttl', async () => {
  const world = new World('extend-cache');
  const followed = { isCurrent: true };
  world.follow = async () => followed;
  expect([await world.reads('a'), await world.reads('a'), world.questions]).toEqual([true, true, 1]);
  world.answer = () => World.token('');
  followed.isCurrent = false;
  expect([await world.reads('a'), world.questions]).toEqual([false, 2]);
});

test.each([
  ['fails', () => Promise.reject(new Error('no feed'))],
  ['hangs', () => new Promise(() => undefined)],
])('a token is cached for token_ttl if following it %s', async (_, follow) => {
  const world = new World('extend-cache');
  world.follow = follow;
  expect([await world.reads('a'), await world.reads('a'), world.questions]).toEqual([true, true, 1]);
});

test.each([
  ['is unchanged is used at once', { isCurrent: true }, true],
  ['has changed waits for the next leader', { isCurrent: false }, false],
  ['is not followed waits for the next leader', undefined, false],
])('during an election, a token that %s', async (_, followed, hasFormerRights) => {
  const world = new World('extend-cache');
  world.follow = async () => followed;
  await world.reads('a');
  await world.clock.elapse(30_000);
  world.lacksLeader = true;
  world.answer = () => World.token('');
  expect(await world.reads('a')).toBe(hasFormerRights);
});

test('without a leader, async-cache lets no idle token wait that is stored', async () => {
  const world = new World('async-cache');
  world.follow = async () => ({ isCurrent: false });
  world.stored = await world.access.resolve('secret');
  world.lacksLeader = true;
  world.lose();
  expect(world.access.resolve('secret')).toBe(world.stored);
});

test('without a leader, the first request of a changed token gets the permissions that the server knows', async () => {
  const world = new World('extend-cache');
  world.follow = async () => ({ isCurrent: false });
  const grant = await world.access.resolve('secret');
  world.followed = () => void (world.followed = () => grant);
  world.lacksLeader = true;
  world.lose();
  expect(await world.reads('a')).toBe(true);
});

describe.each([
  ['extend-cache', false],
  ['extend-cache', true],
  ['async-cache', true],
])('in an outage with %s, which the link has noticed: %s', (downPolicy, isCutOff) => {
  test.each([
    ['is still followed', { isCurrent: true }, false, 600_000, true],
    ['was idle, and is stored', { isCurrent: false }, true, 600_000, true],
    ['was revoked', { isCurrent: false }, false, 1_000, false],
    ['cannot be followed, and was in use', undefined, false, 80_000, true],
    ['cannot be followed, and was idle', undefined, false, 100_000, false],
  ])('a token that %s', async (_, followed, isStored, idleMs, hasRights) => {
    const world = new World(downPolicy);
    world.follow = async () => followed;
    const grant = await world.access.resolve('secret');
    await world.clock.elapse(idleMs);
    Object.assign(world, { isCutOff, heardMs: world.clock.monotonicMs(), stored: isStored ? grant : undefined });
    world.lose();
    await world.clock.elapse(600_000);
    expect(await world.reads('a')).toBe(hasRights);
  });
});

test('a token that was deleted is refused, and one that has expired, too', async () => {
  const world = new World('extend-cache');
  world.answer = () => World.token('', world.clock.wallMs() + 5_000);
  await world.reads('a');
  await world.clock.elapse(5_000);
  world.lose();
  await expect(world.reads('a')).rejects.toThrow('ACL not found');
  world.answer = () => {
    throw unknownToken();
  };
  await expect(world.reads('a')).rejects.toThrow('ACL not found');
});

test.each<[DownPolicy, string, boolean, boolean]>([
  ['extend-cache', 'deny', true, false],
  ['async-cache', 'deny', true, false],
  ['extend-cache', 'allow', true, true],
  ['deny', 'allow', false, false],
  ['allow', 'deny', true, true],
])('without servers, down_policy = %s and default_policy = %s', async (down, policy, known, unknown) => {
  const world = new World(down, policy);
  await world.reads('a');
  world.lose();
  await world.clock.elapse(60_000);
  expect(await world.reads('a')).toBe(known);
  expect((await world.access.resolve('other')).authorizer.allows('key', 'read', 'a')).toBe(unknown);
  expect((await world.access.resolve('secret')).tenant).toBe(DEFAULT_TENANT);
  expect((await world.access.resolve('other')).isTenantUnknown).toBe(true);
});

test('async-cache answers at once with what is known', async () => {
  const world = new World('async-cache');
  await world.reads('a');
  await world.clock.elapse(30_000);
  world.answer = () => World.token('key "b" { policy = "read" }');
  expect(world.access.resolve('secret')).not.toBeInstanceOf(Promise);
  await world.clock.elapse(0);
  expect([await world.reads('a'), await world.reads('b')]).toEqual([false, true]);
});

test('an agent that is cut off uses an outdated token without a wait, and asks first once it is not', async () => {
  const clock = new SimClock();
  let isCutOff = false;
  let ask = async (): Promise<KnownToken> => World.token('');
  const ports = { ask: () => ask(), isCutOff: () => isCutOff, clock, logger: silentLogger };
  const access = new RemoteAccess(configOf('extend-cache'), ports);
  const known = await access.resolve('secret');
  clock.advance(60_000);
  ask = () => new Promise(() => undefined);
  isCutOff = true;
  expect(access.resolve('secret')).toBe(known);
  isCutOff = false;
  expect(access.resolve('secret')).toBeInstanceOf(Promise);
});

test('a followed token does not expire while the feed hears from a leader, and has the permissions that the feed has sent', async () => {
  const world = new World('extend-cache');
  world.follow = async () => ({ isCurrent: true });
  world.terms = World.token('key "b" { policy = "read" }');
  expect(await world.reads('a')).toBe(true);
  await setImmediate();
  world.clock.advance(600_000);
  world.heardMs = world.clock.monotonicMs();
  expect([await world.reads('a'), await world.reads('b'), world.questions]).toEqual([false, true, 1]);
  world.clock.advance(30_000);
  expect([await world.reads('a'), world.questions]).toEqual([true, 2]);
});
