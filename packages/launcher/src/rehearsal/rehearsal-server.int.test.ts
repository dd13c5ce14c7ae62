import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { request } from 'node:http';
import { createServer } from 'node:net';
import { dirname } from 'node:path';
import { text } from 'node:stream/consumers';
import { PEERING, PREPARED_QUERY } from '@tribune/model';
import { systemClock } from '@tribune/platform';
import { LocalState } from '@tribune/testkit';
import { withRehearsalServer } from './rehearsal-server';

const QUERY = '11111111-1111-1111-1111-111111111111';

async function send(socketPath, method, path) {
  const [response] = await once(request({ socketPath, method, path }).end(), 'response');
  return `${response.statusCode} ${await text(response)}`;
}

test('dials no peer, takes no write, and leaves no file', async () => {
  let connections = 0;
  const peer = createServer((socket) => void (connections++, socket.destroy()));
  await once(peer.listen(0, '127.0.0.1'), 'listening');
  const contact = { addresses: [`127.0.0.1:${peer.address().port}`], authorities: [], serverName: '' };
  const state = new LocalState(systemClock);
  const set = (kind, name, value) => state.apply({ type: 'entry-set', kind, name, value: JSON.stringify(value) });
  set(PEERING, 'other', {
    ID: QUERY,
    Name: 'other',
    State: 'ACTIVE',
    contact,
    secret: '',
    stream: { peerId: 'p', secret: 's' },
  });
  const Service = { Service: 'web', Peer: 'other', Near: '', SamenessGroup: '', Failover: {} };
  set(PREPARED_QUERY, QUERY, {
    ID: QUERY,
    Name: '',
    Token: '',
    Session: '',
    Template: { Type: '' },
    Service,
    DNS: { TTL: '' },
  });
  const agent = { Config: { Datacenter: 'dc1', NodeName: 's1' }, DebugConfig: null };
  const options = { view: state.view, agent, managementToken: '', dnsToken: '' };
  const directory = await withRehearsalServer(options, async ({ socketPath }) => {
    for (const path of ['/v1/health/service/web?peer=other', `/v1/query/${QUERY}/execute`])
      expect(await send(socketPath, 'GET', path)).toMatch(/^500 the peer other has not sent its services/);
    expect(await send(socketPath, 'PUT', '/v1/kv/a')).toMatch(/^5\d\d /);
    return dirname(socketPath);
  }).finally(() => {
    peer.close();
    state.stop();
  });
  expect([connections, existsSync(directory)]).toEqual([0, false]);
});
