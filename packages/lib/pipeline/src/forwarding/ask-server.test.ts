import { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import { TunnelAgent } from '@tribune/protocol';
import { askServer } from './ask-server';

/** Sends a request to servers of which the first ones are lost after they have received it. */
async function ask(line, lost, body) {
  let received = 0;
  const open = async () =>
    new Duplex({
      read: () => undefined,
      write(_bytes, _encoding, done) {
        this.push(++received > lost ? 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok' : null);
        done();
      },
    });
  const agent = new TunnelAgent({ open });
  const [method, path] = line.split(' ');
  const question = { method, path, body, headers: ['Content-Length', String(body?.length ?? 0)] };
  const outcome = await new Promise((resolve) =>
    askServer(agent, question, {
      answered: (answer) => resolve(text(answer)),
      failed: ({ message }) => resolve(message),
    }),
  );
  agent.destroy();
  return [outcome, received];
}

const EOF = 'rpc error making call: EOF';
const UNKNOWN = `the write may or may not have been executed: ${EOF}`;

test.each(['GET /v1/session/list', 'PUT /v1/session/renew/id'])('%s is tried at three servers', async (line) => {
  expect(await ask(line, 2)).toEqual(['ok', 3]);
  expect(await ask(line, 3)).toEqual([EOF, 3]);
});

const READ = '{"KV":{"Verb":"get","Key":"set"}}';

test('a transaction that only reads is tried again', async () => {
  const body = Buffer.from(`[${READ}, {"kv": {"verb" : "check-index", "key": "a", "index": 3}}]`);
  expect(await ask('PUT /v1/txn?stale', 2, body)).toEqual(['ok', 3]);
});

test.each([
  '{"KV":{"Verb":"set","Key":"get"}}',
  '{"KV":{"Verb":"get","VERB" :\n"delete","Key":"a"}}',
  '{"KV":{"V\\u0065rb":"set","Key":"a"}}',
  '{"Node":{"Verb":"get-or-create"}}',
])('a transaction with %s is never sent twice', async (operation) => {
  expect(await ask('PUT /v1/txn', 1, Buffer.from(`[${READ},${operation}]`))).toEqual([UNKNOWN, 1]);
});

test.each([
  ['PUT /v1/session/create', undefined],
  ['DELETE /v1/kv/v1/session/renew/', undefined],
  ['PUT /v1/kv/v1/txn', Buffer.from('[]')],
])('%s is never sent twice', async (line, body) => {
  expect(await ask(line, 1, body)).toEqual([UNKNOWN, 1]);
});
