import { readFileSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { AgentProcess, Child, eventually, freePorts, TRIBUNE } from '@tribune/testkit';

const ALERTS = readFileSync(join(__dirname, '../../../../deploy/monitoring/alerts.yaml'), 'utf8')
  .split('- alert: ')
  .slice(1)
  .map((rule) => ({
    name: rule.split('\n')[0],
    metrics: /expr:([^]*?)\n +(for|labels):/.exec(rule)[1].match(/\btribune_\w+/g),
  }));
const SERVER = { server: true, bootstrap_expect: 1, node_id: '6b6dd1a4-5a4e-4c0f-9a3e-2f0f6c1d7b10' };

let agent;
let programs = [];
afterEach(async () => {
  await Promise.all(programs.splice(0).map((program) => program.stop('SIGKILL')));
  await agent.process.stop('SIGTERM');
  await agent.dispose();
});

async function expectMetricsOfAlerts() {
  const text = await eventually('the metrics of a leader', async () => {
    const { text } = await agent.http.send('GET', '/metrics');
    return /^tribune_raft_is_leader 1$/m.test(text) && /^tribune_gossip_members_count/m.test(text) ? text : undefined;
  });
  const isExposed = (name) => text.includes(`# TYPE ${name.replace(/_bucket$/, '')} `);
  expect(ALERTS.length).toBeGreaterThan(15);
  expect(ALERTS.filter(({ metrics }) => !metrics.every(isExposed))).toEqual([]);
  const startSeconds = Number(/^process_start_time_seconds (.+)$/m.exec(text)[1]);
  expect(Math.abs(Date.now() / 1000 - startSeconds)).toBeLessThan(3600);
}

test('one process has the metrics of all alerts', async () => {
  agent = await AgentProcess.create('one', SERVER);
  await agent.start().ready();
  await expectMetricsOfAlerts();
});

test('several instances have the metrics of all alerts, and share a rate limit', async () => {
  agent = await AgentProcess.create('instances', { ...SERVER, pieces: { 'catalog-api': { instances: 3 } } });
  await agent.start().ready();
  await eventually('all instances', () => agent.process.output.split('catalog-api is ready').length > 3 || undefined);
  await expectMetricsOfAlerts();
  // This rate allows one request in the time of the test.
  const limit = {
    Kind: 'control-plane-request-limit',
    Name: 'clients',
    Mode: 'enforcing',
    Session: { ReadRate: 0.001 },
  };
  await agent.http.send('PUT', '/v1/config', JSON.stringify(limit));
  // The instances get new connections in turn.
  const statusOf = (path) =>
    new Promise((resolve, reject) => {
      const request = { host: agent.host, port: agent.ports.http, path, agent: false };
      get(request, (response) => resolve(response.resume().statusCode)).on('error', reject);
    });
  const statuses = [];
  for (let round = 0; round < 6; round++) {
    // These reads make each instance take the entry, and the reports of the others.
    for (let read = 0; read < 3; read++) await statusOf('/v1/config/control-plane-request-limit?consistent');
    statuses.push(await statusOf('/v1/session/list'));
  }
  expect(statuses).toEqual([200, 429, 429, 429, 429, 429]);
});

test('pieces in separate programs have the metrics of all alerts at the HTTP port, each once', async () => {
  const [port] = await freePorts(1);
  const pieces = { owner: `127.0.0.1:${port}`, token: 'of the pieces' };
  agent = await AgentProcess.create('pieces', { ...SERVER, pieces });
  const file = `-config-file=${join(agent.folder, 'agent.json')}`;
  programs = ['gossip', 'raft-core,health-runner'].map(
    (some) => new Child(some, [TRIBUNE, 'agent', file, `-pieces=${some}`], {}, []),
  );
  await agent.start('-pieces=catalog-api,dns-gateway').ready();
  await expectMetricsOfAlerts();
  await programs[0].stop('SIGKILL');
  expect((await agent.http.send('GET', '/metrics')).text).toMatch(/^tribune_raft_is_leader 1$/m);
});
