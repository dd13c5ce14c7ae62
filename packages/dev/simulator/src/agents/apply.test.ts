import type { SimAgent } from './agent';
import type { Cluster } from './cluster';
import { NAMESPACE, TOKENS, withCluster } from './outside-jest';

const token = TOKENS.operator;

/** Every object of the directory carries the version. */
const directoryOf = (version: string) => ({
  Keys: ['a', 'b'].map((name) => ({ Key: `applied/${name}`, Value: btoa(version) })),
  ConfigEntries: [{ Kind: 'service-defaults', Name: 'applied', Meta: { version } }],
  Policies: [{ Name: 'applied', Description: version }],
  Roles: [{ Name: 'applied', Description: version, Policies: [{ Name: 'applied' }] }],
});

const READS = [
  '/kv/applied/a',
  '/kv/applied/b',
  '/config/service-defaults/applied',
  '/acl/policy/name/applied',
  '/acl/role/name/applied',
];

async function versionsIn(cluster: Cluster): Promise<Set<string>> {
  const versions = new Set<string>();
  for (const path of READS) {
    const { text } = await cluster.insist({ path: `${path}?ns=${NAMESPACE}&raw`, token });
    versions.add(/v\d+-\d/.exec(text)![0]);
  }
  return versions;
}

/** Makes a plan, and returns the function that applies it. */
async function planned(cluster: Cluster, version: string) {
  const body = directoryOf(version);
  const { text } = await cluster.insist({ method: 'POST', path: `/plan/applied?ns=${NAMESPACE}`, token, body });
  const path = `/apply/applied?ns=${NAMESPACE}&plan=${(JSON.parse(text) as { ID: string }).ID}`;
  return async (agent: SimAgent) => ({
    version,
    ...(await cluster.clients.http(agent, { method: 'PUT', path, token, body })),
  });
}

test('of several applies that were planned together, at most one is written, and whole, although the leader fails', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { agents, servers, timeline } = cluster;
    let current = '';
    for (const [round, failureMs] of [Infinity, 2, 5].entries()) {
      const applies = await Promise.all(agents.map((_, at) => planned(cluster, `v${round}-${at}`)));
      const { text: address } = await cluster.insist({ path: '/status/leader', token });
      const leader = servers.find(({ machine }) => address.includes(machine.address))!;
      if (round > 0) timeline.after(failureMs, () => leader.machine.losePower());
      const outcomes = await Promise.all(applies.map((apply, at) => apply(agents[at]!)));
      await timeline.sleep(1_000);
      if (round > 0) leader.start();
      await timeline.sleep(10_000);
      const versions = [...(await versionsIn(cluster))];
      const written = outcomes.filter(({ status }) => status === 200).map(({ version }) => version);
      const unknown = outcomes.filter(({ status }) => ![200, 409].includes(status)).map(({ version }) => version);
      expect(versions).toHaveLength(1);
      if (written.length > 0 || round === 0) expect(written).toEqual(versions);
      else expect([current, ...unknown]).toContain(versions[0]);
      current = versions[0]!;
    }

    // The history of a restarted server is enough for an undo through a client agent.
    const [agent] = cluster.clientAgents;
    await cluster.insist(
      { method: 'PUT', path: `/apply/applied?ns=${NAMESPACE}`, token, body: directoryOf('v9-0') },
      agent,
    );
    for (const { machine } of servers) machine.losePower();
    await timeline.sleep(1_000);
    for (const server of servers) server.start();
    await timeline.sleep(15_000);
    await cluster.insist({ method: 'PUT', path: `/apply/applied?ns=${NAMESPACE}&undo=last`, token }, agent);
    expect(await versionsIn(cluster)).toEqual(new Set([current]));
  }));
