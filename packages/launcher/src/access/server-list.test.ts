import { seededRandom, sleep } from '@tribune/platform';
import type { Member } from '@tribune/model';
import type { MembershipApi, MembershipEvent } from '@tribune/protocol';
import { RecordingLogger, SimClock } from '@tribune/testkit';
import { ServerList } from './server-list';

const member = (name: string, given: Partial<Member> = {}): Member => ({
  name,
  address: `10.0.0.${name.length}`,
  port: 8301,
  tags: { role: 'consul', dc: 'dc1', port: '8300', id: name },
  status: 'alive',
  protocolMin: 1,
  protocolMax: 5,
  protocolCurrent: 2,
  delegateMin: 2,
  delegateMax: 5,
  delegateCurrent: 4,
  ...given,
});

/** A list that follows scripted lives of the membership service. */
async function listAfter(...lives: MembershipEvent[][]): Promise<readonly string[]> {
  const clock = new SimClock();
  const watch = async function* (signal: AbortSignal): AsyncIterable<MembershipEvent> {
    const events = lives.shift();
    if (events) return yield* events;
    await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  };
  const list = new ServerList('dc1', {
    membership: { watch } as MembershipApi,
    clock,
    random: seededRandom(1),
    logger: new RecordingLogger(),
  });
  list.start();
  await clock.elapse(5_000);
  list.stop();
  return list.addresses();
}

const snapshot = (...members: Member[]): MembershipEvent => ({ kind: 'snapshot', pool: 'lan', members });

test('lists only live servers of this datacenter', async () => {
  const addresses = await listAfter([
    snapshot(
      member('a'),
      member('bb', { tags: { role: 'node', dc: 'dc1' } }),
      member('ccc', { tags: { role: 'consul', dc: 'dc2', port: '1' } }),
      member('dddd', { status: 'failed' }),
    ),
    { kind: 'join', pool: 'wan', member: member('eeeee') },
  ]);
  expect(addresses).toEqual(['10.0.0.1:8300']);
});

test('known servers keep their order; failed and left ones are removed', async () => {
  const first = await listAfter([snapshot(member('a'), member('bb'), member('ccc'))]);
  const then = await listAfter([
    snapshot(member('a'), member('bb'), member('ccc')),
    { kind: 'join', pool: 'lan', member: member('dddd') },
    { kind: 'failed', pool: 'lan', member: member('bb', { status: 'failed' }) },
    { kind: 'leave', pool: 'lan', member: member('a', { status: 'left' }) },
  ]);
  expect(then).toEqual([...first.filter((address) => address === '10.0.0.3:8300'), '10.0.0.4:8300']);
});

test('failed servers are listed while no other is alive', async () => {
  const failed = member('bb', { status: 'failed' });
  expect(await listAfter([snapshot(member('a', { status: 'left' }), failed)])).toEqual(['10.0.0.2:8300']);
});

test('watches again after the membership watch interrupted', async () => {
  expect(await listAfter([snapshot(member('a'))], [snapshot(member('bb'))])).toEqual(['10.0.0.2:8300']);
});

test('knows whether the servers check tokens, and tells when that changes', async () => {
  const clock = new SimClock();
  const controlled = (name: string): Member => member(name, { tags: { ...member(name).tags, acls: '1' } });
  const watch = async function* (signal: AbortSignal): AsyncIterable<MembershipEvent> {
    yield snapshot(member('a'));
    yield { kind: 'update', pool: 'lan', member: controlled('a') } as MembershipEvent;
    yield { kind: 'join', pool: 'lan', member: controlled('bb') } as MembershipEvent;
    yield { kind: 'leave', pool: 'lan', member: controlled('a') } as MembershipEvent;
    yield { kind: 'leave', pool: 'lan', member: controlled('bb') } as MembershipEvent;
    await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  };
  const ports = { clock, random: seededRandom(1), logger: new RecordingLogger() };
  const list = new ServerList('dc1', { membership: { watch } as MembershipApi, ...ports });
  const told: boolean[] = [];
  list.followAccessControl(() => told.push(list.hasAccessControl));
  list.start();
  await clock.elapse(100);
  list.stop();
  expect(told).toEqual([true, false]);
});

test.each([
  ['says what to do when no server is found', snapshot(member('a', { tags: { role: 'node', dc: 'dc1' } })), 1],
  ['says nothing when one is found', snapshot(member('a')), 0],
])('%s', async (_, event, warnings) => {
  const clock = new SimClock();
  const logger = new RecordingLogger();
  const watch = async function* (signal: AbortSignal): AsyncIterable<MembershipEvent> {
    yield event;
    await new Promise((resolve) => signal.addEventListener('abort', resolve, { once: true }));
  };
  const list = new ServerList('dc1', {
    membership: { watch } as MembershipApi,
    clock,
    random: seededRandom(1),
    logger,
  });
  list.start();
  await clock.elapse(10_000);
  list.stop();
  const messages = logger.records.map(({ message }) => message);
  expect(messages).toEqual(Array(warnings).fill(expect.stringContaining('retry_join')));
});

test("an agent that has joined only Consul's servers says so", async () => {
  const [clock, logger] = [new SimClock(), new RecordingLogger()];
  const consul = member('s1', { tags: { role: 'consul', dc: 'dc1', port: '8300', build: '1.22.7:abcdef' } });
  const watch = async function* (): AsyncIterable<MembershipEvent> {
    yield snapshot(consul);
  };
  const list = new ServerList('dc1', {
    membership: { watch } as MembershipApi,
    clock,
    random: seededRandom(1),
    logger,
  });
  list.start();
  await clock.elapse(5_000);
  list.stop();
  expect(logger.records).toMatchObject([{ message: expect.stringContaining('servers of this datacenter run Consul') }]);
});

test.each([
  ['a server is known', [snapshot(member('a'))], 200],
  ['gossip has had time to rejoin', [snapshot()], 1_000],
  ['gossip has been away for seconds', [], 3_000],
])('the list is settled when %s', async (_case, events, expectedMs) => {
  const [clock, logger] = [new SimClock(), new RecordingLogger()];
  const watch = async function* (): AsyncIterable<MembershipEvent> {
    await sleep(clock, 200);
    yield* events;
  };
  const membership = { watch } as unknown as MembershipApi;
  const list = new ServerList('dc1', { membership, clock, random: seededRandom(1), logger });
  const beganMs = clock.monotonicMs();
  list.start();
  const settledMs = list.whenSettled(1_000).then(() => clock.monotonicMs() - beganMs);
  await clock.elapse(5_000);
  list.stop();
  expect(Math.abs((await settledMs) - expectedMs)).toBeLessThanOrEqual(10);
});
