import { once } from 'node:events';
import { Agent, createServer } from 'node:http';
import { Duplex } from 'node:stream';
import { RequestRelay } from './request-relay';

test('a request that waits for a silent server gets the outage copy once the agent notices the outage', async () => {
  let isAway = false;
  const silent = new Duplex({ read: () => undefined, write: () => void (isAway = true) });
  const closed = new Promise((resolve) => silent.once('close', resolve));
  const agent = Object.assign(new Agent(), { createConnection: () => silent });
  const relay = new RequestRelay({ agent, datacenter: 'dc1', responseHeaders: [], stalledMs: 60_000 });
  const answer = { head: { statusCode: 200, statusMessage: 'OK', rawHeaders: [] }, body: Buffer.from('kept') };
  const copy = { isAccepted: true, isPreferred: () => isAway, recall: () => ({ answer, ageS: 3 }) };
  const rest = {
    copy,
    target: '/?cached',
    origin: { node: 'c', address: '' },
    token: '',
    answered: jest.fn(),
    failed: jest.fn(),
  };
  const server = createServer((request, response) => relay.pass({ request, response, ...rest })).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const response = await fetch(`http://127.0.0.1:${server.address().port}/?cached`);
  expect([await response.text(), response.headers.get('age')]).toEqual(['kept', '3']);
  await closed;
  expect([rest.answered.mock.calls, rest.failed.mock.calls]).toEqual([[[200]], []]);
  server.close();
});
