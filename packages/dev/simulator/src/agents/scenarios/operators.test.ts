import type { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { DATA_DIR, withCluster } from '../outside-jest';

// Otherwise dead servers are removed automatically.
const autopilot = { cleanup_dead_servers: false, server_stabilization_time: '1s' };
const CLUSTER = { seed: 1, hasAcls: false, clientAgents: 1, settings: { autopilot } };

/** What an operator does with the command line, through the client agent unless another agent is given. */
function operatorOf(cluster: Cluster) {
  const tribune = (line: string, at = cluster.clientAgents[0]!) => cluster.command(at, line);
  const output = async (line: string, at?: SimAgent): Promise<string> => {
    const { code, printed } = await tribune(line, at);
    if (code !== 0) throw new Error(printed);
    return printed.trimEnd();
  };
  const peers = async (at?: SimAgent) => {
    const [head, ...lines] = (await output('operator raft list-peers', at)).split('\n');
    expect(head).toMatch(/^Node +ID +Address +State +Voter +RaftProtocol +Commit Index +Trails Leader By$/);
    return lines.map((line) => {
      const [name, id, address, state, voter] = line.split(/ +/);
      return { name, id, address, isLeader: state === 'leader', isVoter: voter === 'true' };
    });
  };
  const allVote = () =>
    cluster.until('three voters', async () => {
      const rows = await peers();
      return (
        rows.length === 3 && cluster.servers.every(({ nodeId }) => rows.some((row) => row.id === nodeId && row.isVoter))
      );
    });
  return { tribune, output, peers, allVote };
}

async function replace(cluster: Cluster, servers: readonly SimAgent[]): Promise<void> {
  for (const { machine } of servers) machine.replaceDisk();
  await cluster.timeline.sleep(1);
  for (const server of servers) server.start();
}

test('an operator lists the peers and transfers leadership through any agent, and replaces a lost server', () =>
  withCluster(CLUSTER, async (cluster) => {
    const { tribune, output, peers, allVote } = operatorOf(cluster);
    await allVote();
    const rows = cluster.servers.map(({ name, address }) => ({ name, address: `${address}:8300`, isVoter: true }));
    expect((await peers()).sort((a, b) => a.name!.localeCompare(b.name!))).toMatchObject(rows);

    const first = await cluster.leader();
    const [next, gone] = cluster.servers.filter((server) => server !== first) as [SimAgent, SimAgent];
    expect(await output(`operator raft transfer-leader -id=${next.nodeId}`)).toBe('Success');
    for (const server of cluster.servers)
      expect((await peers(server)).find((row) => row.isLeader)?.id).toBe(next.nodeId);
    expect(await tribune('operator raft transfer-leader -id=nobody')).toMatchObject({ code: 1 });

    await output('kv put before before');
    const id = gone.nodeId;
    gone.process.kill();
    // A server that gossip reports alive would be added again.
    for (const other of [first, next])
      await cluster.until(`${other.name} finds it failed`, async () =>
        new RegExp(`^${gone.name} .* failed `, 'm').test(await output('members', other)),
      );
    expect(await output(`operator raft remove-peer -id=${id}`)).toBe(`Removed peer with id "${id}"`);
    expect((await peers(first)).map((row) => row.id)).not.toContain(id);
    expect(await tribune(`operator raft remove-peer -id=${id}`)).toMatchObject({
      code: 1,
      printed: expect.stringContaining('was not found in the Raft configuration'),
    });
    await replace(cluster, [gone]);
    await allVote();
    expect(gone.nodeId).not.toBe(id);
    expect(await output('kv get before', gone)).toBe('before');
  }));

test.each(['combined', 'apart'])('with one of three servers dead, only -force ends the quorum (%s)', (layout) =>
  withCluster({ ...CLUSTER, layout }, async (cluster) => {
    const { tribune, output, peers, allVote } = operatorOf(cluster);
    await allVote();
    const leader = await cluster.leader();
    const [healthy, dead] = cluster.servers.filter((server) => server !== leader) as [SimAgent, SimAgent];
    const remove = (server: SimAgent, flag = '') => `operator raft remove-peer -id=${server.nodeId}${flag}`;
    // The first request arrives before anybody has missed the server.
    dead.process.kill();
    for (const [target, at] of [[healthy, leader], [healthy], [leader, healthy]])
      expect(await tribune(remove(target), at)).toMatchObject({
        code: 1,
        printed: expect.stringMatching(`409.*${target.name} would end the quorum.*remove ${dead.name} first`),
      });
    await output(`force-leave -prune ${healthy.name}`, leader);
    await cluster.timeline.sleep(30_000);
    await output('kv put still works');
    expect(await peers()).toHaveLength(3);

    await tribune(remove(healthy, ' -force'));
    expect(await tribune('kv put no more')).toMatchObject({ code: 1 });
    dead.start();
    await cluster.until('writes', async () => (await tribune('kv put once more')).code === 0);
  }),
);

test('with one of three servers dead, another can leave, and then a healthy one can be removed', () =>
  withCluster({ ...CLUSTER, settings: { autopilot, leave_on_terminate: true } }, async (cluster) => {
    const { tribune, output, peers, allVote } = operatorOf(cluster);
    await allVote();
    const leader = await cluster.leader();
    const [leaving, dead] = cluster.servers.filter((server) => server !== leader) as [SimAgent, SimAgent];
    dead.process.kill();
    await cluster.timeline.sleep(2_000);
    await leaving.stop();
    expect(leaving.hasPrinted(/left the cluster/)).toBe(true);
    await cluster.timeline.sleep(20_000);
    dead.start();
    await cluster.until(
      'two peers',
      async () => (await tribune('kv put a b')).code === 0 && (await peers()).length === 2,
    );
    const follower = (await peers()).find(({ isLeader }) => !isLeader)!;
    expect(await output(`operator raft remove-peer -id=${follower.id}`)).toMatch(/^Removed/);
  }));

test('an operator recovers a datacenter with peers.json after two servers are lost', () =>
  withCluster(CLUSTER, async (cluster) => {
    const { output, peers, allVote } = operatorOf(cluster);
    const [survivor, ...lost] = cluster.servers as [SimAgent, SimAgent, SimAgent];
    await output('kv put kept kept');
    expect(await output('kv get kept', survivor)).toBe('kept');
    const { id, address } = (await peers(survivor)).find(({ name }) => name === survivor.name)!;
    for (const { process } of cluster.servers) process.kill();
    await cluster.timeline.sleep(1);
    expect(survivor.nodeId).toBe(id);
    survivor.files = { [`${DATA_DIR}/raft/peers.json`]: JSON.stringify([{ id, address, non_voter: false }]) };
    survivor.start();
    await cluster.leader([survivor]);
    expect(survivor.hasPrinted(/recovering a lost quorum/)).toBe(true);
    // The client may still report the dead servers as alive; they are then added without a vote.
    const voters = (await peers(survivor)).filter(({ isVoter }) => isVoter);
    expect(voters).toEqual([{ name: survivor.name, id, address, isLeader: true, isVoter: true }]);
    expect(await output('kv get kept')).toBe('kept');
    await replace(cluster, lost);
    await allVote();
    for (const server of lost) expect(await output('kv get kept', server)).toBe('kept');
  }));
