import { once } from 'node:events';
import { Duplex } from 'node:stream';
import { splice } from './splice';

/** Each write takes a turn of the event loop. */
function connection(allowHalfOpen: boolean) {
  const written: string[] = [];
  const write = (bytes, _encoding, done) => setImmediate(() => done(void written.push(String(bytes))));
  return Object.assign(new Duplex({ allowHalfOpen, read() {}, write }), { written });
}

test.each([true, false])('a slow reader gets all that came before the end, with half-open %j', async (isHalfOpen) => {
  const [client, server] = [connection(isHalfOpen), connection(false)];
  splice(client, server);
  for (const part of ['re', 'sp', 'on', 'se', null]) server.push(part);
  await once(client, 'close');
  expect(client.written.join('')).toBe('response');
});

test('a client that has ended its side still gets the response', async () => {
  const [client, server] = [connection(true), connection(true)];
  splice(client, server);
  client.push(null);
  await once(server, 'finish');
  for (const part of ['late', null]) server.push(part);
  await once(client, 'close');
  expect(client.written).toEqual(['late']);
});

test.each(['before', 'after'])('a connection that breaks %s the splice breaks the other one', async (when) => {
  const [client, server] = [connection(true), connection(true)];
  if (when === 'before') await once(server.destroy(), 'close');
  splice(client, server);
  server.destroy(new Error('reset'));
  await once(client, 'close');
  expect(client.writableEnded).toBe(false);
});
