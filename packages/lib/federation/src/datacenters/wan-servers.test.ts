import { seededRandom, silentLogger, systemClock, type Logger } from '@tribune/platform';
import type { Member } from '@tribune/model';
import type { MembershipApi, MembershipEvent } from '@tribune/protocol';
import { WanServers } from './wan-servers';

const server = (name: string, dc: string, build: string, address = '10.0.0.1'): Member =>
  ({ name, address, status: 'alive', tags: { role: 'consul', dc, build, port: '8300' } }) as never;

test('servers of Consul are told from those of Tribune, also while a datacenter changes', async () => {
  const events: MembershipEvent[] = [
    { kind: 'snapshot', pool: 'wan', members: [server('a.dc1', 'dc1', '1.22.7:tribune')] },
    { kind: 'join', pool: 'wan', member: server('b.dc2', 'dc2', '1.22.7:2a2db2f2') },
    { kind: 'join', pool: 'wan', member: server('c.dc2', 'dc2', '1.22.7:2a2db2f2') },
  ];
  const next: MembershipEvent = {
    ...{ kind: 'join', pool: 'wan' },
    member: server('b.dc2', 'dc2', '1.22.7:tribune', '10.0.0.2'),
  };
  let more = (): void => undefined;
  async function* watch(): AsyncGenerator<MembershipEvent> {
    yield* events;
    await new Promise<void>((resolve) => (more = resolve));
    yield next;
    await new Promise(() => undefined);
  }
  const logged: unknown[] = [];
  const logger = { ...silentLogger, info: (...line: unknown[]) => void logged.push(line[1]) } as unknown as Logger;
  const membership = { watch } as unknown as MembershipApi;
  const servers = new WanServers({ membership, clock: systemClock, random: seededRandom(1), logger });
  await servers.start();
  await new Promise(setImmediate);
  expect(['dc1', 'dc2', 'dc3'].map((name) => servers.isOfConsul(name))).toEqual([false, true, false]);
  expect(['dc1', 'dc2', 'dc3'].map((name) => servers.addresses(name))).toEqual([
    ['10.0.0.1:8300'],
    ['10.0.0.1:8300'],
    [],
  ]);
  expect(logged).toEqual([{ datacenter: 'dc2' }]);
  // Its first server is one of Tribune now.
  more();
  await new Promise(setImmediate);
  expect([servers.isOfConsul('dc2'), servers.addresses('dc2')]).toEqual([false, ['10.0.0.2:8300']]);
  await servers.stop();
});
