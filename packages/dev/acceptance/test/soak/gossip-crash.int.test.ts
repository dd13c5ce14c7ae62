import { AgentProcess, eventually } from '@tribune/testkit';
import { rounds as roundsOf } from '../../src/soak';
import { speedGoal } from '../../src/speed-goal';

const ROUNDS = roundsOf(2);
const IS_LONG_RUN = ROUNDS >= 10;
/** Consul 1.8.7 with as many agents: first detection 5.9 s (median), all agents 6.9 s at most. */
const FIRST_MEDIAN_MS = IS_LONG_RUN ? 4_000 : Infinity;
/**
 * Upper bound of the protocol: one round of probes of eight members, one full probe, and the longest suspicion without
 * confirmation.
 */
const ALL_MS = (IS_LONG_RUN ? 1 : 5) * (8 * 1_000 + 8 * 1_000 + 24_000);
const STATUS_FAILED = 4;

interface Round {
  readonly first: number;
  readonly all: number;
  readonly catalog: number;
}

jest.setTimeout(600_000 + ROUNDS * 60_000);

/** Three servers and five clients as processes; one client is killed. */
describe('kill -9 of one of eight agents', () => {
  const agents: AgentProcess[] = [];
  const clients = (): AgentProcess[] => agents.slice(3);

  beforeAll(async () => {
    const ports = await Promise.all([0, 1, 2].map(() => AgentProcess.choosePorts()));
    const join = { retry_join: ports.map((port) => `127.0.0.1:${port.serf_lan}`), retry_interval: '1s' };
    for (const [i, port] of ports.entries())
      agents.push(await AgentProcess.create(`s${i}`, { server: true, bootstrap_expect: 3, ...join }, port));
    for (const i of [0, 1, 2, 3, 4]) agents.push(await AgentProcess.create(`c${i}`, join));
    for (const agent of agents) agent.start();
    await Promise.all(agents.map((agent) => agent.ready()));
    await everybodyIsThere();
  });
  afterAll(() => Promise.all(agents.map((agent) => agent.dispose())));

  async function statusAt(observer: AgentProcess, name: string): Promise<number | undefined> {
    const members = await observer.http.json<{ Name: string; Status: number }[]>('/v1/agent/members');
    return members.find(({ Name }) => Name === name)?.Status;
  }

  async function everybodyIsThere(): Promise<void> {
    for (const observer of agents) {
      await eventually(`${observer.name} sees eight members`, async () => {
        const members = await observer.http.json<{ Status: number }[]>('/v1/agent/members');
        return members.length === 8 && members.every(({ Status }) => Status === 1);
      });
    }
    await eventually('eight nodes pass serfHealth', async () => {
      const checks = await agents[0]!.http.json<{ Node: string }[]>('/v1/health/state/passing');
      return new Set(checks.map(({ Node }) => Node)).size === 8;
    });
  }

  async function isCritical(node: string): Promise<boolean> {
    const checks = await agents[0]!.http.json<{ CheckID: string; Status: string }[]>(`/v1/health/node/${node}`);
    return checks.some(({ CheckID, Status }) => CheckID === 'serfHealth' && Status === 'critical');
  }

  async function crash(victim: AgentProcess): Promise<Round> {
    const killedAt = performance.now();
    const since = async (what: string, holds: () => Promise<boolean>): Promise<number> => {
      await eventually(what, async () => (await holds()) || (await pause()));
      return performance.now() - killedAt;
    };
    await victim.kill();
    const [catalog, ...noticed] = await Promise.all([
      since(`${victim.name} is critical`, () => isCritical(victim.name)),
      ...agents
        .filter((agent) => agent !== victim)
        .map((one) =>
          since(`${one.name} detects it`, async () => (await statusAt(one, victim.name)) === STATUS_FAILED),
        ),
    ]);
    return { first: Math.min(...noticed), all: Math.max(...noticed), catalog: catalog! };
  }

  it('is detected by all others within the bound of the protocol; in a long run by the first within 4 s (median)', async () => {
    const rounds: Round[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      const victim = clients()[round % clients().length]!;
      rounds.push(await crash(victim));
      await victim.start().ready();
      await everybodyIsThere();
    }
    const sorted = (of: keyof Round): number[] => rounds.map((round) => round[of]).sort((a, b) => a - b);
    if (IS_LONG_RUN) {
      for (const key of ['first', 'all', 'catalog'] as const) {
        const values = sorted(key).map((ms) => (ms / 1000).toFixed(1));
        process.stdout.write(`${key}: median ${values[values.length >> 1]} s, most ${values.at(-1)} s\n`);
      }
    }
    speedGoal('the median of the first detection in ms', sorted('first')[(ROUNDS - 1) >> 1]!, FIRST_MEDIAN_MS);
    speedGoal('the detection by all in ms', sorted('all').at(-1)!, ALL_MS);
    speedGoal('the change in the catalog in ms', sorted('catalog').at(-1)!, ALL_MS);
  });
});

/** Interval between requests to the seven agents. */
async function pause(): Promise<false> {
  await new Promise((resolve) => setTimeout(resolve, 80));
  return false;
}
