import { duplexPair } from 'node:stream';
import { flag } from '@tribune/consul-data/forms';
import { unpackFirst } from '@tribune/formats/msgpack';
import { method } from '../methods/method';
import { indexedDirEntries, keyRequest, kvsRequest } from '../structures/keys';
import { serveCalls } from './calls';
import { SharedLimit } from './shared-limit';

/** Recorded between an agent and a server of Consul 1.22.7. */
const APPLY = Buffer.from(
  '82a353657107ad536572766963654d6574686f64a94b56532e4170706c7984aa4461746163656e746572a3646331a6446972456e7487ab437265617465496e64657800' +
    'a5466c61677300a34b6579a16ba94c6f636b496e64657800ab4d6f64696679496e64657800a753657373696f6ea0a556616c7565a26869a24f70a3736574a5546f6b656ea0',
  'hex',
);
const APPLIED = '83a54572726f72a0a353657107ad536572766963654d6574686f64a94b56532e4170706c79c2';
const GOT =
  '9187ab437265617465496e64657814a5466c61677300a34b6579a16ba94c6f636b496e64657800ab4d6f64696679496e64657814a753657373696f6ea0a556616c7565a26869' +
  'a5496e64657814ab4b6e6f776e4c6561646572c3ab4c617374436f6e7461637400ab4e6f744d6f646966696564c2b5526573756c747346696c7465726564427941434c73c2';

function serving(answer) {
  const [client, server] = duplexPair();
  const said = [];
  client.on('data', (bytes) => said.push(bytes));
  const limits = { requests: new SharedLimit(1000, 'bytes'), answers: new SharedLimit(1000, 'bytes') };
  const ended = serveCalls(server, answer, limits, { close: (reason) => server.destroy(new Error(reason)) });
  ended.catch(() => undefined);
  return { client, ended, said: () => Buffer.concat(said).toString('hex') };
}
const turn = () => new Promise((resolve) => setTimeout(resolve, 1));

test('a recorded call is read and answered byte by byte', async () => {
  const asked = [];
  const apply = method(kvsRequest, flag, async (request) => {
    asked.push(request);
    return false;
  });
  const { client, said } = serving((_, request) => apply(request, {}));
  for (const byte of APPLY) client.write(Buffer.from([byte]));
  await turn();
  expect(asked).toMatchObject([{ Datacenter: 'dc1', Op: 'set', DirEnt: { Key: 'k', Value: Buffer.from('hi') } }]);
  expect(said()).toBe(APPLIED);
});

test('an answer has the members of Consul, in its order', async () => {
  const entry = { Key: 'k', Value: 'aGk=', Flags: 0, LockIndex: 0, CreateIndex: 20, ModifyIndex: 20 };
  const get = method(keyRequest, indexedDirEntries, async () => ({ Entries: [entry], Index: 20, KnownLeader: true }));
  expect((await get(new Map(), {})).toString('hex')).toContain(GOT);
});

test('an error has a text, and an empty structure', async () => {
  const { client, said } = serving(async () => {
    throw new Error('no');
  });
  client.write(APPLY);
  await turn();
  const [header, body] = unpackFirst(Buffer.from(said(), 'hex'), 2);
  expect([header.get('Error').toString(), body.size]).toEqual(['no', 0]);
});

test('calls are answered one after the other', async () => {
  const running = [];
  let most = 0;
  const { client, ended } = serving(async () => {
    most = Math.max(most, running.push(1));
    await turn();
    running.pop();
    return Buffer.from([0xc0]);
  });
  client.end(Buffer.concat([APPLY, APPLY, APPLY]));
  await ended;
  expect(most).toBe(1);
});

test.each([
  ['no header', '0102'],
  ['more than all requests may have', `82a353657107ad536572766963654d6574686f64a0da07ff${'00'.repeat(1000)}`],
])('a call with %s ends the stream', async (_, bytes) => {
  const { client, ended } = serving(async () => Buffer.alloc(0));
  client.write(Buffer.from(bytes, 'hex'));
  await expect(ended).rejects.toThrow(/a call has no header|more than 1000 bytes/);
});

test('an agent that does not take its answers loses its connection', async () => {
  const [client, server] = duplexPair();
  const reasons = [];
  const limits = { requests: new SharedLimit(1000, 'bytes'), answers: new SharedLimit(100_000, 'bytes') };
  const close = (reason) => {
    reasons.push(reason);
    server.destroy();
  };
  const ended = serveCalls(server, async () => Buffer.alloc(100_000), limits, { close });
  ended.catch(() => undefined);
  client.write(APPLY);
  await turn();
  expect([reasons.length, server.destroyed]).toEqual([1, true]);
});
