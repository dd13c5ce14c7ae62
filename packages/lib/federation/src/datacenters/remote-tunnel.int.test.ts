import type { Duplex } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { silentLogger, systemClock, systemRandom, type Logger } from '@tribune/platform';
import { GrpcServer, tunnelService } from '@tribune/protocol';
import { eventually, freePort } from '@tribune/testkit';
import { RemoteTunnel } from './remote-tunnel';

async function serve(port: number): Promise<GrpcServer> {
  const grpc = new GrpcServer({ address: `127.0.0.1:${port}`, security: 'plain' }, silentLogger);
  await grpc
    .add(
      'tribune.tunnel.v1.Tunnel',
      tunnelService((connection: Duplex) => void connection.resume()),
    )
    .start();
  return grpc;
}

test('without a server requests fail at once, and pass again as soon as one is back', async () => {
  const port = await freePort();
  const server = `127.0.0.1:${port}`;
  const logged: string[] = [];
  const log = (message: string, fields?: object): void => void logged.push(`${message} ${JSON.stringify(fields)}`);
  const logger = { ...silentLogger, warn: log, info: log } as unknown as Logger;
  const tunnel = new RemoteTunnel(
    { datacenter: 'dc2', servers: () => [server], security: 'plain' },
    { clock: systemClock, random: systemRandom, logger },
  );
  const text = `rpc error getting client: failed to get conn: dial tcp ${server}: connect: connection refused`;
  await expect(tunnel.open()).rejects.toThrow(text);
  // A request that looked for a server would need a turn of the event loop.
  for (let i = 0; i < 100; i++) await expect(Promise.race([tunnel.open(), setImmediate()])).rejects.toThrow(text);
  const grpc = await serve(port);
  const connection = await eventually('a connection', () => tunnel.open().catch(() => undefined));
  connection.destroy();
  expect(logged.map((line) => line.split(' {')[0])).toEqual([
    'a server of another datacenter is not used',
    'no server of another datacenter can be reached',
    'servers of another datacenter can be reached again',
  ]);
  tunnel.close();
  await grpc.stop();
});
