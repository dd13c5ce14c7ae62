import { EventEmitter } from 'node:events';
import { systemClock } from '@tribune/platform';
import { WriteQueue } from './write-queue';
import { SenderWindows, WINDOW_BYTES } from './sender-windows';

const LARGE = new Uint8Array(400_000);
const IN_WINDOW = Math.ceil(WINDOW_BYTES.value / LARGE.length);
const nextTurn = () => new Promise(setImmediate);

/** Returns a queue to a server that responds only when it is told to, with 40 large writes of one token. */
async function flooded() {
  const sent: { id: number; message: string }[] = [];
  const write = ({ proposals }) => sent.push(...proposals) > 0;
  const call = Object.assign(new EventEmitter(), { write, end: jest.fn(), cancel: jest.fn() });
  const server = { stub: { propose: () => call }, patienceMs: 0 };
  const choice = { get: () => server, hold: jest.fn(), release: jest.fn(), succeeded: jest.fn(), failed: jest.fn() };
  const queue = new WriteQueue({ own: choice, holdMs: 0, clock: systemClock });
  const propose = (token: string, message: string, command = LARGE, address = '10.0.0.1') =>
    queue.propose(command, token, { node: 'n1', address, message });
  const flood = Array.from({ length: 40 }, (_, at) => propose('flood', String(at)));
  await nextTurn();
  call.emit('metadata');
  const answer = ({ id }) => call.emit('data', { results: [{ id, result: 'noLeader', noLeader: {} }] });
  return { queue, call, sent, flood, propose, answer };
}

test("on a slow stream, only a window of one sender's large writes is ahead of another's", async () => {
  const { queue, call, sent, propose } = await flooded();
  void propose('other', 'other token');
  void propose('flood', 'other address', LARGE, '10.0.0.2');
  await nextTurn();
  expect(sent.slice(IN_WINDOW).map(({ message }) => message)).toEqual(['other token', 'other address']);
  queue.close();
  call.emit('end');
});

test("a sender's writes keep their order, whatever their size", async () => {
  const { queue, call, sent, propose, answer } = await flooded();
  void propose('flood', '40', new Uint8Array(1));
  for (let at = 0; at <= 40; at++) await nextTurn().then(() => answer(sent[at]));
  expect(sent.map(({ message }) => Number(message))).toEqual([...Array(41).keys()]);
  expect(queue.depth).toBe(0);
  queue.close();
  call.emit('end');
});

test('writes that are held back when the queue closes are certainly not executed', async () => {
  const { queue, call, flood } = await flooded();
  queue.close();
  call.emit('end');
  const kinds = (await Promise.all(flood)).map(({ kind }) => kind);
  expect(kinds).toEqual(kinds.map((_, at) => (at < IN_WINDOW ? 'unknown' : 'noLeader')));
});

test.each([
  ['just now', 1_900, 32],
  ['long ago', 0, 128],
])('a flood of small writes after another token has written %s (at %d ms) has %d in flight', (_, otherMs, expected) => {
  const windows = new SenderWindows(true);
  const enter = (token, sinceMs) =>
    windows.enter({ command: Buffer.alloc(1), token, origin: { node: 'n', address: 'a' }, sinceMs });
  enter('other', otherMs);
  expect(Array.from({ length: 128 }, () => enter('flood', 2_000)).filter(Boolean)).toHaveLength(expected);
  expect(enter('other', 2_000)).toBe(true);
});
