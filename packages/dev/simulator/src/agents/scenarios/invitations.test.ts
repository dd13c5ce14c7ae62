import { dirname, join } from 'node:path';
import { withCluster } from '../outside-jest';

const CLI = join(__dirname, '../../../../../cli/dist/run.js');
const CONFIG = join(dirname(CLI), '../../lib/config/dist/index.js');
const HOUR_MS = 3_600_000;

const textOf = ({ machine }, path) => machine.disk.find(path).read().toString();

/** Runs the command on the agent's machine. The agent then has the configuration that it has written. */
async function onMachine(agent, verb, argument) {
  let printed = '';
  const print = (text) => void (printed += `${text}\n`);
  const command = agent.machine.spawn();
  const argv = ['cluster', verb, '-config-dir=/tmp/config', `-node=${agent.name}`, `-bind=${agent.address}`, argument];
  const code = await command.later(0, () => command.require(CLI).run(argv, { env: {}, print, printError: print }));
  if (code === 0) {
    const { tree } = command
      .require(CONFIG)
      .readSource({ format: 'hcl', text: textOf(agent, '/tmp/config/cluster.hcl') });
    // The simulator has no HTTPS, and its requests come from another machine.
    agent.settings = { ...tree, ports: { https: -1 }, client_addr: '0.0.0.0' };
  }
  command.kill();
  return printed;
}

test('a cluster is founded and joined through power failures, its invitations expire, and it starts after months', () =>
  withCluster({ seed: 1, layout: 'combined', hasTls: false, isUnstarted: true }, async (cluster) => {
    const { agents, timeline, clients, applications } = cluster;
    const [first, second, third, web, late] = agents;
    const skip = (ms) => [...agents, applications].forEach(({ machine }) => machine.host.skewClock(ms));
    const printed = await onMachine(first, 'init', '-token-sink-file=/tmp/management.token');
    const [forSecond, forThird, forClients] = printed.match(/^tribune1_\S+$/gm) ?? [printed];
    const token = textOf(first, '/tmp/management.token').trim();
    const write = async (agent) =>
      (await clients.http(agent, { method: 'PUT', path: '/kv/color', token })).status === 200;

    for (let afterMs = 20; afterMs < 1_000; afterMs *= 1.5) {
      first.start();
      await timeline.sleep(afterMs);
      first.machine.losePower();
      await timeline.sleep(1);
    }
    first.start();
    for (const [agent, invitation] of [
      [second, forSecond],
      [third, forThird],
      [web, forClients],
    ]) {
      expect(await onMachine(agent, 'join', invitation)).toContain(`${agent.name} is a`);
      agent.machine.losePower();
      await timeline.sleep(1);
      agent.start();
    }
    await timeline.sleep(30_000);
    first.machine.losePower();
    await cluster.until('a write without the founder', () => write(web));
    first.start();

    skip(25 * HOUR_MS);
    await timeline.sleep(10_000);
    expect(await onMachine(late, 'join', forClients)).toContain('the invitation has expired');

    const members = [first, second, third, web];
    for (const { machine } of members) machine.losePower();
    skip(200 * 24 * HOUR_MS);
    await timeline.sleep(1);
    for (const agent of members) agent.start();
    for (const agent of members) await cluster.until(`a write through ${agent.name}`, () => write(agent));
  }));
