import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { addressGuard, DEFAULT_ADDRESS_RULES, joinHostPort, type AddressGuard } from '@tribune/platform';
import { RemoteJson } from '@tribune/platform/remote-json';
import { addressSpellings } from '@tribune/platform/testing';
import { askRemote, textOf } from './request';

const resolve = async () => ['127.0.0.1'];
const HOSTS = [...addressSpellings('127.0.0.1'), 'rebound.test'];

describe.each([
  ['RemoteJson', (url: string, guard: AddressGuard) => new RemoteJson({}, guard).ask(url)],
  ['askRemote', (url: string, guard: AddressGuard) => askRemote({ url: new URL(url), guard }).then(textOf)],
])('%s', (_name, ask) => {
  test.each([
    ['reaches no spelling of loopback by default', DEFAULT_ADDRESS_RULES, 0],
    [
      'reaches each of them once it is allowed',
      { allowedNetworks: ['127.0.0.1/32'], deniedNetworks: [] },
      HOSTS.length,
    ],
  ])('%s', async (_title, rules, expected) => {
    let requests = 0;
    const mock = createServer((_request, response) => response.end(`{"count": ${++requests}}`));
    await once(mock.listen(0, '127.0.0.1'), 'listening');
    const { port } = mock.address() as AddressInfo;
    const guard = addressGuard(rules, resolve);
    await Promise.allSettled(HOSTS.map((host) => ask(`http://${joinHostPort(host, port)}/`, guard)));
    mock.close();
    expect(requests).toBe(expected);
  });
});
