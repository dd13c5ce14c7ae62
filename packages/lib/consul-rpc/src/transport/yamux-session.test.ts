import { duplexPair } from 'node:stream';
import { seededRandom } from '@tribune/platform';
import { encodeHeader, FLAG, FrameReader, TYPE, WINDOW_BYTES } from './yamux-frame';
import { YamuxSession } from './yamux-session';

const turn = () => new Promise((resolve) => setTimeout(resolve, 1));
const hex = (text) => Buffer.from(text.replaceAll(' ', ''), 'hex');

/** A session, what it says, and why it has ended. */
function session(accept = () => undefined) {
  const [client, server] = duplexPair();
  const said = [];
  const reasons = [];
  client.on('data', (bytes) => said.push(bytes));
  client.on('error', () => undefined);
  server.on('error', () => undefined);
  new YamuxSession(server, accept, (reason) => reasons.push(reason));
  return { client, server, reasons, said: () => Buffer.concat(said) };
}

/** Sends each stream's data back. */
const echo = (stream) => void stream.pipe(stream);

test('a recorded stream is opened, answered and closed', async () => {
  const { client, said } = session(echo);
  client.write(hex('0000 0001 00000001 00000000  0000 0000 00000001 00000002 6869  0001 0004 00000001 00000000'));
  await turn();
  expect(said()).toEqual(
    hex('0001 0002 00000001 00000000  0000 0000 00000001 00000002 6869  0001 0004 00000001 00000000'),
  );
});

test('a ping is answered with its number', async () => {
  const { client, said } = session();
  client.write(hex('0002 0001 00000000 00000011'));
  await turn();
  expect(said()).toEqual(hex('0002 0002 00000000 00000011'));
});

test.each([
  ['another version', '0100 0001 00000001 00000000', 'yamux: version 1'],
  ['an unknown type', '0004 0000 00000000 00000000', 'yamux: frame of type 4'],
  ['a stream that only servers may open', '0001 0001 00000002 00000000', 'yamux: stream 2 cannot be opened'],
  [
    'a stream that is open',
    '0001 0001 00000001 00000000 0001 0001 00000001 00000000',
    'yamux: stream 1 cannot be opened',
  ],
  ['more than the window', '0000 0001 00000001 00040001', 'yamux: more data than the window allows'],
])('%s ends the connection', async (_, bytes, reason) => {
  const { client, server, reasons } = session();
  client.write(hex(bytes));
  await turn();
  expect([reasons, server.destroyed]).toEqual([[reason], true]);
});

test('a client that does not read gets no more than its window', async () => {
  const { client, said } = session((stream) => void stream.write(Buffer.alloc(WINDOW_BYTES * 3)));
  client.write(hex('0001 0001 00000001 00000000'));
  for (let i = 0; i < 20; i++) await turn();
  const data = () =>
    [...new FrameReader().read(said())].filter(Buffer.isBuffer).reduce((sum, { length }) => sum + length, 0);
  expect(data()).toBe(WINDOW_BYTES);
  client.write(encodeHeader({ type: TYPE.window, flags: 0, stream: 1, length: 1000 }));
  for (let i = 0; i < 5; i++) await turn();
  expect(data()).toBe(WINDOW_BYTES + 1000);
});

test('streams do not mix, however their frames are cut', async () => {
  const random = seededRandom(11);
  const { client, said } = session(echo);
  const sent = new Map([1, 3, 5].map((id) => [id, []]));
  const frames = [];
  for (const stream of sent.keys())
    frames.push(encodeHeader({ type: TYPE.window, flags: FLAG.syn, stream, length: 0 }));
  for (let round = 0; round < 200; round++) {
    const stream = [1, 3, 5][random.integer(3)];
    const body = Buffer.from(random.bytes(random.integer(900)));
    sent.get(stream).push(body);
    frames.push(encodeHeader({ type: TYPE.data, flags: 0, stream, length: body.length }), body);
  }
  const bytes = Buffer.concat(frames);
  for (let at = 0; at < bytes.length;) {
    const next = at + 1 + random.integer(2000);
    client.write(bytes.subarray(at, next));
    at = next;
  }
  for (let i = 0; i < 50; i++) await turn();
  const back = new Map([1, 3, 5].map((id) => [id, []]));
  let current = 0;
  for (const part of new FrameReader().read(said())) {
    if (Buffer.isBuffer(part)) back.get(current).push(part);
    else current = part.stream;
  }
  for (const [id, bodies] of sent) expect(Buffer.concat(back.get(id)).equals(Buffer.concat(bodies))).toBe(true);
});

test('random bytes end the connection or are ignored, and nothing is thrown', async () => {
  const random = seededRandom(3);
  for (let round = 0; round < 300; round++) {
    const { client, reasons } = session(echo);
    const [flags, stream] = [random.integer(16), random.integer(4)];
    const header = encodeHeader({ type: random.integer(5), flags, stream, length: random.integer(40) });
    client.write(Buffer.concat([header, Buffer.from(random.bytes(random.integer(60)))]));
    await new Promise((resolve) => setImmediate(resolve));
    expect(reasons.length).toBeLessThan(2);
  }
});
