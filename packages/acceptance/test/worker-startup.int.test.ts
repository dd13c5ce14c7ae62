import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { AgentProcess } from '../src/agent-process';

let agent;
afterEach(async () => {
  await agent.process.stop('SIGTERM');
  await agent.dispose();
});

/** Starts a server with two API workers. A preloaded script kills each worker for which `condition` holds, before it is ready. */
async function startKillingWorkers(condition) {
  const pieces = { 'catalog-api': { instances: 2 } };
  agent = await AgentProcess.create('startup', { server: true, bootstrap: true, pieces });
  const script = join(agent.folder, 'kill.cjs');
  const kill = `if (worker && ${condition}) process.kill(process.pid, 'SIGKILL');`;
  writeFileSync(script, `const { worker } = require('node:cluster');\n${kill}`);
  agent.surround({ NODE_OPTIONS: `--require=${JSON.stringify(script)}` }).start();
}

test('a worker that is killed during startup is restarted', async () => {
  await startKillingWorkers('worker.id === 1');
  await agent.ready();
  await agent.process.prints(/agent running/);
  expect(await agent.http.put('/v1/kv/color', 'blue')).toBe('true');
  expect((await agent.http.send('GET', '/metrics')).text).toContain(
    'tribune_launcher_restarts_total{component="catalog-api 1"} 1',
  );
});

test('a worker that is killed at every start stops the agent, which names the signal', async () => {
  await startKillingWorkers('worker.id !== 2');
  expect(await agent.process.ended).toEqual({ code: 1, signal: null });
  expect(agent.process.output).toMatch(/Error starting agent: catalog-api 1: .* was killed by SIGKILL/);
});
