import { NAMESPACE, TOKENS, withCluster } from '../outside-jest';

/** The round trips of a request at a client agent whose server is a follower: when the agent is quiet, and when it is busy. */
const ROUND_TRIPS = {
  write: [3, 2],
  'session renewal': [3, 1],
  'write that wakes a watcher': [3, 3],
  'default read': [2, 1],
  'default read of a new topic': [2, 2],
  'forwarded default read': [2, 2],
  'stale read': [1, 0],
  'stale read of a new topic': [1, 1],
  'forwarded stale read': [1, 1],
  'forwarded prepared query': [2, 2],
  'cached read': [0, 0],
  'leader status': [1, 1],
  'agent read': [0, 0],
  DNS: [0, 0],
  'prepared query by DNS': [0, 0],
};

test('each kind of request takes its number of round trips', () =>
  withCluster({ seed: 1, clientAgents: 1 }, async (cluster) => {
    const { network, timeline } = cluster;
    const [agent] = cluster.clientAgents;
    const leader = await cluster.leader();
    const repairs = [network.cut(agent.machine, leader.machine), network.cut(leader.machine, agent.machine)];
    await timeline.sleep(10_000);
    for (const repair of repairs) repair();
    await timeline.sleep(10_000);
    // A packet takes 1 ms between two machines, and nothing else takes any time.
    network.latencyMs = () => 1;
    for (const { machine } of cluster.agents) machine.disk.latencyMs = () => 0;
    const requests = await requestsAt(cluster, agent);
    const counts = {};
    for (const pauseMs of [1_100, 20])
      for (const [kind, send] of Object.entries(requests)) {
        const times = [];
        for (const endMs = timeline.nowMs + (pauseMs > 20 || kind === 'write' ? 5_000 : 700); timeline.nowMs < endMs;) {
          await timeline.sleep(pauseMs);
          const startMs = timeline.nowMs;
          const { beganMs = startMs } = (await send()) ?? {};
          times.push(timeline.nowMs - beganMs);
        }
        const [, median] = times.slice(-3).toSorted((a, b) => a - b);
        // The way between the application and its agent does not count, and HTTP also connects.
        (counts[kind] ??= []).push(Math.round(median) / 2 - (kind.includes('DNS') ? 1 : 1.5));
      }
    expect(counts).toEqual(ROUND_TRIPS);
  }));

test('without ACLs, a client agent takes no fence for a prepared query that fails over', () => {
  const settings = { limits: { request_limits: { mode: 'enforcing', read_rate: 5 } } };
  return withCluster({ seed: 1, servers: 1, clientAgents: 1, hasAcls: false, settings }, async (cluster) => {
    const [server, agent] = cluster.agents;
    await cluster.json(server, 'POST /query', { Name: 'far', Service: { Service: 'none', Failover: { NearestN: 2 } } });
    for (let count = 0; count < 100; count++) {
      await cluster.timeline.sleep(250);
      expect((await cluster.ask(agent, 'GET /query/far/execute')).status).toBe(200);
    }
  });
});

async function requestsAt(cluster, agent) {
  const { clients } = cluster;
  const http = async (line, body?) => {
    const [method, path] = line.split(' ');
    const response = await clients.http(agent, { method, path, body, token: TOKENS.application });
    expect([line, response.status]).toEqual([line, 200]);
    return response;
  };
  const resolve = async (name) => expect((await clients.resolve(agent, name)).addresses).not.toEqual([]);
  const { ID } = JSON.parse((await http('PUT /session/create', { TTL: '1h' })).text);
  await cluster.json(agent, 'POST /query', { Name: 'near', Service: { Service: 'local', Namespace: NAMESPACE } });
  await http('PUT /kv/watched', 'first');
  let { index } = await http('GET /kv/watched');
  let count = 0;
  return {
    write: () => http('PUT /kv/key', `${++count}`),
    'session renewal': () => http(`PUT /session/renew/${ID}`),
    'write that wakes a watcher': async () => {
      const watch = http(`GET /kv/watched?index=${index}`);
      await cluster.timeline.sleep(200);
      const beganMs = cluster.timeline.nowMs;
      [{ index }] = await Promise.all([watch, http('PUT /kv/watched', `${++count}`)]);
      return { beganMs };
    },
    'default read': () => http('GET /kv/key'),
    'default read of a new topic': () => http(`GET /health/service/new-${++count}`),
    'forwarded default read': () => http('GET /acl/token/self'),
    'stale read': () => http('GET /health/service/local?stale'),
    'stale read of a new topic': () => http(`GET /health/service/new-${++count}?stale`),
    'forwarded stale read': () => http('GET /session/list?stale'),
    'forwarded prepared query': () => http('GET /query/near/execute'),
    'cached read': () => http('GET /health/service/local?cached'),
    'leader status': () => http('GET /status/leader'),
    'agent read': () => http('GET /agent/services'),
    DNS: () => resolve(`local.service.${NAMESPACE}.ns.consul`),
    'prepared query by DNS': () => resolve('near.query.consul'),
  };
}
