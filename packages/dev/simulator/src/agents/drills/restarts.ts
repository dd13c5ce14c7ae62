import { deepStrictEqual, match, ok } from 'node:assert';
import type * as Http from 'node:http';
import { dirname, join } from 'node:path';
import { Machine } from '../../machine/machine';
import { SimAgent } from '../agent';
import type { Cluster } from '../cluster';
import { APPLICATIONS_ADDRESS, DATA_DIR, NAMESPACE, TOKENS } from '../settings';
import { filesOf, restartWith, shipped, timed, type Drill } from './drill';

const FLAKY_PORT = 8081;
const TTL_S = 20;
/** Code takes no virtual time. Loading it takes about the other half of the promised second. */
const PAUSE_MS_MAX = 500;
const DATAGRAMS = join(dirname(require.resolve('@tribune/platform')), 'network/unix-datagram.js');

/** The rows have their indexes, so even a change that is undone shows. */
const SEEN = [
  '/catalog/nodes',
  '/session/list',
  '/kv/?recurse',
  '/health/state/any?ns=*',
  `/health/service/local?ns=${NAMESPACE}`,
];

const seenAt = (cluster: Cluster, witness: SimAgent): Promise<unknown[]> =>
  Promise.all(SEEN.map((path) => cluster.json(witness, `GET ${path}`)));

async function lockAt(cluster: Cluster, agent: SimAgent): Promise<void> {
  const { ID } = await cluster.json<{ ID: string }>(agent, 'PUT /session/create');
  await cluster.json(agent, `PUT /kv/${agent.name}?acquire=${ID}`);
}

/** Gives an agent a lock, and the kinds of checks whose status it cannot see again at once. */
async function equip(cluster: Cluster, agent: SimAgent, witness: SimAgent): Promise<void> {
  const checks = [
    { Name: 'beat', TTL: `${TTL_S}s` },
    { Name: 'alias', AliasNode: witness.name },
    {
      Name: 'flaky',
      HTTP: `http://${APPLICATIONS_ADDRESS}:${FLAKY_PORT}/`,
      Interval: '10s',
      FailuresBeforeCritical: 2,
    },
  ];
  for (const check of checks) await cluster.json(agent, 'PUT /agent/check/register', check);
  await lockAt(cluster, agent);
}

/** A restart changes nothing that another node reads, even if it takes most of a minute. */
export const invisibleRestart: Drill = {
  cluster: {},
  async run(cluster) {
    const { timeline, applications } = cluster;
    const [agent, witness] = cluster.clientAgents as [SimAgent, SimAgent];
    let failures = 0;
    applications
      .require<typeof Http>('node:http')
      .createServer({})
      .on('request', (_request, response) => response.writeHead(failures-- > 0 ? 500 : 200).end())
      .listen({ port: FLAKY_PORT });
    const leader = await cluster.leader();
    const beat = (): Promise<void> => cluster.json(agent, 'PUT /agent/check/pass/beat');
    await equip(cluster, agent, witness);
    await lockAt(cluster, leader);
    await beat();
    await timeline.sleep(12_000);
    await beat();
    const before = await seenAt(cluster, witness);
    deepStrictEqual(await cluster.json(witness, 'GET /health/state/critical'), []);
    await Promise.all(
      [agent, leader].map(async (one) => {
        await one.stop('SIGQUIT');
        await timeline.sleep(timeline.between(one === agent ? TTL_S * 1000 : 0, 45_000));
        if (one === agent) failures = 1;
        one.start();
        await timeline.sleep(3_000);
        while (one === agent && failures > -2) await beat().then(() => timeline.sleep(5_000));
      }),
    );
    await beat();
    deepStrictEqual(await seenAt(cluster, witness), before);
  },
};

/** SIGTERM still makes a client agent leave, and an agent that does not return from a restart fails. */
export const visibleShutdown: Drill = {
  cluster: { servers: 1, hasAcls: false, settings: { leave_on_terminate: undefined } },
  async run(cluster) {
    const [server, leaving, lost] = cluster.agents as [SimAgent, SimAgent, SimAgent];
    const read = async (path: string): Promise<string> => (await cluster.ask(server, `GET ${path}`)).text;
    await cluster.until('all nodes', async () => (await read('/health/state/passing')).split('serfHealth').length > 3);
    for (const agent of [leaving, lost]) await lockAt(cluster, agent);
    // The announcement of an earlier restart must not outlast it.
    await leaving.stop('SIGQUIT');
    await restartWith(cluster, leaving);
    await cluster.timeline.sleep(3_000);
    ok(!(await read('/agent/members')).includes('restarts'), 'the restart is still announced');
    await Promise.all([leaving.stop(), lost.stop('SIGQUIT')]);
    await cluster.until('the leave', async () => !(await read('/catalog/nodes')).includes(leaving.name), 2_000);
    await cluster.until('the end of all sessions', async () => (await read('/session/list')).trim() === '[]', 75_000);
    match(await read(`/health/node/${lost.name}`), /critical/);
  },
};

