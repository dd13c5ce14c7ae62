import { withCluster, withFormerFault } from '../outside-jest';

/** A busy agent reads a key and renews a session just when its server wakes up, and still believes that it leads. */
const askFormerLeader = (servers) =>
  withCluster({ seed: 1, servers, hasAcls: false, clientAgents: 1 }, async (cluster) => {
    const { network, timeline } = cluster;
    const [agent] = cluster.clientAgents;
    const leader = await cluster.leader();
    const followers = cluster.servers.filter((server) => server !== leader);
    const separate = ({ machine }) =>
      followers.flatMap((one) => [network.cut(machine, one.machine), network.cut(one.machine, machine)]);
    const repairs = separate(agent);
    await timeline.sleep(8_000);
    await cluster.insist({ method: 'PUT', path: '/kv/key', body: 'old', token: '' }, agent);
    for (const repair of repairs) repair();
    await timeline.sleep(10_000);
    const { ID } = await cluster.json(agent, 'PUT /session/create', { TTL: '1h', Checks: [] });
    for (let count = 0; count < 100; count++)
      await Promise.all([cluster.json(agent, 'GET /kv/key'), timeline.sleep(50)]);
    leader.process.pause();
    separate(leader);
    const successor = await cluster.leader(followers);
    await cluster.json(successor, 'PUT /kv/key', 'new');
    await cluster.json(successor, `PUT /session/destroy/${ID}`);
    await timeline.sleep(300);
    leader.process.resume();
    const [read, renewal] = await Promise.all([
      cluster.ask(agent, 'GET /kv/key?raw'),
      cluster.ask(agent, `PUT /session/renew/${ID}`),
    ]);
    return { isStale: read.text === 'old', isRenewed: renewal.status === 200 };
  });

test.each([3, 5])(
  'an agent that collects the quorum of %d servers does not believe a former leader',
  async (servers) => {
    expect(await askFormerLeader(servers)).toEqual({ isStale: false, isRenewed: false });
  },
);

test.each([
  ['needs no majority', 'agreeing.length > voters.length / 2', 'agreeing.length > 0'],
  ['ignores the terms', '&& one.term === term', ''],
  ['reuses earlier confirmations', '=> member.share(undefined))', '=> (member.earlier ??= member.share(undefined)))'],
])('that test finds an agent that %s', async (_, text, replacement) => {
  const edits = [['lib/protocol/dist/link/quorum.js', text, replacement]];
  expect(await withFormerFault({ edits }, () => askFormerLeader(3))).toEqual({ isStale: true, isRenewed: true });
});
