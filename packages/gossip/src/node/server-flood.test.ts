import { silentLogger, type Logger } from '@tribune/platform';
import type { Member } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import { missingServers, segmentPool, ServerFlood, wanPool } from './server-flood';

const member = (name: string, status: Member['status'] = 'alive', tags: Record<string, string> = {}): Member =>
  ({
    name,
    address: `10.0.0.${name.length}`,
    status,
    tags: { role: 'consul', dc: 'dc1', ...tags },
  }) as unknown as Member;
const server = (name: string, status?: Member['status']): Member => member(name, status, { wan_join_port: '8302' });

test('servers that are not alive in the WAN pool are missing, other agents are not', () => {
  const local = [
    server('a'),
    server('bb'),
    server('ccc', 'failed'),
    server('dddd'),
    member('e'),
    member('f', 'alive', { role: 'node' }),
  ];
  expect(missingServers(local, [member('a.dc1'), member('bb.dc1', 'failed')], wanPool('dc1'))).toEqual([
    '10.0.0.2:8302',
    '10.0.0.4:8302',
  ]);
});

test('servers say where they are in a network segment', () => {
  const at = (name: string, address: string) => member(name, 'alive', { sl_alpha: address });
  const local = [at('a', '10.1.0.1:8303'), at('bb', '10.1.0.2:8303'), server('ccc')];
  expect(missingServers(local, [member('a')], segmentPool('alpha'))).toEqual(['10.1.0.2:8303']);
});

test('tries again until every server is in the WAN pool, and then looks once a minute', async () => {
  const clock = new SimClock();
  const everywhere = [member('a.dc1')];
  const joins: (readonly string[])[] = [];
  const join = async (addresses: readonly string[]) => {
    joins.push(addresses);
    if (joins.length === 2) everywhere.push(member('bb.dc1'));
    return { joined: joins.length - 1, errors: [] };
  };
  const local = [server('a'), server('bb')];
  const flood = new ServerFlood(wanPool('dc1'), {
    ...{ clock, logger: silentLogger, join },
    ...{ local: () => local, known: () => everywhere },
  });
  flood.compare();
  await clock.elapse(30_000);
  expect(joins).toEqual([['10.0.0.2:8302'], ['10.0.0.2:8302']]);
  local.push(server('ccc'));
  await clock.elapse(40_000);
  expect(joins[2]).toEqual(['10.0.0.3:8302']);
  flood.stop();
  expect(clock.pending).toBe(0);
});

test('tells about another cluster that has the name of this datacenter', async () => {
  const clock = new SimClock();
  const warnings: unknown[] = [];
  const logger = { ...silentLogger, warn: (_: string, fields: unknown) => warnings.push(fields) } as unknown as Logger;
  const flood = new ServerFlood(wanPool('dc1'), {
    ...{ clock, logger, join: async () => ({ joined: 0, errors: [] }) },
    ...{
      local: () => [server('a')],
      known: () => [member('a.dc1'), member('x.dc1'), member('y.dc2', 'alive', { dc: 'dc2' })],
    },
  });
  flood.compare();
  await clock.elapse(59_000);
  expect(warnings).toEqual([]);
  await clock.elapse(2_000);
  expect(warnings).toEqual([{ datacenter: 'dc1', servers: ['x.dc1'] }]);
  flood.stop();
});

test('a server that waits for others does not take itself for another cluster', async () => {
  const clock = new SimClock();
  const warnings: unknown[] = [];
  const logger = { ...silentLogger, warn: (message: string) => warnings.push(message) } as unknown as Logger;
  const flood = new ServerFlood(wanPool('dc1'), {
    ...{ clock, logger, join: async () => ({ joined: 0, errors: [] }) },
    ...{ local: () => [], known: () => [member('a.dc1')] },
  });
  flood.compare();
  await clock.elapse(130_000);
  expect(warnings).toEqual([]);
  flood.stop();
});
