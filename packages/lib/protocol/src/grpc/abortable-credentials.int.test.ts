import { once } from 'node:events';
import { createServer } from 'node:net';
import { TestAuthority } from '@tribune/formats/testing';
import { silentLogger, systemClock, TransportSecurity } from '@tribune/platform';
import { callUnary, GrpcServer, openClient } from '../index';

const CONTROL = 'tribune.control.v1.Control';

describe.each(['plain', 'TLS'])('a %s channel', (kind) => {
  let ca;
  let security;

  beforeAll(async () => {
    ca = await TestAuthority.create();
    const settings = { ...(await ca.settings('server.dc1.consul')), verifyOutgoing: true };
    security = kind === 'plain' ? 'plain' : new TransportSecurity('internal_rpc', settings);
  });
  afterAll(() => ca.remove());

  test('that is closed ends its connection to a server that has not responded', async () => {
    const silent = createServer().listen(0, '127.0.0.1');
    await once(silent, 'listening');
    const client = openClient(CONTROL, { address: `127.0.0.1:${silent.address().port}`, security });
    const failure = callUnary(client, 'metrics', {}).catch((error) => error);
    const [socket] = await once(silent, 'connection');
    await once(socket, 'data');

    client.close();

    await once(socket, 'close');
    expect(await failure).toBeInstanceOf(Error);
    silent.close();
  });

  test('connects again when a server does not respond to the handshake', async () => {
    const setTimer = jest.spyOn(systemClock, 'setTimer');
    const silent = createServer((socket) => socket.resume()).listen(0, '127.0.0.1');
    await once(silent, 'listening');
    const client = openClient(CONTROL, { address: `127.0.0.1:${silent.address().port}`, security });
    const failure = callUnary(client, 'metrics', {}).catch((error) => error);
    await once((await once(silent, 'connection'))[0], 'data');

    const [[, expire]] = setTimer.mock.calls;
    setTimer.mockRestore();
    expire();

    await once(silent, 'connection');
    expect((await failure).details).toContain('no response to the handshake');
    client.close();
    silent.close();
  });

  test('that is closed completes a call that the server has received', async () => {
    const server = new GrpcServer({ address: '127.0.0.1:0', security }, silentLogger);
    const metrics = (_, done) => {
      client.close();
      setTimeout(() => done(null, { program: 'reached', readings: '' }), 20);
    };
    server.add(CONTROL, { metrics });
    await server.start();
    const client = openClient(CONTROL, { address: `127.0.0.1:${server.port}`, security });

    expect(await callUnary(client, 'metrics', {})).toMatchObject({ program: 'reached', readings: '' });
    await server.stop();
  });
});
