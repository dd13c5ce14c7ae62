/** Peak rates of one repeated request at a client agent. */
import { eventually } from '@tribune/testkit';
import type { AgentUnderTest } from '../agents/agent';
import { type Load, type LoadTools, PUT_SCRIPT } from '../agents/load-tools';
import type { Program, Tool } from './programs';
import { apiOf, onStages, SERVICE, type Stage, TOKENS } from './stage';
import { failuresOf, type Results } from './tables';

interface Rate {
  readonly row: string;
  readonly tool: Tool;
  readonly apply: (tools: LoadTools, agent: AgentUnderTest) => Promise<Load>;
}

export type RateSizes = Readonly<Record<'seconds' | 'warm-up', number>>;
export const RATE_SIZES: RateSizes = { seconds: 3, 'warm-up': 5 };

const CLIENTS = 64;
const KEY = '/kv/value';
const HEALTH = `/health/service/${SERVICE.name}?passing`;

const reads = (row: string, path: string, clients = CLIENTS): Rate => ({
  row,
  tool: 'wrk',
  apply: (tools, agent) => tools.request(agent, { path: `/v1${path}`, clients }),
});

const writes: Rate = {
  row: 'KV writes',
  tool: 'wrk',
  apply: (tools, agent) => tools.request(agent, { script: PUT_SCRIPT, clients: CLIENTS }),
};

const queries: Rate = {
  row: 'DNS queries',
  tool: 'dnsperf',
  apply: (tools, agent) =>
    tools.query(agent, {
      questions: [`${SERVICE.name}.service.consul A`],
      outstanding: CLIENTS,
      expectedCode: 'NOERROR',
    }),
};

export const RATES = {
  kv: reads('KV reads', KEY),
  'kv-single': reads('KV reads, 1 client', KEY, 1),
  'kv-stale': reads('KV reads with `?stale`', `${KEY}?stale`),
  writes,
  health: reads('health of a service', HEALTH),
  'health-stale': reads('health with `?stale`', `${HEALTH}&stale`),
  'health-cached': reads('health with `?cached`', `${HEALTH}&cached`),
  dns: queries,
} satisfies Record<string, Rate>;

export type RateName = keyof typeof RATES;

export function compareRates(
  programs: readonly Program[],
  only: readonly RateName[],
  sizes: RateSizes,
): Promise<Results[]> {
  return onStages(programs, 1, async (stage) => {
    const agent = await prepare(stage);
    const [figures, incidents] = [new Map<string, number>(), [] as string[]];
    for (const { row, apply } of only.map((name) => RATES[name])) {
      const warmUp = await apply(stage.toolsFor(sizes['warm-up']), agent);
      const { rate, failed } = await apply(stage.toolsFor(sizes.seconds), agent);
      figures.set(row, rate);
      incidents.push(...failuresOf(`warm-up of ${row}`, warmUp.failed), ...failuresOf(row, failed));
    }
    return { figures, incidents };
  });
}

async function prepare({ cluster, operator }: Stage): Promise<AgentUnderTest> {
  const agent = cluster.clients[0]!;
  const application = apiOf(agent, TOKENS.application);
  await operator.write('PUT', KEY, Buffer.alloc(128, 'x'));
  await application.read(`${KEY}?stale`);
  // A list from which the ACLs have removed everything has the status 200, too.
  const isComplete = async (): Promise<boolean> =>
    (await application.read<unknown[]>(HEALTH)).length === SERVICE.instances;
  await eventually('the application sees all instances', isComplete);
  return agent;
}
