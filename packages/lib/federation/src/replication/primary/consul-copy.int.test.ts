import { once } from 'node:events';
import { Agent, createServer } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { ACL_KINDS } from '@tribune/acl';
import { systemClock } from '@tribune/platform';
import { eventually } from '@tribune/testkit';
import { ConsulCopy } from './consul-copy';

test('fetches only the tokens that have changed, forgets deleted ones, and ends when the primary refuses', async () => {
  let primary = { index: 2, tokens: { a: 1, b: 2 }, status: 200 };
  const fetched = [];
  const row = (name, index) => ({
    kind: ACL_KINDS.token,
    name,
    value: `{"v":${index}}`,
    session: '',
    createIndex: 1,
    modifyIndex: index,
  });
  const server = createServer(async (request, response) => {
    const ids = request.method === 'POST' ? JSON.parse(await text(request)) : undefined;
    fetched.push(...(ids ?? []));
    const { index, tokens, status } = primary;
    const items = (ids ?? Object.keys(tokens)).map((id) => ({
      id,
      index: tokens[id],
      row: ids && row(id, tokens[id]),
    }));
    const body = status === 200 ? JSON.stringify(request.url.includes('/token') ? items : []) : 'ACL not found';
    response.writeHead(status, { 'X-Consul-Index': index }).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const agent = Object.assign(new Agent(), { createConnection: () => connect(server.address().port, '127.0.0.1') });
  const copy = new ConsulCopy(agent, 'secret', new Set([ACL_KINDS.token]), systemClock);
  const copied = () =>
    copy.view.tables.entries
      .ofKind(ACL_KINDS.token)
      .map(({ name, modifyIndex }) => `${name}${modifyIndex}`)
      .join();

  const following = copy.follow(new AbortController().signal, async (signal) => {
    expect(copied()).toBe('a1,b2');
    primary = { index: 4, tokens: { b: 2, c: 4 }, status: 200 };
    await eventually('the change', async () => copied() === 'b2,c4');
    primary = { ...primary, status: 403 };
    await once(signal, 'abort');
  });
  await expect(following).rejects.toThrow('ACL not found');
  expect([copied(), fetched]).toEqual(['b2,c4', ['a', 'b', 'c']]);
  server.close();
});
