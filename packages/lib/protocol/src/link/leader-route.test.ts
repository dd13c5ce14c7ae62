import { EventEmitter } from 'node:events';
import { systemClock, systemRandom } from '@tribune/platform';
import { LeaderRoute } from './leader-route';
import { WriteQueue } from './write-queue';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const pass = (ms) => jest.advanceTimersByTimeAsync(ms);
const APPLIED = { result: 'applied', applied: { revision: '1', outcome: Buffer.alloc(0) } };

/** The servers respond at once, except to the writes named `slow`. */
function setUp() {
  const [calls, received, slow] = [new Map(), [], []];
  const open = (name, methods = {}) => {
    const call = Object.assign(new EventEmitter(), { end() {}, cancel: () => calls.delete(name), ...methods });
    setImmediate(() => call.emit('metadata'));
    return calls.set(name, call).get(name);
  };
  const connect = (address) => {
    function write({ proposals }) {
      for (const { id, message } of proposals) {
        received.push(`${message} ${address}`);
        const respond = (result = APPLIED) => this.emit('data', { results: [{ id, ...result }] });
        if (message.startsWith('slow')) slow.push(respond);
        else setImmediate(respond);
      }
      return true;
    }
    const status = (_request, _metadata, _options, done) => done(address === 'dead' ? new Error('refused') : null);
    const stub = { status, propose: () => open(address, { write }), followLeader: () => open('reports') };
    const server = { address, stub, patienceMs: 0 };
    return { get: () => server, hold() {}, release() {}, succeeded() {}, failed() {}, close() {} };
  };
  const ports = { own: connect('own'), clock: systemClock, random: systemRandom, holdMs: 0 };
  const route = new LeaderRoute({ ...ports, connect, servers: () => ['own', 'a', 'b', 'dead'] });
  const queue = new WriteQueue({ ...ports, route });
  const propose = (message = 'quick') => queue.propose(Buffer.alloc(1), '', { node: '', address: '', message });
  const write = async (seconds, perSecond = 2) => {
    for (let sent = 0; sent < seconds * perSecond; sent++) await Promise.all([propose(), pass(1_000 / perSecond)]);
    return received.at(-1).split(' ')[1];
  };
  const announce = (address) => (calls.get('reports').emit('data', { address }), pass(0));
  return { calls, received, slow, propose, write, announce };
}

test('an agent that writes now and then, or in one burst, does not look for the leader', async () => {
  const { calls, propose, write } = setUp();
  await write(20, 0.5);
  for (let sent = 0; sent < 100; sent++) void propose();
  await pass(5_000);
  await write(2);
  expect([...calls.keys()]).toEqual(['own']);
});

test('an agent that keeps writing uses the leader without overtaking a write, until it stops writing', async () => {
  const { calls, slow, propose, write, announce } = setUp();
  void propose('slow');
  await write(3);
  await announce('a');
  expect(await write(1)).toBe('own');
  slow[0]();
  expect(await write(1)).toBe('a');
  await pass(11_000);
  expect(calls.size).toBe(0);
});

test('a former leader gets no further write, and its results still count', async () => {
  const { slow, propose, write, announce } = setUp();
  await write(3);
  await announce('a');
  const pending = propose('slow');
  await write(1);
  await announce('');
  expect(await write(3)).toBe('own');
  await announce('b');
  expect(await write(1)).toBe('b');
  slow[0]();
  expect((await pending).kind).toBe('applied');
});

test('a write that the leader has not executed goes to the own server, ahead of later ones', async () => {
  const { received, slow, propose, write, announce } = setUp();
  await write(3);
  await announce('a');
  void propose('slow');
  await pass(10);
  void propose('later');
  slow[0]({ result: 'noLeader', noLeader: {} });
  await pass(10);
  expect(received.slice(-3)).toEqual(['slow a', 'slow own', 'later own']);
});

test.each([
  ['a lost stream', 'a', (calls) => calls.get('a').emit('end')],
  ['an unreachable leader', 'dead', () => undefined],
  ['the end of the reports', 'a', (calls) => calls.get('reports').emit('status')],
])('after %s, writes use the own server for a while', async (_, leader, fail) => {
  const { calls, write, announce } = setUp();
  await write(3);
  await announce(leader);
  await write(1);
  fail(calls);
  expect([await write(1), [...calls.keys()]]).toEqual(['own', ['own']]);
  await write(2);
  expect(calls.has('reports')).toBe(true);
});
