import { member, serverMember } from '../testing/fake-membership';
import { DutyWorld, sessionCommand } from '../testing/duty-world';
import { serfHealthRecord } from './member-records';
import { ReconcileMembers } from './reconcile-members';

const client = (name: string) => member(name, { tags: { role: 'node', dc: 'dc1', id: `${name}-id` } });
const LEADER = serverMember({ name: 'leader', id: 'leader-id', rpcPort: 8300 });

describe('members in the catalog', () => {
  let world: DutyWorld;
  let duty: ReconcileMembers;
  beforeEach(() => {
    world = new DutyWorld();
    const own = { name: 'leader', taggedAddresses: { lan: '127.0.0.1' }, meta: { rack: '1' } };
    duty = new ReconcileMembers({ datacenter: 'dc1', own }, world.members, world.collaborators);
  });
  afterEach(async () => {
    duty.end();
    await world.members.stop();
  });
  const tables = () => world.machine.view.tables;
  const health = (node: string) => {
    const check = tables().checks.get(node, 'serfHealth');
    return check && `${check.status}: ${check.output}`;
  };

  it('are registered with serfHealth when they are alive', async () => {
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    expect(tables().nodes.get('c1')).toMatchObject({ id: 'c1-id', address: '127.0.0.1', datacenter: 'dc1' });
    expect(health('c1')).toBe('passing: Agent alive and reachable');
    expect(tables().services.onNode('c1')).toEqual([]);
  });

  it("that are servers have the service consul, with Consul's metadata", async () => {
    await world.join(LEADER);
    duty.begin();
    await world.settle();
    expect(tables().services.get('leader', 'consul')).toMatchObject({
      service: 'consul',
      port: 8300,
      tags: [],
      weights: { passing: 1, warning: 1 },
      meta: {
        non_voter: 'false',
        raft_version: '3',
        read_replica: 'false',
        serf_protocol_current: '2',
        serf_protocol_max: '5',
        serf_protocol_min: '1',
        version: '1.22.7',
      },
    });
    expect(tables().nodes.get('leader')).toMatchObject({ taggedAddresses: { lan: '127.0.0.1' }, meta: { rack: '1' } });
  });

  it('lose the service consul when a server returns as a client agent', async () => {
    await world.join(serverMember({ name: 'former', id: 'former-id', rpcPort: 8300 }));
    duty.begin();
    await world.settle();
    expect(tables().services.onNode('former')).toHaveLength(1);
    world.pool.set(client('former'));
    await world.settle();
    expect([tables().services.onNode('former'), health('former')]).toEqual([[], 'passing: Agent alive and reachable']);
  });

  it('are written 64 at a time, but never two with the same id together', async () => {
    const renamed = member('renamed', { tags: client('c99').tags });
    await world.join(...Array.from({ length: 100 }, (_, i) => client(`c${i}`)), renamed);
    const gates: (() => void)[] = [];
    const proposedInRound = async (): Promise<number> => {
      const { length } = world.proposed;
      world.gate = new Promise((resolve) => gates.push(resolve));
      if (gates.length === 1) duty.begin();
      else gates.at(-2)!();
      await world.settle();
      return world.proposed.length - length;
    };
    const rounds = [await proposedInRound(), await proposedInRound(), await proposedInRound(), await proposedInRound()];
    expect(rounds).toEqual([1, 64, 35, 1]);
  });

  it('cause no writes while nothing changes', async () => {
    await world.join(LEADER, client('c1'));
    duty.begin();
    await world.settle();
    const { length } = world.proposed;
    await world.settle(600_000);
    expect(world.proposed).toHaveLength(length);
  });

  it('become critical when they fail and passing when they return', async () => {
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    world.pool.setStatus('c1', 'failed');
    await world.settle();
    expect(health('c1')).toBe('critical: Agent not live or unreachable');
    world.pool.setStatus('c1', 'alive');
    await world.settle();
    expect(health('c1')).toBe('passing: Agent alive and reachable');
  });

  it('that have announced a restart become critical only a minute after they fail', async () => {
    const restarting = (name: string) => member(name, { tags: { ...client(name).tags, restarts: '1' } });
    await world.join(restarting('returns'), restarting('stays-away'));
    duty.begin();
    await world.settle();
    for (const name of ['returns', 'stays-away']) world.pool.setStatus(name, 'failed');
    await world.settle(59_000);
    expect([health('returns'), health('stays-away')]).toEqual(Array(2).fill('passing: Agent alive and reachable'));
    world.pool.set(client('returns'));
    await world.settle(2_000);
    expect(health('returns')).toMatch(/^passing/);
    expect(health('stays-away')).toMatch(/^critical/);
  });

  it('are deregistered when they leave, and when gossip has reaped them', async () => {
    await world.join(client('c1'), client('c2'), client('c3'));
    duty.begin();
    await world.settle();
    world.pool.setStatus('c1', 'left');
    world.pool.reap('c2');
    await world.settle();
    expect([...tables().nodes.rows()].map(({ node }) => node)).toEqual(['c3']);
  });

  it('that are the leader do not deregister themselves', async () => {
    await world.join(LEADER);
    duty.begin();
    await world.settle();
    world.pool.setStatus('leader', 'left');
    await world.settle();
    expect(tables().nodes.get('leader')).toBeDefined();
  });

  it('keep the fields that their own agent wrote about the node', async () => {
    const node = {
      id: 'c1-id',
      node: 'c1',
      address: '127.0.0.1',
      datacenter: 'dc1',
      taggedAddresses: null,
      meta: { a: 'b' },
    };
    world.apply({ type: 'register', node, skipNodeUpdate: false, checks: [] });
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    expect(health('c1')).toMatch(/^passing/);
    expect(tables().nodes.get('c1')?.meta).toEqual({ a: 'b' });
  });

  describe('after a restore into new servers', () => {
    const row = (node: string, id: string) => ({
      ...{ id, node, address: '10.9.9.9', datacenter: 'dc1' },
      ...{ taggedAddresses: { lan: '10.9.9.9' }, meta: { a: 'b' } },
    });
    const restored = (node: string, id: string): void => {
      const check = { ...serfHealthRecord(node, true) };
      world.apply({ type: 'register', node: row(node, id), skipNodeUpdate: false, checks: [check] });
    };
    const ids = () => [...tables().nodes.rows()].map(({ node, id, address }) => `${node} ${id} ${address}`);

    it('replace the nodes that had their names, and keep the sessions', async () => {
      restored('leader', 'former-id');
      restored('c1', 'former-c1');
      world.apply(sessionCommand('s', { node: 'c1', nodeChecks: ['serfHealth'] }));
      await world.join(LEADER, client('c1'));
      duty.begin();
      await world.settle();
      expect(ids()).toEqual(['c1 c1-id 127.0.0.1', 'leader leader-id 127.0.0.1']);
      expect(tables().nodes.get('c1')).toMatchObject({ taggedAddresses: null, meta: null });
      expect(tables().services.get('leader', 'consul')).toBeDefined();
      expect(tables().sessions.get('s')).toBeDefined();
      expect(health('c1')).toMatch(/^passing/);
    });

    it('may have changed names among themselves', async () => {
      restored('c1', 'c2-id');
      restored('c2', 'c1-id');
      await world.join(client('c1'), client('c2'));
      duty.begin();
      await world.settle();
      expect(ids()).toEqual(['c1 c1-id 127.0.0.1', 'c2 c2-id 127.0.0.1']);
    });

    it('still end a former name of their own', async () => {
      restored('old-name', 'c1-id');
      await world.join(client('c1'));
      duty.begin();
      await world.settle();
      expect(ids()).toEqual(['c1 c1-id 127.0.0.1']);
    });
  });

  it('that gossip does not know become critical after a minute and are deregistered after ten', async () => {
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    // It was reaped while there was no leader, so there is no event.
    duty.end();
    world.pool.reap('c1');
    await world.settle();
    duty.begin();
    await world.settle(59_000);
    expect(health('c1')).toMatch(/^passing/);
    await world.settle(62_000);
    expect(health('c1')).toMatch(/^critical/);
    await world.settle(10 * 60_000);
    expect(tables().nodes.get('c1')).toBeUndefined();
  });

  it.each(['failed', 'left'] as const)(
    'that somebody has removed stay away until they have %s and return',
    async (status) => {
      await world.join(client('c1'));
      duty.begin();
      await world.settle();
      world.apply({ type: 'deregister', node: 'c1', lasts: true });
      await world.settle(120_000);
      expect(tables().nodes.get('c1')).toBeUndefined();
      world.pool.setStatus('c1', status);
      await world.settle();
      world.pool.setStatus('c1', 'alive');
      await world.settle();
      expect(health('c1')).toMatch(/^passing/);
    },
  );

  it('that somebody has removed are forgotten when gossip has reaped them without a leader', async () => {
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    world.apply({ type: 'deregister', node: 'c1', lasts: true });
    duty.end();
    world.pool.reap('c1');
    await world.settle();
    duty.begin();
    await world.settle(12 * 60_000);
    expect(tables().entries.size).toBe(0);
  });

  it('are not changed after leadership was lost', async () => {
    await world.join(client('c1'));
    duty.begin();
    await world.settle();
    duty.end();
    const { length } = world.proposed;
    world.pool.setStatus('c1', 'failed');
    await world.settle(120_000);
    expect(world.proposed).toHaveLength(length);
  });

  it('are written one after the other, only with their newest status', async () => {
    let open = (): void => undefined;
    world.gate = new Promise((resolve) => (open = resolve));
    await world.join(client('c1'), client('c2'));
    duty.begin();
    for (const status of ['failed', 'alive', 'failed', 'alive', 'failed'] as const) world.pool.setStatus('c2', status);
    await world.settle();
    expect(world.proposed).toHaveLength(1);
    open();
    await world.settle();
    expect(health('c1')).toMatch(/^passing/);
    // This leader has never seen it alive, so no check becomes critical.
    expect(tables().nodes.get('c2')).toBeUndefined();
    expect(world.proposed).toHaveLength(1);
  });
});
