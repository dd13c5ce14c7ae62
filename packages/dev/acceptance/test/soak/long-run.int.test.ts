import { type AgentProcess, ProcessCluster, UNSECURED, UNVARIED } from '@tribune/testkit';
import { chosenLinks } from '../../src/links/chosen-links';
import { type Links, split } from '../../src/links/links';
import { Workload } from '../../src/workload/workload';

const MINUTES = Number(process.env.TRIBUNE_MINUTES ?? 30);
/** Duration of one history. Each has its own keys; the faults continue. */
const CHAPTER_MS = 60_000;
const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

/** Kills, pauses and network cuts in sequence and sometimes together, while eight clients send requests. */
describe('three servers under continuous faults', () => {
  let cluster: ProcessCluster;
  let links: Links;
  let running = true;

  beforeAll(async () => {
    links = chosenLinks(3);
    cluster = await ProcessCluster.start({ ...UNSECURED, ...UNVARIED, clientAgents: 0, network: links });
  });
  afterAll(() => cluster.dispose());

  const anyone = (): AgentProcess => cluster.servers[Math.floor(Math.random() * cluster.servers.length)]!;

  const faults: readonly (() => Promise<void>)[] = [
    async () => {
      const server = anyone();
      await server.kill();
      await sleep(Math.random() * 3_000);
      server.start();
    },
    async () => {
      const server = anyone();
      server.process.signal('SIGSTOP');
      await sleep(Math.random() * 5_000);
      server.process.signal('SIGCONT');
    },
    async () => {
      const alone = cluster.indexOf(anyone());
      split(
        links,
        [alone],
        [0, 1, 2].filter((i) => i !== alone),
      );
      await sleep(Math.random() * 5_000);
    },
    async () => {
      const [from, to] = [anyone(), anyone()].map((server) => cluster.indexOf(server));
      if (from !== to) links.cut(from!, to!);
      await sleep(Math.random() * 5_000);
    },
  ];

  async function torment(count: number): Promise<number> {
    for (; running; count++) {
      await faults[count % faults.length]!();
      // Every second cut lasts until after the next fault.
      if (Math.random() < 0.5) links.heal();
      await sleep(Math.random() * 2_000);
    }
    links.heal();
    return count;
  }

  it(
    `stay linearizable for ${MINUTES} minutes, and lose no acknowledged write`,
    async () => {
      const chapters: Workload[] = [];
      let faultCount = 0;
      const until = performance.now() + MINUTES * 60_000;
      while (performance.now() < until) {
        const chapter = new Workload(cluster.servers, 120);
        chapters.push(chapter);
        // The faults pause while the clients create their sessions.
        await cluster.ready();
        await chapter.start();
        running = true;
        const tormented = torment(faultCount);
        await sleep(Math.min(CHAPTER_MS, until - performance.now()));
        await chapter.stop();
        running = false;
        faultCount = await tormented;
      }
      await cluster.ready();
      for (const chapter of chapters) {
        expect(await chapter.judge()).toBe('linearizable');
        for (const server of cluster.servers) expect(await chapter.missing(server.http)).toEqual([]);
        chapter.close();
      }
      const operations = chapters.reduce((sum, { history }) => sum + history.length, 0);
      const writes = chapters.reduce((sum, { acknowledged }) => sum + acknowledged.size, 0);
      process.stdout.write(
        `${MINUTES} minutes: ${faultCount} faults, ${operations} operations in ${chapters.length} histories, ` +
          `0 illegal, 0 undecided; 0 of ${writes} keys lost\n`,
      );
    },
    (MINUTES + 15) * 60_000,
  );
});
