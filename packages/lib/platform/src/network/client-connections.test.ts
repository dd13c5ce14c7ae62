import { Socket } from 'node:net';
import { ClientConnections } from './client-connections';

const from = (remoteAddress: string | undefined): Socket =>
  Object.defineProperty(new Socket(), 'remoteAddress', { value: remoteAddress });

test('each client address has so many connections, and a closed one makes room', () => {
  const connections = new ClientConnections(() => 2);
  const sockets = ['a', 'a', 'a', 'b', undefined].map(from);
  expect(sockets.map((socket) => connections.admit(socket))).toEqual([true, true, false, true, true]);
  sockets[0]!.emit('close');
  expect([from('a'), from('a')].map((socket) => connections.admit(socket))).toEqual([true, false]);
});

test('a limit can change', () => {
  let max = 1;
  const connections = new ClientConnections(() => max);
  const admit = (): boolean => connections.admit(from('a'));
  expect([admit(), admit()]).toEqual([true, false]);
  max = 2;
  expect([admit(), admit()]).toEqual([true, false]);
});
