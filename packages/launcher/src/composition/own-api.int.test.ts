import { createServer } from 'node:https';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import type { AgentConfig } from '@tribune/config';
import { TestAuthority } from '@tribune/formats/testing';
import { TransportSecurity } from '@tribune/platform';
import { requestOwnApi } from '@tribune/protocol';
import { ownApi } from './own-api';

const listening = { http: 0, https: 0, grpc: 0, dns: 0, serfLan: 0 };

test('watches use HTTPS, with a certificate, where HTTP is switched off', async () => {
  const ca = await TestAuthority.create();
  const security = new TransportSecurity('https', { ...(await ca.settings('any.name')), verifyIncoming: true });
  const server = createServer(security.serverOptions(), (_request, response) => response.end('hello'));
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const config = { http: [], https: [{ host: '0.0.0.0', port: 8501 }] } as unknown as AgentConfig;
  const api = ownApi(config, { ...listening, https: (server.address() as AddressInfo).port }, security);
  const body = await new Promise((resolve, reject) => {
    const sent = requestOwnApi(api, { path: '/' }, undefined, (response) =>
      response.setEncoding('utf8').on('data', resolve),
    );
    sent.on('error', reject);
  });
  expect(body).toBe('hello');
  server.closeAllConnections();
  server.close();
  ca.remove();
});

test('HTTP is used where it is available', () => {
  const config = { http: [{ host: '::', port: 8500 }], https: [{ path: '/s' }] } as unknown as AgentConfig;
  expect(ownApi(config, { ...listening, http: 1 }, 'plain')).toEqual({ host: '::1', port: 1 });
});
