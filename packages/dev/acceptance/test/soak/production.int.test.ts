import { rmSync } from 'node:fs';
import {
  check,
  exercise,
  registerLocalService,
  rollBack,
  type Outage,
  type Workload,
} from '@tribune/simulator/real-agents';
import { SoakDeployment, type SoakAgent } from '../../src/soak-deployment';

const MINUTES = Number(process.env.TRIBUNE_MINUTES ?? 30);
const SEED = Number(process.env.TRIBUNE_SEED ?? Date.now() % 1e6);

interface Strike {
  readonly workload: Workload;
  readonly victim: SoakAgent;
  readonly span: () => Promise<void>;
}

type Fault = (strike: Strike) => Promise<void>;

const cluster = new SoakDeployment(SEED, (line) => process.stdout.write(`${line}\n`));
const { timeline, links, agents } = cluster;
afterAll(() => cluster.dispose());

const outage =
  (kind: Outage['kind'], fault: Fault): Fault =>
  async (strike) => {
    const recorded: Outage = { agent: strike.victim.name, kind, fromMs: timeline.nowMs, toMs: Infinity };
    strike.workload.history.outages.push(recorded);
    await fault(strike);
    recorded.toMs = timeline.nowMs;
  };

const restart = (signal: NodeJS.Signals): Fault =>
  outage('down', async ({ victim, span }) => {
    await victim.stop(signal);
    await span();
    victim.start();
  });

const partition =
  (...directions: readonly ('in' | 'out')[]): Fault =>
  async ({ victim, span }) => {
    const own = agents.indexOf(victim);
    for (const other of agents.keys())
      if (other !== own)
        for (const way of directions) links.cut(way === 'in' ? other : own, way === 'in' ? own : other);
    await span();
    links.heal();
  };

const FAULTS: Record<string, Fault> = {
  crash: restart('SIGKILL'),
  restart: restart('SIGTERM'),
  pause: outage('down', async ({ victim: { real }, span }) => {
    real.process.signal('SIGSTOP');
    await span();
    real.process.signal('SIGCONT');
  }),
  'lost-disk': outage('lost disk', async ({ victim }) => {
    await victim.stop('SIGKILL');
    rmSync(victim.real.dataFolder, { recursive: true });
    victim.start();
    await registerLocalService(cluster, victim);
    // The next fault could otherwise take the only other copy of a write.
    await cluster.until('three voters', async () => {
      const { text } = await cluster.ask(victim, 'GET /operator/raft/configuration');
      return text.match(/"Voter": ?true/g)?.length === 3 && (!victim.isServer || text.includes(victim.nodeId!));
    });
  }),
  isolation: partition('in', 'out'),
  'deaf-agent': partition('in'),
  'mute-agent': partition('out'),
  restore: ({ workload }) => rollBack(workload, 1_000),
};

/** Each fault strikes in turn, one at a time. */
async function injectFaults(workload: Workload): Promise<void> {
  const faults = Object.entries(FAULTS);
  for (let count = 0, endMs = timeline.nowMs + MINUTES * 60_000; timeline.nowMs < endMs; count++) {
    const [name, fault] = faults[count % faults.length]!;
    const victim = timeline.pick([...agents, ...cluster.servers]);
    // Even a short run has time for every kind.
    const spanMs = timeline.between(10, Math.min(timeline.pick([2_000, 15_000, 50_000]), (MINUTES * 60_000) / 20));
    timeline.log('fault', `${name} of ${victim.name}`);
    await fault({ workload, victim, span: () => timeline.sleep(spanMs) });
    await timeline.sleep(spanMs / 2);
  }
}

test(
  `real agents in production shape keep the promises of the simulator's checkers for ${MINUTES} minutes of faults (TRIBUNE_SEED=${SEED} npm run test:soak -- production)`,
  async () => {
    await cluster.start();
    const history = await exercise(cluster, injectFaults);
    expect(agents.flatMap(({ failures }) => failures)).toEqual([]);
    expect(check(history)).toEqual([]);
    process.stdout.write(`${history.readings.length} reads, ${history.subscriptions.length} subscriptions\n`);
  },
  (MINUTES + 15) * 60_000,
);
