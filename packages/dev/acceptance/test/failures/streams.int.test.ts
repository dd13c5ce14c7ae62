import { seededRandom } from '@tribune/platform';
import { type AgentProcess, eventually, OPERATOR_BY_DEFAULT, ProcessCluster } from '@tribune/testkit';
import { bound, ROUND_MS, rounds } from '../../src/soak';
import { SteadyWriter } from '../../src/workload/steady-writer';
import { StreamFollower } from '../../src/workload/stream-follower';

const FOLLOWERS = 6;
/** While nobody watches, a server has 1,000 revisions in memory. */
const AWAY = 1_500;
const AT_ONCE = 100;
/** Writes per second. */
const RATE = bound(100, 40);
const seed = Number(process.env.TRIBUNE_SEED ?? 1);

/** Of `<revision> <key>`. The first snapshots of two topics can have different revisions, with changes between them. */
const above = (revision: number, keys: readonly string[]): string[] =>
  keys.filter((key) => Number(key.split(' ')[0]) > revision);

/** Clients come and go at random while servers are killed and started again. */
describe('event streams and servers that restart', () => {
  let cluster: ProcessCluster;
  /** It passes requests on to one of the servers. */
  let client: AgentProcess;
  beforeAll(async () => {
    // The bursts of writes must meet no election, which fifteen processes can cause on a small machine.
    cluster = await ProcessCluster.start({ layout: 'combined', ...OPERATOR_BY_DEFAULT, clientAgents: 1 });
    client = cluster.clientAgents[0]!;
  });
  afterAll(() => cluster.dispose());

  it(
    `a client that resumes on any server sees every revision exactly once (TRIBUNE_SEED=${seed})`,
    async () => {
      const random = seededRandom(seed);
      const any = <T>(list: readonly T[]): T => list[Math.floor(random.next() * list.length)]!;
      const writer = new SteadyWriter(cluster.servers, 'stream/', (i) => cluster.servers[i]!.isRunning).start(RATE);
      // What sums up several revisions must be complete, too.
      const reader = new StreamFollower(cluster.servers, 'topic=kv:stream/&topic=events', random);
      const followers = Array.from(
        { length: FOLLOWERS },
        () => new StreamFollower([...cluster.servers, client], 'topic=kv:stream/&topic=service:consul', random),
      );
      await eventually('all follow', async () => followers.every(({ seen }) => seen > 0));
      await eventually('the reader follows', async () => reader.seen > 0);
      const interruptions = setInterval(() => any([...followers, reader]).interrupt(), bound(50, 100));
      for (let round = 0; round < rounds(3); round++) {
        const server = any(cluster.servers);
        await server.kill();
        const goal = writer.acknowledged.length + RATE / 2;
        await eventually('writes without it', async () => writer.acknowledged.length >= goal);
        await server.start().ready();
      }
      await eventually('all have resumed', async () => followers.every(({ connections }) => connections > 3));
      clearInterval(interruptions);
      await writer.stop();
      await cluster.ready();

      const leader = await cluster.leader();
      const written = await leader.http.json<{ Key: string; ModifyIndex: number }[]>(
        '/v1/kv/stream/?recurse&consistent',
      );
      const last = Math.max(...written.map(({ ModifyIndex }) => ModifyIndex));
      await eventually('all have seen the end', async () => followers.every(({ seen }) => seen >= last));
      await eventually('the reader has seen the end', async () => reader.seen >= last);
      await Promise.all([...followers, reader].map((follower) => follower.stop()));
      written.sort((a, b) => a.ModifyIndex - b.ModifyIndex);
      const read = written.filter(({ ModifyIndex }) => ModifyIndex > reader.startedAt);
      const expected = read.map(({ Key, ModifyIndex }) => `${ModifyIndex} ${Key}`);
      const seen = [reader.keys, reader.events].map((keys) => above(reader.startedAt, keys));
      expect([...seen, reader.surprises]).toEqual([expected, expected, []]);
      const common = Math.max(...followers.map(({ startedAt }) => startedAt));
      const revisionsOf = ({ revisions }: StreamFollower) => revisions.filter((revision) => revision > common);
      for (const follower of followers) {
        const { startedAt, keys, revisions, surprises, connections } = follower;
        const after = written.filter(({ ModifyIndex }) => ModifyIndex > startedAt);
        expect(above(startedAt, keys)).toEqual(after.map(({ Key, ModifyIndex }) => `${ModifyIndex} ${Key}`));
        expect(revisions.every((revision, i) => i === 0 || revision > revisions[i - 1]!)).toBe(true);
        // Also the revisions of the service's checks, which no test writes.
        expect(revisionsOf(follower)).toEqual(revisionsOf(followers[0]!));
        expect(surprises).toEqual([]);
        expect(connections).toBeGreaterThan(3);
      }
      process.stdout.write(
        `streams: ${written.length} revisions, ${followers.reduce((sum, { connections }) => sum + connections, 0)} connections\n`,
      );
    },
    ROUND_MS * rounds(3),
  );

  it('a client that was away for long gets everything from the journal, also of a server that was started again', async () => {
    const server = cluster.followersOf(await cluster.leader())[0]!;
    const writeAll = (from: number): Promise<unknown> =>
      Promise.all(Array.from({ length: AT_ONCE }, (_, i) => server.http.put(`/v1/kv/away/${from + i}`, 'x')));
    await writeAll(0);
    const [{ ModifyIndex: since }] = (await server.http.json<{ ModifyIndex: number }[]>('/v1/kv/away/0')) as [
      { ModifyIndex: number },
    ];
    for (let from = AT_ONCE; from < AWAY; from += AT_ONCE) await writeAll(from);
    await server.kill();
    await server.start().ready();
    const written = await server.http.json<{ Key: string; ModifyIndex: number }[]>('/v1/kv/away/?recurse&consistent');
    const missed = written.filter(({ ModifyIndex }) => ModifyIndex > since);
    const follower = new StreamFollower([server], 'topic=kv:away/', seededRandom(seed), since);
    await eventually('everything missed', async () => follower.keys.length >= missed.length);
    await follower.stop();
    missed.sort((a, b) => a.ModifyIndex - b.ModifyIndex);
    expect(follower.keys).toEqual(missed.map(({ Key, ModifyIndex }) => `${ModifyIndex} ${Key}`));
    expect(follower.surprises).toEqual([]);
  });
});
