import { deepStrictEqual, strictEqual } from 'node:assert';
import { Machine } from '../../../machine/machine';
import { SimAgent } from '../../agent';
import type { Drill } from '../drill';
import { expectNoAnonymousAccess } from './anonymous';
import { followChecklist, NEW_MACHINES, startApplication } from './checklist';
import { sectionOf } from './steps';

/** A server returns at once, while gossip suspects it, and after it has failed. */
const ABSENCES_MS = [100, 4_000, 40_000];

/** The guide moves every server to another address, and no request of an application fails. */
export const changingAddresses: Drill = {
  cluster: NEW_MACHINES,
  async run(cluster) {
    const step = sectionOf('servers', "Change a server's address");
    const { timeline, network, clients } = cluster;
    const agent = cluster.clientAgents[0]!;
    const operator = await followChecklist(cluster);
    const application = await startApplication(operator, operator);

    for (const [at, old] of cluster.servers.entries()) {
      await old.stop();
      old.machine.losePower();
      await timeline.sleep(ABSENCES_MS[at]!);
      const machine = new Machine(old.name, network.freeAddress(), timeline, network);
      machine.disk = old.machine.disk;
      const retry_join = operator.agents.filter(({ isServer }) => isServer).map(({ address }) => address);
      const settings = { ...old.settings, ...step(2).settings({ ADDRESS: machine.address }), retry_join };
      const moved = (operator.agents[at] = new SimAgent(machine, true, settings));
      moved.files = old.files;
      moved.start();
      const row = new RegExp(`${old.nodeId} +${machine.address}:8300 +\\w+ +true`);
      await cluster.until('a voter at the new address', async () =>
        row.test(await operator.follow(step(3), {}, agent)),
      );
      await operator.untilHealthy(moved);
    }

    await expectNoAnonymousAccess(operator);
    await application.finish();
    strictEqual((await cluster.json<string[]>(agent, 'GET /status/peers')).length, 3);
    for (const { name, address, failures } of operator.agents) {
      deepStrictEqual((await clients.resolve(agent, `${name}.node.consul`)).addresses, [address]);
      deepStrictEqual(failures, []);
    }
    for (const { machine } of operator.agents) machine.losePower();
  },
};
