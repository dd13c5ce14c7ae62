import type { ReplicationRule } from '@tribune/federation';
import { keyRule as rule } from '@tribune/federation/testing';
import { CHANGE_TIMES, LEVEL } from '@tribune/model';
import { stampCommand } from '@tribune/state-store';
import { eventually } from '@tribune/testkit';
import { jsonOf, textOf } from './harness/ask';
import { FederatedDatacenter } from './harness/federated-datacenter';

const opened: FederatedDatacenter[] = [];
afterEach(async () => {
  for (const one of opened.splice(0)) await one.stop();
});

/** dc1, and dc2 with rules for keys of dc1. */
async function datacenters(rules: readonly ReplicationRule[], there: readonly ReplicationRule[] = []) {
  const source = await new FederatedDatacenter('dc1', { api: { keyRules: there } }).start();
  const here = await new FederatedDatacenter('dc2', { api: { keyRules: rules } }).start();
  opened.push(source, here);
  for (const one of [source, here]) storeTimes(one);
  return { source, here };
}

const connect = ({ source, here }: Awaited<ReturnType<typeof datacenters>>): void => {
  source.knows(here);
  here.knows(source);
};

const holds = (where: FederatedDatacenter, key: string, value: string | undefined) =>
  eventually(`${key} = ${value} in ${where.name}`, async () => {
    const answer = await where.ask(`GET /v1/kv/${key}?raw`);
    return value === undefined ? answer.status === 404 : answer.status === 200 && textOf(answer) === value;
  });

let nowMs = 0;

/** As a leader does it, with a clock that never shows the same time twice. */
function storeTimes({ state }: FederatedDatacenter): void {
  const apply = state.machine.apply.bind(state.machine);
  const author = { accessor: '', description: '', node: '', address: '' };
  state.machine.apply = (index, command) =>
    apply(index, stampCommand(command, { timeMs: ++nowMs, author, message: '' }));
  state.apply({ type: 'cluster-level', level: LEVEL });
  state.apply({ type: 'entry-set', ...CHANGE_TIMES, value: String(nowMs) });
}

test('one way, a prefix is copied with flags and deletions, without excluded keys and locks', async () => {
  const both = await datacenters([rule({ prefix: 'app/', destination: 'copy/', exclude: ['app/private/'] })]);
  const { source, here } = both;
  await source.ask('PUT /v1/kv/app/a?flags=7', 'one');
  await source.ask('PUT /v1/kv/app/private/b', 'no');
  await here.ask('PUT /v1/kv/copy/old', 'gone soon');
  await here.ask('PUT /v1/kv/copy/private/c', 'stays');
  connect(both);
  await holds(here, 'copy/a', 'one');
  await holds(here, 'copy/old', undefined);
  expect(jsonOf<{ Flags: number }[]>(await here.ask('GET /v1/kv/copy/a'))[0]!.Flags).toBe(7);
  await source.ask('PUT /v1/kv/app/a', 'two');
  await holds(here, 'copy/a', 'two');
  // A change here is undone: the source decides.
  await here.ask('PUT /v1/kv/copy/a', 'other');
  await holds(here, 'copy/a', 'two');
  await source.ask('DELETE /v1/kv/app/?recurse');
  await holds(here, 'copy/a', undefined);
  expect(jsonOf(await here.ask('GET /v1/kv/?keys'))).toEqual(['copy/private/c']);
});

test('both ways, the newer change wins, also after an interruption', async () => {
  const both = await datacenters([rule({ prefix: 'shared/', bothWays: true })]);
  const { source, here } = both;
  await source.ask('PUT /v1/kv/shared/from-source', 's');
  await here.ask('PUT /v1/kv/shared/from-here', 'h');
  connect(both);
  await holds(here, 'shared/from-source', 's');
  await holds(source, 'shared/from-here', 'h');
  await holds(source, 'shared/from-source', 's');
  await source.cut();
  await source.ask('PUT /v1/kv/shared/from-here', 'older');
  await here.ask('DELETE /v1/kv/shared/from-source');
  await here.ask('PUT /v1/kv/shared/from-here', 'newer');
  await source.listen();
  await holds(source, 'shared/from-here', 'newer');
  await holds(source, 'shared/from-source', undefined);
  await holds(here, 'shared/from-here', 'newer');
});

