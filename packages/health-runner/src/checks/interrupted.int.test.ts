import { once } from 'node:events';
import { createSecureServer, createServer as createHttp2Server } from 'node:http2';
import { createServer, type AddressInfo, type Server } from 'node:net';
import { setImmediate as turn } from 'node:timers/promises';
import { SELF_SIGNED } from '../testing/self-signed';
import { grpcProbe } from './grpc/grpc-probe';
import { h2pingProbe } from './h2ping/h2ping-probe';
import { httpProbe } from './http/http-probe';
import { tcpProbe } from './tcp/tcp-probe';

const TURNS_MAX = 20;
const OPTIONS = {
  ...{ useTls: true, tlsServerName: '', tlsSkipVerify: true, timeoutMs: 600_000 },
  ...{ method: '', header: {}, body: '', disableRedirects: false, outputBytesMax: 4096 },
};
const PROBES = {
  https: (target) => httpProbe({ ...OPTIONS, url: `https://${target}/` }),
  tls: (target) => tcpProbe({ ...OPTIONS, target }),
  h2ping: (target) => h2pingProbe({ ...OPTIONS, target }),
  h2c: (target) => h2pingProbe({ ...OPTIONS, target, useTls: false }),
  grpc: (target) => grpcProbe({ ...OPTIONS, target }),
};

async function addressOf(server: Server): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Resolves when the server's last connection has been closed by its client. */
const close = (server: Server) => new Promise((resolve) => server.close(resolve));

test.each(Object.keys(PROBES))('a check of kind %s can be stopped at each step of its run', async (kind) => {
  const respond = (_, response) => response.end('ok');
  const server =
    kind === 'h2c' ? createHttp2Server(respond) : createSecureServer({ ...SELF_SIGNED, allowHTTP1: true }, respond);
  const target = await addressOf(server);
  for (let turns = 0; turns < TURNS_MAX; turns++) {
    const [probe, stop] = [PROBES[kind](target), new AbortController()];
    const observed = probe.run(stop.signal);
    for (let i = 0; i < turns; i++) await turn();
    stop.abort();
    probe.close?.();
    expect(['passing', 'critical']).toContain((await observed).status);
  }
  await close(server);
});

test.each(['https', 'tls', 'h2ping', 'grpc'])(
  'a check of kind %s closes a connection whose handshake hangs',
  async (kind) => {
    const server = createServer((socket) => socket.on('error', () => undefined));
    const stop = new AbortController();
    const observed = PROBES[kind](await addressOf(server)).run(stop.signal);
    const [socket] = await once(server, 'connection');
    await once(socket, 'data');
    stop.abort();
    expect((await observed).status).toBe('critical');
    await close(server);
  },
);
