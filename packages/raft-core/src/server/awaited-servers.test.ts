import { silentLogger } from '@tribune/platform';
import { serverOf } from '@tribune/model';
import { DutyWorld } from '../testing/duty-world';
import { fakeMembership, serverMember } from '../testing/fake-membership';
import { AwaitedServers } from './awaited-servers';
import { OwnTags } from './own-tags';

const server = (name, build) => serverMember({ name, id: `${name}-id`, rpcPort: 8300, build });
const CONSUL = '1.22.7:abcdef12';
const voter = (name) => ({ id: `${name}-id`, address: `${name}:8300`, suffrage: 'voter' });
const WAITING = { firstIndex: 101, lastIndex: 100, hasConfiguration: true, peers: ['own', 'a', 'b'].map(voter) };

describe('a server without a leader', () => {
  let world;
  let status;
  let awaited;
  const errors = [];
  beforeEach(() => {
    world = new DutyWorld();
    status = WAITING;
    errors.length = 0;
    awaited = new AwaitedServers({
      members: world.members,
      tags: new OwnTags(fakeMembership(world.pool, 'own'), silentLogger),
      logger: { ...silentLogger, error: (message, { node }) => errors.push(node) },
      status: () => status,
    });
  });
  afterEach(async () => {
    awaited.stop();
    await world.members.stop();
  });
  const start = async (...members) => {
    await world.join(server('own'), ...members);
    awaited.start();
    await world.settle();
  };
  const own = () => world.pool.all().find(({ name }) => name === 'own');

  it('waits for servers of Consul, and is a client agent to all but the servers that wait with it', async () => {
    await start(server('a', CONSUL), server('b', CONSUL));
    expect(awaited.reason()).toBe('this server waits until the servers of Consul are replaced: a, b');
    expect(awaited.address).toBe('127.0.0.1:8300');
    expect(own().tags).toMatchObject({ role: 'node', id: 'own-id' });
    expect(serverOf(own())).toBeUndefined();
    expect(world.members.servers().map(({ id }) => id)).toEqual(['own-id']);
  });

  it('names the voters that are missing when they are gone', async () => {
    await start(server('a', CONSUL), server('b'));
    world.pool.setStatus('a', 'left');
    await world.settle();
    expect(awaited.reason()).toBe('no leader is known yet: waiting for a:8300');
    expect(awaited.address).toBeUndefined();
  });

  it('is a server for everybody when it has a leader, to which one of Consul is a mistake', async () => {
    await start(server('a', CONSUL));
    expect(errors).toEqual([]);
    awaited.leaderFound();
    await world.settle();
    expect(own()).toEqual(server('own'));
    expect(errors).toEqual(['a']);
    expect(awaited.address).toBeUndefined();
  });

  it('names no leader of Consul if it has nothing to continue: then no other server may be replaced', async () => {
    status = { firstIndex: 1, lastIndex: 0, hasConfiguration: false, peers: [] };
    await start(server('a', CONSUL));
    expect(awaited.reason()).toMatch(/: a$/);
    expect(awaited.address).toBeUndefined();
  });

  it('does not wait for Consul if it had a leader earlier', async () => {
    status = { ...WAITING, lastIndex: 200 };
    await start(server('a', CONSUL));
    expect(own().tags.role).toBe('consul');
    expect(errors).toEqual(['a']);
  });
});
