import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:https';
import { TestAuthority } from '@tribune/formats/testing';
import { askRemote, textOf } from './request';

test('the name of a remote server can be an IP address, which its certificate must have', async () => {
  const authority = await TestAuthority.create();
  const { caFile, certFile, keyFile } = await authority.settings('api');
  const [ca, cert, key] = [caFile, certFile, keyFile].map((path) => readFileSync(path));
  authority.remove();
  const server = createServer({ cert, key }, (_, response) => response.end('reached'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(`https://127.0.0.1:${server.address().port}`);
  const ask = (servername) => askRemote({ url, isDirect: true, tls: { ca, servername } }).then(textOf, String);
  const results = [await ask('192.0.2.1'), await ask('127.0.0.1')];
  server.close().closeAllConnections();
  expect(results).toEqual([expect.stringContaining('does not match'), 'reached']);
});
