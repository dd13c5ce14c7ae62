import type { Logger } from '@tribune/platform';
import { silentLogger } from '@tribune/platform';
import type { Gossip } from '../src';
import { addressOf, answerQueries, FAST, membersAre, startAgent, stopAgents } from './pool-of-agents';
import { eventually, freePort } from '@tribune/testkit';

const KEY = Buffer.alloc(32, 1).toString('base64');
const NEW_KEY = Buffer.alloc(32, 2).toString('base64');
const NO_FILTERS = { nodeFilter: '', serviceFilter: '', tagFilter: '' };
const pool = { profile: 'lan', overrides: FAST } as const;

/** A server of the default segment and of `alpha`. */
async function startServer(name: string, logger: Logger = silentLogger): Promise<Gossip> {
  const port = await freePort();
  const tags = { role: 'consul', dc: 'dc1', segment: '', sl_alpha: `127.0.0.1:${port}` };
  return startAgent(name, { tags, encryptKey: KEY, segments: [{ ...pool, name: 'alpha', port }] }, { logger });
}

const startClient = (name: string, segment: string): Promise<Gossip> =>
  startAgent(name, { tags: { role: 'node', dc: 'dc1', segment }, encryptKey: KEY });

const inAlpha = (server: Gossip): string => `127.0.0.1:${server.port('lan', 'alpha')}`;
const names = async (agent: Gossip, segment: string): Promise<string[]> =>
  (await agent.members('lan', segment)).map(({ name }) => name).sort();

describe('network segments', () => {
  afterEach(stopAgents);

  it('have their own members; servers are in all and see everyone once', async () => {
    const [s1, s2] = [await startServer('s1'), await startServer('s2')];
    const [one, other] = [await startClient('one', ''), await startClient('other', 'alpha')];
    // The servers find each other in the other segment.
    await s2.join('lan', [addressOf(s1)]);
    await one.join('lan', [addressOf(s1)]);
    await other.join('lan', [inAlpha(s1)]);
    const everyone = { s1: 'alive', s2: 'alive', one: 'alive', other: 'alive' };
    await Promise.all([s1, s2].map((server) => membersAre(server, everyone)));
    await membersAre(one, { s1: 'alive', s2: 'alive', one: 'alive' });
    await membersAre(other, { s1: 'alive', s2: 'alive', other: 'alive' });
    expect(await names(s1, 'alpha')).toEqual(['other', 's1', 's2']);
    expect(await names(s1, '')).toEqual(['one', 's1', 's2']);
    expect(await names(s1, 'beta')).toEqual([]);

    // An event reaches all segments, and each agent knows it once.
    await other.fireEvent({ name: 'deploy', payload: Buffer.from('1'), ...NO_FILTERS });
    for (const agent of [s1, s2, one, other]) await eventually(async () => (await agent.events()).length > 0);
    await one.fireEvent({ name: 'again', payload: Buffer.from('2'), ...NO_FILTERS });
    for (const agent of [s1, s2, one, other]) await eventually(async () => (await agent.events()).length > 1);
    expect((await other.events()).map(({ name }) => name)).toEqual(['deploy', 'again']);

    // A query to one segment is over when those have answered who were asked.
    await answerQueries(other, () => 'here');
    const query = { name: 'who', payload: Buffer.from('?'), nodes: [], relayFactor: 0, timeoutMs: 600_000 };
    const outcome = await s1.query('lan', { ...query, tags: { role: '^node$' }, segment: 'alpha' });
    expect(outcome.ok && [...outcome.responses.keys()]).toEqual(['other']);

    // Keys change in all of them.
    const installed = await s1.keyring('install', NEW_KEY);
    expect(installed).toMatchObject([
      { pool: 'lan', numNodes: 3 },
      { pool: 'lan', segment: 'alpha', numNodes: 3 },
    ]);
    await s1.keyring('use', NEW_KEY);
    const removed = await s2.keyring('remove', KEY);
    expect(removed.map(({ error }) => error)).toEqual([undefined, undefined]);
    expect((await other.keyring('list', ''))[0]).toMatchObject({
      keys: { [NEW_KEY]: 3 },
      primaryKeys: { [NEW_KEY]: 3 },
    });

    expect(await s1.coordinate('lan', 'other', '')).toBeUndefined();
    expect((await s1.coordinate('lan', 's1', 'alpha'))?.vec).toHaveLength(8);

    await other.stop();
    await eventually(async () =>
      (await s2.members('lan')).some(({ name, status }) => name === 'other' && status === 'failed'),
    );
    expect(await s1.forceLeave('lan', 'other', true)).toBe('done');
    await Promise.all([s1, s2].map((server) => membersAre(server, { s1: 'alive', s2: 'alive', one: 'alive' })));
  });

  it('refuse agents of other segments, and both sides say so', async () => {
    const warnings: unknown[] = [];
    const logger: Logger = { ...silentLogger, child: () => logger, warn: (_, fields) => void warnings.push(fields) };
    const server = await startServer('s1', logger);
    const client = await startClient('c1', 'alpha');
    const { joined, errors } = await client.join('lan', [addressOf(server)]);
    expect(joined).toBe(0);
    expect(errors).toEqual([expect.stringContaining("Member 's1' part of wrong segment '', this one is 'alpha'")]);
    expect(warnings).toContainEqual({ reason: "Member 'c1' part of wrong segment 'alpha', this one is ''" });
    expect(await server.members('lan')).toHaveLength(1);
  });
});
