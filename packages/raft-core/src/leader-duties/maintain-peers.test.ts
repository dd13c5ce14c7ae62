import type { MembershipChange } from '../core/membership';
import type { MembershipOutcome, NodeStatus, PeerStatus, TransferOutcome } from '../node/outcomes';
import { DutyWorld } from '../testing/duty-world';
import { serverMember } from '../testing/fake-membership';
import { autopilotDefaults, type AutopilotSettings } from './autopilot-settings';
import { MaintainPeers, nextStep } from './maintain-peers';
import { ServerHealthRecord } from './server-health';
import { ServerVotes } from './server-votes';

const voter = (id: string, port: number): PeerStatus => ({
  id,
  address: `127.0.0.1:${port}`,
  suffrage: 'voter',
  matchIndex: 1000,
  lastContactMs: 10,
});
const server = (name: string, rpcPort: number) => serverMember({ name, id: `${name}-id`, rpcPort });

/** A cluster led by `a-id`; changes take effect at once. */
class Group {
  readonly changes: MembershipChange[] = [];
  peers: PeerStatus[] = [voter('a-id', 1)];
  refusing = false;
  readonly transfers: string[] = [];
  /** The last index of a new learner. */
  matchIndex = 0;

  status(): NodeStatus {
    return { id: 'a-id', role: 'leader', lastIndex: 1000, peers: this.peers } as unknown as NodeStatus;
  }

  async changeMembership(changes: readonly MembershipChange[]): Promise<MembershipOutcome> {
    this.changes.push(...changes);
    if (this.refusing) return { kind: 'refused', reason: 'busy', retryable: true };
    for (const change of changes) this.apply(change);
    return { kind: 'changed', index: 1 };
  }

  async transferLeadership(to: string): Promise<TransferOutcome> {
    this.transfers.push(to);
    return { kind: 'refused', reason: 'busy' };
  }

  private apply(change: MembershipChange): void {
    const id = 'server' in change ? change.server.id : change.id;
    const known = this.peers.find((peer) => peer.id === id);
    this.peers = this.peers.filter((peer) => peer !== known);
    if (change.kind === 'remove') return;
    const suffrage = change.kind === 'addLearner' ? 'learner' : 'voter';
    const address = 'server' in change ? change.server.address : known!.address;
    this.peers.push({ id, address, suffrage, matchIndex: this.matchIndex, lastContactMs: 10 });
  }
}

