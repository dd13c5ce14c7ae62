import { silentLogger } from '@tribune/platform';
import { controlService } from '../grpc/control-service';
import { GrpcServer } from '../grpc/server';
import { connectControl } from './control-client';

it('carries the metrics of a program, also those that JSON has no number for', async () => {
  const read = async (names) => ({ program: 'gossip', readings: [{ name: names[0], values: [{ value: NaN }] }] });
  const service = controlService(read);
  const server = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger).add(
    'tribune.control.v1.Control',
    service,
  );
  await server.start();
  const client = connectControl({ security: 'plain', address: `127.0.0.1:${server.port}` });
  expect(await client.metrics(['a'])).toEqual(await read(['a']));
  client.close();
  await server.stop();
});
