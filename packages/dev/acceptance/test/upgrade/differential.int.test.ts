import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { seededRandom, type Random } from '@tribune/platform';
import { AgentProcess, binaryOf, eventually, ROOT, TRIBUNE } from '@tribune/testkit';
import {
  MANAGEMENT_TOKEN,
  objectsFrom,
  readsFrom,
  settingsFrom,
  writesFrom,
  type Description,
  type Request,
} from '../../src/differential/generated';
import { differences, observe, send, type Observations } from '../../src/differential/observations';
import { PREVIOUS } from '../../src/previous-release';

/** `TRIBUNE_NEXT`: the checkout to which the previous release is upgraded. */
const NEXT = binaryOf(process.env.TRIBUNE_NEXT ?? ROOT);
const SEEDS = (process.env.TRIBUNE_UPGRADE_SEEDS ?? '1,2,3,4').split(',').map(Number);

/** The default namespace's usage includes coordinates and uses of tokens, so it is read before the agents' timers write them. */
function usageFirst(reads: readonly Request[]): readonly Request[] {
  const ofUsage = reads.filter(([, path]) => path.startsWith('/v1/namespace-usage'));
  return [...new Set([...ofUsage, ...reads])];
}

/** The upgrade stores these two records, which count for the default namespace. The second has a hash. */
const NEW_RECORDS = ['acl-mode', '{"mode":"deny"}', 'initial-management-used', JSON.stringify(['x'.repeat(43)])];

const withNewRecords = (seen: Observations): Observations =>
  JSON.parse(JSON.stringify(seen), (_, value) =>
    value?.Usage && value.Name === 'default' && value.Partition === 'default'
      ? { ...value, Usage: { ...value.Usage, Bytes: value.Usage.Bytes + NEW_RECORDS.join('').length } }
      : value,
  );

const agents: AgentProcess[] = [];
afterEach(() => Promise.all(agents.splice(0).map((agent) => agent.dispose())));

/** Returns the agent that is observed: a single server for odd seeds, and otherwise its client agent. */
async function createAgents(seed: number, random: Random): Promise<AgentProcess> {
  const tokens = { initial_management: MANAGEMENT_TOKEN, default: MANAGEMENT_TOKEN };
  // The upgrade step for an agent that must not write its tokens.
  const acl = { enabled: true, default_policy: 'deny', enable_token_persistence: false, tokens };
  const shared = { acl, connect: { enabled: true } };
  const generated = settingsFrom(random);
  const observed = {
    ...generated,
    // Without it, a response over UDP has a random choice of the instances.
    dns_config: { ...(generated.dns_config as object), enable_truncate: true },
    ...(seed % 3 > 0 && { serf_lan: '0.0.0.0', advertise_addr_ipv4: '127.0.0.2', addresses: { http: '0.0.0.0' } }),
  };
  const hasClient = seed % 2 === 0;
  const server = await AgentProcess.create('server', {
    ...shared,
    ...(!hasClient && observed),
    server: true,
    bootstrap_expect: 1,
  });
  agents.push(server);
  if (hasClient)
    agents.push(
      await AgentProcess.create('client', {
        ...shared,
        ...observed,
        retry_join: [`127.0.0.1:${server.ports.serf_lan}`],
      }),
    );
  return agents.at(-1)!;
}

async function startAll(program: string): Promise<void> {
  for (const agent of agents) await agent.run(program).start().ready();
  for (const agent of agents) await (await agent.accepts(MANAGEMENT_TOKEN)).registered();
}

/** Neither release leaves the cluster at this signal. */
const stopAll = () => Promise.all(agents.map((agent) => agent.process.stop('SIGQUIT')));

async function fill(agent: AgentProcess, random: Random): Promise<void> {
  await eventually('tenancy is on', () => agent.http.put('/v1/operator/tenancy', { Enabled: true }));
  for (const request of objectsFrom(random))
    expect([request, await send(agent, request)]).toMatchObject([request, { status: 200 }]);
  for (const request of writesFrom(random, 'old', 15)) await send(agent, request);
}

function checkUpgrade({ ports, folder }: AgentProcess): string {
  const words = [
    'upgrade',
    'check',
    `-http-addr=127.0.0.1:${ports.http}`,
    `-token=${MANAGEMENT_TOKEN}`,
    join(folder, 'agent.json'),
  ];
  const { status, stdout, stderr } = spawnSync(process.execPath, [TRIBUNE, ...words], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([stdout.includes('Changes:') ? 2 : 0, '']);
  return stdout;
}

/** Starts a version on the data that the previous release has left. */
async function observeWith(program: string, requests: readonly Request[]): Promise<Observations> {
  for (const { dataFolder } of agents) {
    rmSync(dataFolder, { recursive: true });
    cpSync(`${dataFolder}.saved`, dataFolder, { recursive: true });
  }
  await startAll(program);
  const seen = await observe(agents.at(-1)!, requests);
  await stopAll();
  return seen;
}

test.each(SEEDS)(
  'an upgrade that its check calls ready changes no response (seed %i)',
  async (seed) => {
    const random = seededRandom(seed);
    const agent = await createAgents(seed, random);
    await startAll(PREVIOUS);
    await fill(agent, random);
    const reads = readsFrom(random, await agent.http.json<Description>('/v1/openapi.json'));
    const requests = [...usageFirst(reads), ...writesFrom(random, 'new', 4)];
    expect(checkUpgrade(agent)).toContain('Ready to upgrade');
    await stopAll();
    for (const { dataFolder } of agents) cpSync(dataFolder, `${dataFolder}.saved`, { recursive: true });

    const before = withNewRecords(await observeWith(PREVIOUS, requests));
    expect(differences(before, await observeWith(NEXT, requests))).toEqual([]);
    expect(reads.length).toBeGreaterThan(100);
  },
  600_000,
);
