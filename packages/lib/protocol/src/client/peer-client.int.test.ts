import { silentLogger } from '@tribune/platform';
import { GrpcServer } from '../grpc/server';
import { peerStreamService, type PeerCalls } from '../grpc/peer-service';
import { connectPeer } from './peer-client';

test('a secret that was used up is not lost because the server takes its time', async () => {
  const exchangeSecret = async (peer: string, secret: string): Promise<string> => {
    await new Promise((resolve) => setTimeout(resolve, 400));
    return `${peer} ${secret}`;
  };
  const grpc = new GrpcServer({ security: 'plain', address: '127.0.0.1:0' }, silentLogger);
  const service = peerStreamService(() => ({ exchangeSecret }) as unknown as PeerCalls);
  await grpc.add('hashicorp.consul.internal.peerstream.PeerStreamService', service).start();
  const connection = connectPeer(`127.0.0.1:${grpc.port}`, 'plain');
  // Reaches the server.
  await connection.exchangeSecret('p', 's', 5_000);
  expect(await connection.exchangeSecret('p', 's', 200, 5_000)).toBe('p s');
  await expect(connection.exchangeSecret('p', 's', 200)).rejects.toThrow('DEADLINE_EXCEEDED');
  connection.close();
  await grpc.stop();
});
