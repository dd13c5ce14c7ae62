import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  type AgentProcess,
  Child,
  eventually,
  onLinux,
  OPERATOR_BY_DEFAULT,
  ProcessCluster,
  TRIBUNE,
} from '@tribune/testkit';
import { split } from '../../src/links/links';
import { ProxiedLinks } from '../../src/links/proxied-links';

/** A busy machine should cause no election. */
const settings = { performance: { raft_multiplier: 5 } };

/** Runs the scene with a follower and a client agent that `cut` separates from each other and from the other servers. */
async function withCluster(
  scene: (parts: { leader: AgentProcess; isolated: AgentProcess[]; cut: () => void }) => Promise<void>,
) {
  const network = new ProxiedLinks();
  // The relays know an agent by the ID of its one process.
  const cluster = await ProcessCluster.start({
    ...OPERATOR_BY_DEFAULT,
    clientAgents: 1,
    layout: 'combined',
    network,
    settings,
  });
  try {
    // Sessions need the nodes.
    await cluster.registered();
    const leader = await cluster.leader();
    const follower = cluster.followersOf(leader)[0]!;
    const cut = () => {
      for (const one of [cluster.indexOf(follower), 3])
        split(
          network,
          [one],
          [0, 1, 2, 3].filter((i) => i !== one),
        );
    };
    await scene({ leader, isolated: [cluster.clientAgents[0]!, follower], cut });
  } finally {
    await cluster.dispose();
  }
}

/** Starts reads that wait. The result checks how they have ended after the cut. */
async function waitingReads(agent: AgentProcess) {
  await agent.http.put('/v1/kv/watched', 'x');
  const index = (await agent.http.read('/v1/kv/watched')).headers['x-consul-index'];
  let areWaiting = false;
  // On a busy machine, an election can end a read before it waits.
  const wait = async (mode: string) => {
    for (;;) {
      const response = await agent.http.send('GET', `/v1/kv/watched?index=${index}&wait=10m${mode}`);
      if (areWaiting || response.status !== 500) return response;
    }
  };
  const waiting = [wait(''), wait('&consistent')];
  const stream = await fetch(`http://127.0.0.1:${agent.ports.http}/v1/watch?topic=services`);
  const events = stream.text().catch(() => 'broken off');
  await eventually('the reads wait', async () => {
    return (await agent.http.json<{ Watchers: number }>('/v1/kv/watched?watchers')).Watchers >= waiting.length;
  });
  areWaiting = true;
  return async () => {
    expect((await Promise.all(waiting)).map(({ status }) => status)).toEqual([500, 500]);
    expect(await events).toMatch(/event: end\n.*No cluster leader|broken off/);
  };
}

onLinux('further loopback addresses and /proc').test(
  'at agents that are cut off, waiting reads fail, and the work under locks and semaphores ends before the next begins',
  () =>
    withCluster(async ({ leader, isolated, cut }) => {
      const commands: Child[] = [];
      const file = (name: string) => join(leader.folder, name);
      let isOver = false;
      // As in Consul, the command exits if an election fails one of its requests, so it starts again until its work has begun.
      const lock = (agent: AgentProcess, name: string, work: (name: string) => string, ...words: string[]) => {
        const address = `-http-addr=127.0.0.1:${agent.ports.http}`;
        const command = new Child(name, [TRIBUNE, 'lock', address, ...words, work(name)]);
        commands.push(command);
        void command.exited.then(() => isOver || existsSync(file(name)) || lock(agent, name, work, ...words));
      };
      const quiet = (name: string) => `touch ${file(name)}; while test -e ${file(name)}; do sleep 1; done`;
      const stubborn = (name: string) => `trap '' TERM; while touch ${file(name)}; do sleep 0.2; done`;
      const exist = (...names: string[]) =>
        eventually(`${names.join()} run`, async () => names.every((name) => existsSync(file(name))), {
          details: () =>
            [...commands, leader.process].map(({ name, output }) => `${name}: ${output.slice(-2_000)}`).join('\n'),
        });
      try {
        lock(isolated[0]!, 'holder', stubborn, 'mutex');
        for (const [at, agent] of isolated.entries()) lock(agent, `place${at}`, stubborn, '-n=2', 'pool');
        await exist('holder', 'place0', 'place1');
        lock(leader, 'next', quiet, 'mutex');
        for (const at of [0, 1]) lock(leader, `next-place${at}`, quiet, '-n=2', 'pool');
        const ends = [];
        for (const agent of isolated) ends.push(await waitingReads(agent));
        cut();
        for (const expectEnd of ends) await expectEnd();
        await exist('next', 'next-place0', 'next-place1');
        const touchedMs = (name: string) => statSync(file(name)).mtimeMs;
        // Work that still ran would touch its file again in this time.
        await sleep(1_000);
        expect(touchedMs('holder')).toBeLessThan(touchedMs('next'));
        // The two places can become free at different times.
        const timesOf = (name: string) => [touchedMs(`${name}0`), touchedMs(`${name}1`)];
        for (const pick of [Math.min, Math.max])
          expect(pick(...timesOf('place'))).toBeLessThan(pick(...timesOf('next-place')));
      } finally {
        isOver = true;
        await Promise.all(commands.map((command) => command.stop('SIGKILL')));
      }
    }),
);