test('both ways, a restored backup does not undo what has changed since, on either side', async () => {
  const both = await datacenters([rule({ prefix: 'shared/', bothWays: true })]);
  const { source, here } = both;
  connect(both);
  await here.ask('PUT /v1/kv/shared/a', 'old');
  await holds(source, 'shared/a', 'old');
  const backup = (await here.ask('GET /v1/snapshot')).body;
  await source.ask('PUT /v1/kv/shared/a', 'new');
  await holds(here, 'shared/a', 'new');
  expect((await here.ask('PUT /v1/snapshot', backup)).status).toBe(200);
  await holds(here, 'shared/a', 'new');
  expect(textOf(await source.ask('GET /v1/kv/shared/a?raw'))).toBe('new');
});

test('two datacenters that copy the same keys from each other stop, and say why', async () => {
  const both = await datacenters([rule({ prefix: 'x/' })], [rule({ source: 'dc2', prefix: 'x/' })]);
  connect(both);
  for (const where of [both.source, both.here])
    await eventually(`the loop is noticed in ${where.name}`, async () =>
      where.state.view.tables.entries.ofKind('replication-status').some(({ value }) => value.includes('loop: ')),
    );
});

test('a dry run writes nothing', async () => {
  const both = await datacenters([rule({ prefix: 'app/', dryRun: true })]);
  await both.source.ask('PUT /v1/kv/app/a', 'one');
  connect(both);
  await eventually('the dry run', async () =>
    both.here.state.view.tables.entries.ofKind('replication-status').some(({ value }) => value.includes('lastSuccess')),
  );
  expect((await both.here.ask('GET /v1/kv/app/a')).status).toBe(404);
});

test('a few passes can run at the same time', async () => {
  const both = await datacenters([]);
  connect(both);
  const run = () => both.here.ask('PUT /v1/internal/replication/kv', { Source: 'dc1', DryRun: true });
  await eventually('the other datacenter is known', async () => (await run()).status === 200);
  const statuses = (await Promise.all(Array.from({ length: 20 }, run))).map(({ status }) => status);
  expect([...new Set(statuses)].sort()).toEqual([200, 503]);
  expect((await run()).status).toBe(200);
});

test('a single pass copies on request, and lists the changes; a dry run only lists them', async () => {
  const both = await datacenters([]);
  const { source, here } = both;
  await source.ask('PUT /v1/kv/app/a', 'one');
  await here.ask('PUT /v1/kv/app/b', 'old');
  connect(both);
  const request = { Source: 'dc1', Prefix: 'app/' };
  const run = async (given: object) =>
    jsonOf<{ Changes: object[] }>(await here.ask('PUT /v1/internal/replication/kv', given));
  const expected = [
    { Datacenter: 'dc2', Key: 'app/a', Action: 'set' },
    { Datacenter: 'dc2', Key: 'app/b', Action: 'delete' },
  ];
  await eventually('the other datacenter is known', async () => 'Changes' in (await run({ ...request, DryRun: true })));
  expect(await run({ ...request, DryRun: true })).toEqual({ Count: 2, Changes: expected });
  expect((await here.ask('GET /v1/kv/app/a')).status).toBe(404);
  expect(await run(request)).toEqual({ Count: 2, Changes: expected });
  expect(await run(request)).toEqual({ Count: 0, Changes: [] });
  expect(textOf(await here.ask('GET /v1/kv/app/a?raw'))).toBe('one');
  expect(textOf(await here.ask('PUT /v1/internal/replication/kv', { Source: 'dc2' }))).toBe(
    'Source must be the name of another datacenter',
  );
  const Exclude = Array.from({ length: 101 }, String);
  expect(textOf(await here.ask('PUT /v1/internal/replication/kv', { ...request, Exclude }))).toBe(
    'Exclude must have at most 100 prefixes',
  );
});
