import { eventually, onLinux, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';
import { chosenLinks } from '../../src/links/chosen-links';
import { type Links, split } from '../../src/links/links';
import { bound, IS_SOAK, ROUND_MS, rounds } from '../../src/soak';
import { Workload } from '../../src/workload/workload';

/** Longer than an election and the first writes after it. */
const FAULT_MS = 2_500;
/** Requests to the paused server wait in its sockets and are answered when it continues. */
const PAUSE_MS = bound(10_000, 2_500);
/** The average pause of a client between two requests. */
const THINK_MS = bound(30, 80);
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Faults while eight clients send requests. The history is checked after each. `npm run test:full` runs each of the six faults once
 * with three servers; the soak command runs them TRIBUNE_ROUNDS times with three and with five. Client agents have access
 * control, and take all requests; `npm run test:full` gives them the faults that make them change servers.
 */
onLinux('further loopback addresses and /proc').describe.each([
  ...(IS_SOAK ? [3, 5] : [3]).map((count) => [count, 0] as const),
  [3, 2] as const,
])('%i servers and %i client agents', (count, clients) => {
  const doors = () => (clients > 0 ? cluster.clientAgents : cluster.servers);
  let cluster: ProcessCluster;
  let links: Links;
  let workload: Workload;

  beforeAll(async () => {
    links = chosenLinks(count + clients);
    // The relays know an agent by the ID of its one process.
    cluster = await ProcessCluster.start({
      ...OPERATOR_BY_DEFAULT,
      servers: count,
      clientAgents: clients,
      hasAcls: clients > 0,
      layout: 'combined',
      network: links,
    });
    // Sessions need the nodes.
    await cluster.registered();
  });
  afterAll(() => cluster.dispose());

  beforeEach(async () => {
    workload = await new Workload(doors(), THINK_MS).start();
    await progress();
  });
  afterEach(async () => {
    links.heal();
    await workload.stop();
    workload.close();
  });

  /** Waits for ten more acknowledged writes. */
  async function progress(): Promise<void> {
    const before = workload.writes;
    await eventually('writes go on', async () => workload.writes >= before + 10);
  }

  async function expectSound(): Promise<void> {
    links.heal();
    await progress();
    await workload.stop();
    await cluster.ready();
    await Promise.all(cluster.clientAgents.map((client) => client.ready()));
    expect(await workload.judge()).toBe('linearizable');
    for (const server of cluster.servers) expect(await workload.missing(server.http)).toEqual([]);
  }

  const faults: Record<string, () => Promise<void>> = {
    'kill -9 of the leader': async () => {
      const leader = await cluster.leader();
      await leader.kill();
      await progress();
      leader.start();
    },
    'SIGSTOP and SIGCONT of the leader': async () => {
      const leader = await cluster.leader();
      leader.process.signal('SIGSTOP');
      await sleep(PAUSE_MS);
      leader.process.signal('SIGCONT');
    },
    'full restart: kill -9 of all': async () => {
      await Promise.all(cluster.servers.map((server) => server.kill()));
      for (const server of cluster.servers) server.start();
    },
    'partition: the leader is separated from all others': async () => {
      const leader = cluster.indexOf(await cluster.leader());
      const others = cluster.servers.map((_, i) => i).filter((i) => i !== leader);
      split(links, [leader], others);
      await sleep(FAULT_MS);
    },
    'partition in one direction: the leader receives messages and its own are lost': async () => {
      const leader = cluster.indexOf(await cluster.leader());
      for (let i = 0; i < count; i++) if (i !== leader) links.cut(leader, i);
      await sleep(FAULT_MS);
    },
    'random partitions, changed every 500 ms': async () => {
      for (let i = 0; i < FAULT_MS / 500; i++) {
        links.heal();
        for (let cuts = 0; cuts < count; cuts++) {
          const [from, to] = [0, 0].map(() => Math.floor(Math.random() * count));
          if (from !== to) links.cut(from!, to!);
        }
        await sleep(500);
      }
    },
  };

  const isChosen = (fault: string): boolean => IS_SOAK || clients === 0 || /of the leader|separated/.test(fault);

  it.each(Object.keys(faults).filter(isChosen))(
    '%s: answers stay linearizable, and no acknowledged write is lost',
    async (fault) => {
      for (let round = 0; round < rounds(1); round++) {
        if (round > 0) {
          workload = await new Workload(doors(), THINK_MS).start();
          await progress();
        }
        await faults[fault]!();
        await expectSound();
        workload.close();
      }
    },
    ROUND_MS * rounds(1),
  );
});