/** A client that waits where systemd would hold its connection gets no error from a restart, and waits only briefly. */
export const shortPause: Drill = {
  cluster: { clientAgents: 1 },
  async run(cluster) {
    const { timeline, clients } = cluster;
    const agent = cluster.clientAgents[0]!;
    const request = { path: '/health/service/local', token: TOKENS.application };
    await cluster.insist(request, agent);
    await timeline.sleep(timeline.between(1_000, 10_000));
    const restart = agent.stop('SIGQUIT').then(async () => {
      // The new process could listen before it has rejoined.
      for (const server of cluster.servers) server.process.pause();
      agent.start();
      await timeline.sleep(timeline.between(50, 150));
      for (const server of cluster.servers) server.process.resume();
    });
    const read = async (): Promise<void> => {
      const { status, text } = await clients.http(agent, request);
      if (status === 0) return timeline.sleep(10).then(read);
      ok(status === 200 && text.includes(agent.address), `a read gets ${status} ${text.slice(0, 200)}`);
    };
    for (const endMs = timeline.nowMs + 3_000; timeline.nowMs < endMs; await timeline.sleep(50)) {
      const [, tookMs] = await timed(cluster, read());
      ok(tookMs <= PAUSE_MS_MAX, `a read takes ${tookMs} ms`);
    }
    await restart;
  },
};

/** Lists the files below a directory of an agent's disk, each with its content. */
function filesBelow(files: ReturnType<typeof filesOf>, directory: string): (readonly [string, Buffer])[] {
  return files.readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    return files.statSync(path).isDirectory() ? filesBelow(files, path) : [[path, files.readFileSync(path)] as const];
  });
}

/** A client agent that returns with a copy of its files at another address, as in a new pod, changes only its node's address. */
export const movedRestart: Drill = {
  cluster: { servers: 1 },
  async run(cluster) {
    const { timeline, network } = cluster;
    const [agent, witness] = cluster.clientAgents as [SimAgent, SimAgent];
    const address = '10.0.3.1';
    const seen = (): Promise<unknown[]> =>
      Promise.all(
        ['/session/list', '/kv/?recurse', '/health/state/any?ns=*'].map((path) => cluster.json(witness, `GET ${path}`)),
      );
    await cluster.json(agent, 'PUT /agent/check/register', { Name: 'beat', TTL: '10m', Status: 'passing' });
    await lockAt(cluster, agent);
    await timeline.sleep(12_000);
    const before = await seen();
    await agent.stop('SIGQUIT');
    const moved = new SimAgent(new Machine(agent.name, address, timeline, network), false, {
      ...agent.settings,
      bind_addr: address,
    });
    const [from, to] = [agent, moved].map(({ machine }) =>
      machine.spawn().require<ReturnType<typeof filesOf>>('node:fs'),
    );
    for (const [path, content] of filesBelow(from!, DATA_DIR)) {
      to!.mkdirSync(dirname(path), { recursive: true });
      to!.writeFileSync(path, content);
    }
    agent.machine.losePower();
    await timeline.sleep(timeline.between(1_000, 45_000));
    moved.files = agent.files;
    moved.start();
    try {
      await timeline.sleep(15_000);
      match((await cluster.ask(witness, `GET /catalog/node/${agent.name}`)).text, /"Address": ?"10\.0\.3\.1"/);
      deepStrictEqual([moved.failures, await seen()], [[], before]);
    } finally {
      moved.machine.losePower();
    }
  },
};

/** The watchdog of the shipped unit gets its messages in time, also without servers, and none while the event loop hangs. */
export const watchdog: Drill = {
  cluster: { servers: 1, clientAgents: 1, hasAcls: false },
  async run(cluster) {
    const { timeline } = cluster;
    const [server, agent] = cluster.agents as [SimAgent, SimAgent];
    const limitMs = Number(/^WatchdogSec=(\d+)$/m.exec(shipped('systemd/tribune.service'))![1]) * 1000;
    let fedMs = -Infinity;
    class UnixDatagram {
      send(message: Buffer): void {
        if (String(message) === 'WATCHDOG=1') fedMs = timeline.nowMs;
      }
      close(): void {}
    }
    server.machine.losePower();
    await agent.stop('SIGQUIT');
    agent.start();
    Object.assign(agent.process.require<NodeJS.Process>('node:process').env, {
      NOTIFY_SOCKET: '@systemd',
      WATCHDOG_USEC: `${limitMs * 1000}`,
    });
    Object.assign(agent.process.require<object>(DATAGRAMS), { UnixDatagram });
    for (let seconds = timeline.between(60, 90); seconds > 0; seconds--) {
      await timeline.sleep(1_000);
      ok(timeline.nowMs - fedMs < limitMs / 2, 'a running agent does not feed the watchdog');
    }
    agent.process.pause();
    await timeline.sleep(limitMs);
    ok(timeline.nowMs - fedMs >= limitMs, 'a hung agent feeds the watchdog');
  },
};
