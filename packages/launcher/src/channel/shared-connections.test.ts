import type { Socket } from 'node:net';
import { EventEmitter } from 'node:events';
import { ClientConnections } from '@tribune/platform';
import { CountedConnections, SharedConnections } from './shared-connections';

const connection = (remoteAddress = '10.0.0.1') =>
  Object.assign(new EventEmitter(), { remoteAddress }) as Socket & EventEmitter;
const turn = () => new Promise((resolve) => setImmediate(resolve));

/** Processes that tell each other what they count. */
function processes(count: number, perClientMax: number) {
  const counted = Array.from({ length: count }, () => new CountedConnections());
  const shared = counted.map(
    (others, index) =>
      new SharedConnections(others, (kind, counts) =>
        counted.forEach((other, at) => at !== index && other.take(index, kind, counts)),
      ),
  );
  return {
    counted,
    shared,
    connections: shared.map((one) => new ClientConnections(() => perClientMax, one.of('http'))),
  };
}

test('a client has as many connections as it may have, to whichever process', async () => {
  const { connections } = processes(3, 4);
  const open = Array.from({ length: 4 }, () => connection());
  for (const [index, one] of open.entries()) {
    expect(connections[index % 3]!.admit(one)).toBe(true);
    await turn();
  }
  for (const one of connections) expect(one.admit(connection())).toBe(false);
  expect(connections[0]!.admit(connection('10.0.0.2'))).toBe(true);
  open[1]!.emit('close');
  await turn();
  expect(connections[2]!.admit(connection())).toBe(true);
});

test('the connections of a process that has ended count no longer', async () => {
  const { counted, connections } = processes(2, 1);
  expect(connections[0]!.admit(connection())).toBe(true);
  await turn();
  expect(connections[1]!.admit(connection())).toBe(false);
  counted[1]!.take(0, 'http', undefined);
  expect(connections[1]!.admit(connection())).toBe(true);
});

test('each kind of listener has a limit of its own', async () => {
  const { shared, connections } = processes(2, 1);
  expect(connections[0]!.admit(connection())).toBe(true);
  await turn();
  expect(new ClientConnections(() => 1, shared[1]!.of('grpc')).admit(connection())).toBe(true);
});