describe('Raft peers', () => {
  let world: DutyWorld;
  let group: Group;
  let duty: MaintainPeers;
  let settings: AutopilotSettings;
  let health: ServerHealthRecord;
  beforeEach(() => {
    world = new DutyWorld();
    group = new Group();
    settings = { ...autopilotDefaults, serverStabilizationMs: 0 };
    health = new ServerHealthRecord(world.clock, () => settings);
    const votes = new ServerVotes(health, () => settings, world.machine.view);
    duty = new MaintainPeers(group, world.members, world.collaborators, health, votes);
  });
  afterEach(async () => {
    duty.end();
    await world.members.stop();
  });
  const voters = (): string[] => group.peers.filter(({ suffrage }) => suffrage === 'voter').map(({ id }) => id);

  it('keep their address while a copy of their data directory runs on another machine', async () => {
    await world.join(server('a', 1));
    await world.join(server('b', 2));
    group.peers = [voter('a-id', 1), voter('b-id', 2)];
    duty.begin();
    world.pool.set(serverMember({ name: 'copy', id: 'b-id', rpcPort: 3 }));
    await world.settle(1_000);
    expect(group.changes).toEqual([]);
    expect(world.members.serverById('b-id', '127.0.0.1:2')?.name).toBe('b');
  });

  it('lose the last server of Consul after a cutover', async () => {
    await world.join(server('a', 1));
    const former = server('b', 2);
    world.pool.set({ ...former, tags: { ...former.tags, build: '1.22.7:abc' } });
    group.peers = [voter('a-id', 1), voter('b-id', 2), voter('unknown-id', 3)];
    await world.settle();
    duty.begin();
    await world.settle(1_000);
    expect(voters()).toEqual(['a-id', 'unknown-id']);
  });

  it('are added as learners, and become voters when they have caught up', async () => {
    await world.join(server('a', 1));
    duty.begin();
    world.pool.set(server('b', 2));
    await world.settle();
    expect(group.peers.map(({ id, suffrage }) => `${id} ${suffrage}`)).toEqual(['a-id voter', 'b-id learner']);
    group.peers = group.peers.map((peer) => ({ ...peer, matchIndex: 900 }));
    await world.settle(1_000);
    expect(voters()).toEqual(['a-id', 'b-id']);
  });

  it('do not become voters before their first acknowledgement, even if the log is short', async () => {
    settings = { ...settings, maxTrailingLogs: 5_000 };
    await world.join(server('a', 1));
    duty.begin();
    world.pool.set(server('b', 2));
    await world.settle(1_000);
    expect(voters()).toEqual(['a-id']);
    group.peers = group.peers.map((peer) => ({ ...peer, matchIndex: 1 }));
    await world.settle(1_000);
    expect(voters()).toEqual(['a-id', 'b-id']);
  });

  it('become voters after they were healthy without interruption for ServerStabilizationTime', async () => {
    settings = { ...settings, serverStabilizationMs: 10_000 };
    group.matchIndex = 1000;
    await world.join(server('a', 1));
    duty.begin();
    world.pool.set(server('b', 2));
    await world.settle(8_000);
    expect([voters(), health.of('b-id')?.healthy]).toEqual([['a-id'], true]);
    group.peers = group.peers.map((peer) => (peer.id === 'b-id' ? { ...peer, lastContactMs: 300 } : peer));
    await world.settle(1_000);
    expect(health.of('b-id')).toMatchObject({ healthy: false, lastContactMs: 300 });
    group.peers = group.peers.map((peer) => ({ ...peer, lastContactMs: 10 }));
    await world.settle(9_000);
    expect(voters()).toEqual(['a-id']);
    await world.settle(3_000);
    expect(voters()).toEqual(['a-id', 'b-id']);
  });

  it('are unhealthy when they lag behind, or gossip reports them failed', async () => {
    group.peers.push(voter('b-id', 2), { ...voter('c-id', 3), matchIndex: 700 });
    await world.join(server('a', 1), server('b', 2), server('c', 3));
    duty.begin();
    world.pool.setStatus('b', 'failed');
    await world.settle(1_000);
    expect(['a-id', 'b-id', 'c-id'].map((id) => health.of(id)?.healthy)).toEqual([true, false, false]);
    settings = { ...settings, maxTrailingLogs: 300 };
    await world.settle(1_000);
    expect(health.of('c-id')?.healthy).toBe(true);
  });

  it('are removed when they leave or gossip has reaped them, and stay when they fail', async () => {
    group.peers.push(voter('b-id', 2), voter('c-id', 3), voter('d-id', 4));
    await world.join(server('a', 1), server('b', 2), server('c', 3), server('d', 4));
    duty.begin();
    world.pool.setStatus('b', 'left');
    world.pool.setStatus('c', 'failed');
    world.pool.reap('d');
    await world.settle(60_000);
    expect(voters()).toEqual(['a-id', 'c-id']);
  });

  it('are servers of this datacenter only', async () => {
    const elsewhere = server('b', 2);
    await world.join(server('a', 1), { ...elsewhere, tags: { ...elsewhere.tags, dc: 'dc2' } });
    duty.begin();
    await world.settle(5_000);
    expect(group.changes).toEqual([]);
  });

  it('are changed again one second after a refusal', async () => {
    group.refusing = true;
    await world.join(server('a', 1), server('b', 2));
    duty.begin();
    await world.settle();
    expect(group.changes).toHaveLength(1);
    group.refusing = false;
    await world.settle(1_000);
    expect(group.peers).toHaveLength(2);
  });

  it('vote once in each redundancy zone, as soon as the catalog knows their metadata', async () => {
    settings = { ...settings, redundancyZoneTag: 'zone' };
    group.matchIndex = 1000;
    const label = (name: string, zone: string): void =>
      world.apply({
        type: 'register',
        node: {
          ...{ id: `${name}-id`, node: name, address: '' },
          datacenter: 'dc1',
          taggedAddresses: null,
          meta: { zone },
        },
        ...{ skipNodeUpdate: false, checks: [] },
      });
    label('a', 'x');
    await world.join(server('a', 1), server('b', 2), server('c', 3), server('d', 4));
    duty.begin();
    await world.settle(3_000);
    expect([voters(), group.peers.length]).toEqual([['a-id'], 4]);
    for (const [name, zone] of ['bx', 'cy', 'dz']) label(name!, zone!);
    await world.settle(3_000);
    expect(voters()).toEqual(['a-id', 'c-id', 'd-id']);
    world.pool.setStatus('a', 'failed');
    world.pool.setStatus('c', 'left');
    await world.settle(3_000);
    expect(group.peers.map(({ id }) => id)).not.toContain('c-id');
  });

  it('are led by one that keeps its vote; a transfer that fails is repeated after half a minute', async () => {
    group.peers.push(voter('b-id', 2), voter('c-id', 3));
    const own = server('a', 1);
    await world.join({ ...own, tags: { ...own.tags, read_replica: '1' } }, server('b', 2), server('c', 3));
    duty.begin();
    await world.settle(20_000);
    expect(group.transfers).toEqual(['b-id']);
    await world.settle(11_000);
    expect(group.transfers).toEqual(['b-id', 'b-id']);
  });

  it('are changed one after the other', () => {
    const status = group.status();
    const gossip = [server('a', 1), server('b', 2), server('c', 3)].map((each) => ({
      ...{ id: each.tags.id!, name: each.name, status: 'alive' as const, datacenter: 'dc1' },
      ...{ rpcAddress: `127.0.0.1:${each.tags.port}`, bootstrap: false, bootstrapExpect: 0, version: [1, 22] as const },
    }));
    expect(nextStep(status, gossip, new Set(), () => undefined)).toEqual({
      kind: 'change',
      changes: [{ kind: 'addLearner', server: { id: 'b-id', address: '127.0.0.1:2' } }],
    });
  });

  it('are replaced in one step when a server returns to its address without its data', async () => {
    group.peers.push({ ...voter('old-id', 2), lastContactMs: 5_000 });
    await world.join(server('a', 1), server('b', 2));
    duty.begin();
    await world.settle();
    expect(group.changes.slice(0, 2)).toEqual([
      { kind: 'remove', id: 'old-id' },
      { kind: 'addLearner', server: { id: 'b-id', address: '127.0.0.1:2' } },
    ]);
  });

  it('stay while they answer, though old gossip names an earlier server at their address', async () => {
    group.peers.push(voter('b-id', 2), voter('c-id', 3));
    await world.join(server('a', 1), server('b', 2), server('c', 3));
    duty.begin();
    world.pool.set(serverMember({ name: 'b', id: 'earlier-id', rpcPort: 2 }));
    await world.settle(60_000);
    expect(group.changes).toEqual([]);
  });

  it('keep the vote of one whose address another server has now', async () => {
    group.peers.push(voter('b-id', 2), voter('c-id', 3));
    await world.join(server('a', 1), server('b', 3));
    duty.begin();
    await world.settle(60_000);
    expect(voters().sort()).toEqual(['a-id', 'b-id', 'c-id']);
    world.pool.set(server('c', 2));
    await world.settle();
    expect(group.peers.map(({ id, address }) => `${id} ${address}`).sort()).toEqual([
      'a-id 127.0.0.1:1',
      'b-id 127.0.0.1:3',
      'c-id 127.0.0.1:2',
    ]);
  });

  it('are known by their newest address', async () => {
    group.peers.push(voter('b-id', 2));
    await world.join(server('a', 1), server('b', 22));
    duty.begin();
    await world.settle();
    expect(group.changes[0]).toEqual({ kind: 'addVoter', server: { id: 'b-id', address: '127.0.0.1:22' } });
  });
});
