import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { AgentProcess, eventually, onLinux } from '@tribune/testkit';

const KILL = `process.kill(process.pid, 'SIGKILL');`;

let agent;
afterEach(async () => {
  await agent.process.stop('SIGTERM');
  await agent.dispose();
});

/** Starts a server with two API workers. Each runs `code` first, in which `worker.id` counts the starts of all workers. */
async function startWithPreload(code) {
  const pieces = { 'catalog-api': { instances: 2 } };
  agent = await AgentProcess.create('startup', { server: true, bootstrap: true, pieces });
  const script = join(agent.folder, 'kill.cjs');
  writeFileSync(script, `const { worker } = require('node:cluster');\nif (worker) { ${code} }`);
  agent.surround({ NODE_OPTIONS: `--require=${JSON.stringify(script)}` }).start();
}

test('a worker that is killed during startup is restarted', async () => {
  await startWithPreload(`if (worker.id === 1) ${KILL}`);
  await agent.ready();
  await agent.process.prints(/agent running/);
  expect(await agent.http.put('/v1/kv/color', 'blue')).toBe('true');
  expect((await agent.http.send('GET', '/metrics')).text).toContain(
    'tribune_launcher_restarts_total{component="catalog-api 1"} 1',
  );
});

onLinux('/proc').test(
  'a killed worker is restarted even if the agent gets a write error before it learns of the exit',
  async () => {
    // The worker pauses the agent and asks for its port, so that the reply goes to a closed pipe.
    await startWithPreload(`
    const send = process.send.bind(process);
    process.send = (message, ...others) => {
      if (worker.id !== 1 || message.act !== 'queryServer') return send(message, ...others);
      require('node:fs').writeFileSync(__dirname + '/pid', String(process.pid));
      process.kill(process.ppid, 'SIGSTOP');
      send(message, ...others);
      ${KILL}
    };`);
    await eventually('all threads of the worker have exited', async () => {
      const pid = readFileSync(join(agent.folder, 'pid'), 'utf8');
      return readdirSync(`/proc/${pid}/task`).length === 1;
    }).finally(() => agent.process.signal('SIGCONT'));
    await agent.process.prints(/agent running|Error starting agent/);
    expect(agent.process.output).toMatch(/restarting: .* was killed by SIGKILL[^]*agent running/);
  },
);

test('a worker that is killed at every start stops the agent, which names the signal', async () => {
  await startWithPreload(`if (worker.id !== 2) ${KILL}`);
  expect(await agent.process.ended).toEqual({ code: 1, signal: null });
  expect(agent.process.output).toMatch(/Error starting agent: catalog-api 1: .* was killed by SIGKILL/);
});

test.each([
  ['tcp', (port) => createServer().listen(port, '127.0.0.1')],
  ['udp', (port) => createSocket('udp4').bind(port, '127.0.0.1')],
])('a %s port that is in use stops the agent without a restart', async (network, occupy) => {
  const pieces = { 'dns-gateway': { instances: 2 } };
  agent = await AgentProcess.create('startup', { server: true, bootstrap: true, pieces });
  const holder = occupy(agent.ports.dns);
  await once(holder, 'listening');
  const log = join(agent.folder, 'agent.log');
  const ending = await agent.start(`-log-file=${log}`).process.ended;
  holder.close();
  expect(ending).toEqual({ code: 1, signal: null });
  for (const output of [agent.process.output, readFileSync(log, 'utf8')])
    expect(output).toContain(`listen ${network} 127.0.0.1:${agent.ports.dns}: bind: address already in use`);
  expect(agent.process.output).not.toContain('restarting');
});
