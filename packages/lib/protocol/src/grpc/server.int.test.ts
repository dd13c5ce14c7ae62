import { promises as dns } from 'node:dns';
import { once, type EventEmitter } from 'node:events';
import { connect } from 'node:net';
import { silentLogger } from '@tribune/platform';
import type { Client } from '@grpc/grpc-js';
import { onLinux } from '../../../../dev/testkit/src/skipping';
import { callUnary, GrpcServer, openClient } from '../index';

describe('a gRPC server', () => {
  const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  beforeAll(() => server.start());
  afterAll(() => server.stop());

  it('answers the health protocol for itself and refuses unknown names', async () => {
    const client = openClient<Client>('grpc.health.v1.Health', {
      security: 'plain',
      address: `127.0.0.1:${server.port}`,
    });
    await expect(callUnary(client, 'check', { service: '' })).resolves.toEqual({ status: 'SERVING' });
    await expect(callUnary(client, 'check', { service: 'nope' })).rejects.toThrow(/unknown service nope/);
    const watch = (client as Client & { watch(request: object): EventEmitter }).watch({ service: 'x'.repeat(1_000) });
    await expect(once(watch, 'data')).rejects.toThrow(/name is too long/);
    client.close();
  });

  it('is reached by name without a query for TXT records', async () => {
    const resolveTxt = jest.spyOn(dns, 'resolveTxt').mockResolvedValue([]);
    const address = `localhost:${server.port}`;
    const client = openClient<Client>('grpc.health.v1.Health', { security: 'plain', address });
    try {
      await expect(callUnary(client, 'check', { service: '' })).resolves.toEqual({ status: 'SERVING' });
      expect(resolveTxt).not.toHaveBeenCalled();
    } finally {
      client.close();
      resolveTxt.mockRestore();
    }
  });
});

// Other systems have only one loopback address.
onLinux('further loopback addresses').test.each([0, 5])(
  'listens on further addresses with the same port (connections per client: %d)',
  async (max) => {
    const options = { address: '127.0.0.1:0', furtherHosts: ['127.0.0.2'], connectionsPerClientMax: () => max };
    const server = new GrpcServer({ ...options, security: 'plain' }, silentLogger);
    await server.start();
    for (const host of ['127.0.0.1', '127.0.0.2']) {
      const address = `${host}:${server.port}`;
      const client = openClient<Client>('grpc.health.v1.Health', { security: 'plain', address });
      await expect(callUnary(client, 'check', { service: '' })).resolves.toEqual({ status: 'SERVING' });
      client.close();
    }
    await server.stop();
  },
);

test('a client has a limited number of connections', async () => {
  const server = new GrpcServer(
    { address: '127.0.0.1:0', security: 'plain', connectionsPerClientMax: () => 1 },
    silentLogger,
  );
  await server.start();
  const open = (): Client =>
    openClient<Client>('grpc.health.v1.Health', { security: 'plain', address: `127.0.0.1:${server.port}` });
  const [first, second] = [open(), open()];
  await expect(callUnary(first, 'check', { service: '' })).resolves.toEqual({ status: 'SERVING' });
  await expect(callUnary(second, 'check', { service: '' })).rejects.toThrow();
  first.close();
  second.close();
  await server.stop();
});

test('a client whose machine is gone does not hold the end', async () => {
  const server = new GrpcServer({ address: '127.0.0.1:0', security: 'plain' }, silentLogger);
  await server.start();
  // It never closes its half of the connection.
  const client = connect({ port: server.port, host: '127.0.0.1', allowHalfOpen: true });
  client.write(`PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n${'\0'.repeat(3)}\x04${'\0'.repeat(5)}`);
  await once(client, 'data');
  await server.stop();
  client.destroy();
});
