import { silentLogger } from '@tribune/platform';
import { serverOf } from '@tribune/model';
import { SimClock } from '@tribune/testkit';
import type { Server } from '../core/message';
import { FakePool, fakeMembership, member, serverMember } from '../testing/fake-membership';
import { ExpectBootstrap, gather, type BootstrapState } from './bootstrap';
import { LanMembers, type GossipServer } from './lan-members';

const server = (name: string, expect = 3) =>
  serverMember({ name, id: `${name}-id`, rpcPort: name.charCodeAt(0), expect });
const seen = (...members: ReturnType<typeof server>[]): GossipServer[] =>
  members.map((each) => ({ ...serverOf(each)!, name: each.name, status: each.status }));

describe('the servers that bootstrap a cluster', () => {
  it('are not complete until enough expected servers are found', () => {
    expect(gather(seen(server('a'), server('b')), 3)).toMatchObject({
      kind: 'waiting',
      reason: '2 of 3 expected servers found',
    });
  });

  it('are all that are alive, in the same order on each server', () => {
    const gathering = gather(seen(server('c'), server('a'), server('b')), 3);
    expect(gathering.kind === 'complete' && gathering.founders.map(({ id }) => id)).toEqual(['a-id', 'b-id', 'c-id']);
  });

  it('are those that have the setting; the others count', () => {
    const gathering = gather(seen(server('a', 0), server('b'), server('c', 0)), 3);
    expect(gathering.kind === 'complete' && gathering.founders.map(({ id }) => id)).toEqual(['b-id']);
  });

  it('are not read replicas, which do not count either', () => {
    const replica = server('a', 0);
    const gathered = (...others: ReturnType<typeof server>[]) =>
      gather(seen({ ...replica, tags: { ...replica.tags, read_replica: '1' } }, server('b', 2), ...others), 2);
    expect(gathered().kind).toBe('waiting');
    const complete = gathered(server('c', 2));
    expect(complete.kind === 'complete' && complete.founders.map(({ id }) => id)).toEqual(['b-id', 'c-id']);
    expect(complete.kind === 'complete' && complete.all).toHaveLength(3);
  });

  it('conflict when one expects another number', () => {
    expect(gather(seen(server('a'), server('b'), server('c', 5)), 3)).toMatchObject({
      kind: 'conflict',
      reason: 'c expects 5 servers, this one 3',
    });
  });

  it('conflict with a server in bootstrap mode', () => {
    const alone = member('z', { tags: { ...server('z').tags, bootstrap: '1' } });
    expect(gather(seen(server('a'), server('b'), alone), 2).kind).toBe('conflict');
  });

  it('do not begin anew beside servers of Consul', () => {
    expect(gather(seen(server('a')), 1, ['old'])).toEqual({
      kind: 'conflict',
      reason: 'there are servers of Consul: old',
    });
  });

  it('do not include failed ones', () => {
    expect(gather(seen(server('a', 2), { ...server('b', 2), status: 'failed' }), 2).kind).toBe('waiting');
  });
});

describe('bootstrap_expect', () => {
  const clock = new SimClock();
  /** The answer of each address; none when absent. */
  const states = new Map<string, BootstrapState>();
  let members: LanMembers;
  let pool: FakePool;
  const written = new Map<string, readonly Server[]>();

  beforeEach(async () => {
    pool = new FakePool();
    states.clear();
    written.clear();
    members = new LanMembers('dc1', { membership: fakeMembership(pool, 'a'), clock, logger: silentLogger });
    await members.start();
  });
  afterEach(() => members.stop());

  const run = (id: string): ExpectBootstrap => {
    const bootstrap = new ExpectBootstrap(
      { id, expect: 3 },
      {
        target: {
          status: () => ({ hasConfiguration: written.has(id) }),
          async bootstrap(servers) {
            written.set(id, servers);
            states.set(addressOf(id), { term: 1, servers });
          },
        },
        members,
        async stateOf(address) {
          const state = states.get(address);
          if (!state) throw new Error(`${address} does not answer`);
          return state;
        },
        clock,
        logger: silentLogger,
      },
    );
    bootstrap.start();
    return bootstrap;
  };
  const addresses = ['a', 'b', 'c'].map(addressOf);
  const empty: BootstrapState = { term: 0, servers: [] };

  it('one server asks all others and writes the configuration, and the others copy it', async () => {
    for (const address of addresses) states.set(address, empty);
    const all = ['a-id', 'b-id', 'c-id'].map(run);
    pool.set(server('a'));
    pool.set(server('b'));
    await clock.elapse(5_000);
    expect(written.size).toBe(0);
    pool.set(server('c'));
    await clock.elapse(1_000);
    expect([...written.keys()]).toEqual(['a-id', 'b-id', 'c-id']);
    for (const servers of written.values()) expect(servers.map(({ address }) => address)).toEqual(addresses);
    for (const each of all) each.stop();
  });

  it.each([
    ['does not answer', undefined],
    ['has another ID than gossip says', { ...empty, serverId: 'new-id' }],
  ])('waits while one server %s', async (_, state) => {
    states.set(addresses[1]!, { ...empty, serverId: 'b-id' });
    if (state) states.set(addresses[2]!, state);
    const author = run('a-id');
    for (const name of ['a', 'b', 'c']) pool.set(server(name));
    await clock.elapse(5_000);
    expect(written.size).toBe(0);
    states.set(addresses[2]!, empty);
    await clock.elapse(1_000);
    expect(written.size).toBe(1);
    author.stop();
  });

  it.each([
    ['the server with the smallest id', 'a-id'],
    ['another server', 'c-id'],
  ])('does not bootstrap beside a cluster that had a leader: %s lost its data', async (_what, id) => {
    const servers = addresses.map((address, i) => ({ id: `${'abc'[i]}-id`, address }));
    for (const address of addresses) states.set(address, { term: 1, servers });
    states.set(addresses[1]!, { term: 2, servers });
    const lost = run(id);
    for (const name of ['a', 'b', 'c']) pool.set(server(name));
    await clock.elapse(5_000);
    expect(written.size).toBe(0);
    lost.stop();
  });
});

function addressOf(name: string): string {
  return `127.0.0.1:${name.charCodeAt(0)}`;
}
