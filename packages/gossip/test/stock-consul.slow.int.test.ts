import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { OLDEST_PEER, VERSION_TAG } from '@tribune/model';
import { eventually, freePort } from '@tribune/testkit';
import type { Gossip } from '../src';
import { hasStockConsul, StockConsul, type ConsulMember } from '../src/testing/stock-consul';
import { addressOf, membersAre, nextEvent, startAgent, stopAgents } from './pool-of-agents';

const KEY = Buffer.alloc(32, 5).toString('base64');
const OTHER_KEY = Buffer.alloc(32, 6).toString('base64');

/** serf.MemberStatus. */
const [ALIVE, LEFT, FAILED] = [1, 3, 4];
const ID: Readonly<Record<string, string>> = {
  a: '00000000-0000-0000-0000-00000000000a',
  b: '00000000-0000-0000-0000-00000000000b',
  c: '00000000-0000-0000-0000-00000000000c',
};

const tags = (id: string) => ({
  role: 'node',
  dc: 'dc1',
  id,
  segment: '',
  vsn: '2',
  vsn_min: '2',
  vsn_max: '3',
  build: '1.8.7:tribune',
  [VERSION_TAG]: OLDEST_PEER.version,
});

const story = (key: string | undefined) => async (): Promise<void> => {
  const folder = await mkdtemp(join(tmpdir(), 'tribune-consul-'));
  let consul: StockConsul | undefined;
  try {
    const lan = { port: 0, profile: 'lan' } as const;
    const start = (name: string, port = 0, encryptKey = key): Promise<Gossip> =>
      startAgent(name, { lan: { ...lan, port }, encryptKey, serf: { queryTimeoutMult: 900 }, tags: tags(ID[name]!) });
    const [a, c] = (await Promise.all(['a', 'c'].map((name) => start(name)))) as [Gossip, Gossip];
    const b = await start('b', await freePort());
    for (const agent of [b, c]) await agent.join('lan', [addressOf(a)]);
    consul = await StockConsul.start({ dataDir: folder, join: addressOf(a), key });
    const sees = (what: (members: ConsulMember[]) => boolean): Promise<boolean> =>
      eventually(`the members meet ${String(what)}`, async () => {
        const members = await consul!.get<ConsulMember[]>('/v1/agent/members');
        return members && what(members);
      });
    const status = (name: string, wanted: number): Promise<boolean> =>
      sees((members) => members.some(({ Name, Status }) => Name === name && Status === wanted));
    const serfHealth = (name: string, wanted: string): Promise<boolean> =>
      eventually(`${name} is ${wanted}`, async () => {
        const checks = await consul!.get<{ CheckID: string; Status: string }[]>(`/v1/health/node/${name}`);
        return checks?.some(({ CheckID, Status }) => CheckID === 'serfHealth' && Status === wanted);
      });
    const everybody = { a: 'alive', b: 'alive', c: 'alive', stock: 'alive' };
    await Promise.all([a, b, c].map((agent) => membersAre(agent, everybody)));

    // Consul accepts the agents: in its member list, and as healthy nodes in its catalog.
    await sees((members) => members.filter(({ Status }) => Status === ALIVE).length === 4);
    await Promise.all(['a', 'b', 'c'].map((name) => serfHealth(name, 'passing')));

    // Events in both directions.
    const event = { name: 'ours', payload: Buffer.from('p'), nodeFilter: '', serviceFilter: '', tagFilter: '' };
    await a.fireEvent(event);
    await eventually('the event in Consul', async () => {
      const events = await consul!.get<{ Name: string; Payload: string }[]>('/v1/event/list');
      return events?.some(({ Name, Payload }) => Name === 'ours' && Payload === 'cA==');
    });
    const heard = nextEvent(b, (seen) => seen.kind === 'userEvent' && seen.event.name === 'theirs');
    await consul.cli('event', '-name=theirs', 'payload');
    expect(await heard).toMatchObject({ event: { name: 'theirs', payload: Buffer.from('payload'), version: 1 } });

    // Queries in both directions: the keyring operations use them.
    if (key !== undefined) {
      expect(await consul.cli('keyring', '-list')).toContain(`${key} [4/4]`);
      expect((await a.keyring('list', ''))[0]).toMatchObject({ keys: { [key]: 4 }, numNodes: 4 });
      // Each operation from one side; all members take part.
      await consul.cli('keyring', `-install=${OTHER_KEY}`);
      expect((await a.keyring('use', OTHER_KEY))[0]!.error).toBeUndefined();
      await consul.cli('keyring', `-remove=${key}`);
      expect(await consul.cli('keyring', '-list')).toContain(`${OTHER_KEY} [4/4]`);
    }

    // A changed tag is visible in Consul.
    await a.setTags({ ...tags(ID.a!), build: '1.8.7:changed' });
    await sees((members) => members.some(({ Name, Tags }) => Name === 'a' && Tags.build === '1.8.7:changed'));

    // One agent leaves, one crashes and returns.
    await c.leave();
    await status('c', LEFT);
    await c.stop();
    await b.stop();
    await Promise.all([status('b', FAILED), serfHealth('b', 'critical')]);
    const again = await start('b', b.port('lan'), key && OTHER_KEY);
    await again.join('lan', [addressOf(a)]);
    await Promise.all([status('b', ALIVE), serfHealth('b', 'passing')]);

    // Consul crashes and returns with another tag; then it leaves.
    await consul.kill();
    await membersAre(a, { ...everybody, c: 'left', stock: 'failed' });
    consul.start('acl { enabled = true }');
    await eventually(async () =>
      (await a.members('lan')).some(
        ({ name, status: now, tags: its }) => name === 'stock' && now === 'alive' && its.acls !== '0',
      ),
    );
    await status('a', ALIVE);
    await consul.cli('leave');
    await membersAre(a, { ...everybody, c: 'left', stock: 'left' });
  } finally {
    await consul?.kill();
    await rm(folder, { recursive: true, force: true });
  }
};

if (hasStockConsul) {
  describe('three agents and a stock consul server form one pool', () => {
    afterAll(stopAgents);
    // Both mostly wait for the protocol's timers.
    it.concurrent('in plaintext', story(undefined));
    it.concurrent('encrypted', story(KEY));
  });
} else {
  describe('without a stock consul on the PATH', () => {
    it('the recorded packets are used instead', () => expect(hasStockConsul).toBe(false));
  });
}
