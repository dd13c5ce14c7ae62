import { once } from 'node:events';
import { request } from 'node:http';
import { Duplex } from 'node:stream';
import { TunnelAgent } from './tunnel-agent';

test('a request can have the options of a socket, and its timeout closes the connection', async () => {
  const silent = new Duplex({ read: () => undefined, write: (_bytes, _encoding, done) => done() });
  const agent = new TunnelAgent({ open: () => Promise.resolve(silent), close: () => undefined });
  const sent = request({ agent, timeout: 5 }).end();
  sent.setNoDelay(true);
  sent.setSocketKeepAlive(true);
  await once(sent, 'timeout');
  await once(sent.destroy(), 'error');
  expect(silent.destroyed).toBe(true);
});
