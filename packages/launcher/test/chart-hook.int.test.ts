import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { TestAuthority } from '@tribune/platform/testing';

const HOOK = readFileSync(join(__dirname, '../../../deploy/kubernetes/chart/files/pre-stop.js'), 'utf8');

let ca: TestAuthority;
beforeAll(async () => {
  ca = await TestAuthority.create();
  copyFileSync(ca.caFile, join(ca.folder, 'ca.crt'));
  writeFileSync(join(ca.folder, 'token'), 'of-the-pod');
});
afterAll(() => ca.remove());

const template = (generation: string) => ({ annotations: { 'deprecated.daemonset.template.generation': generation } });

test.each([
  ['has a newer template', 200, template('10'), 'SIGQUIT'],
  ['is unchanged', 200, template('9'), 'SIGTERM'],
  ['is being deleted', 200, { ...template('10'), deletionTimestamp: '2030-01-01T00:00:00Z' }, 'SIGTERM'],
  ['is gone', 404, {}, 'SIGTERM'],
])("the hook of the chart's client pod, whose DaemonSet %s", async (_case, status, metadata, signal) => {
  const { certFile, keyFile } = await ca.settings('localhost');
  const api = createServer(
    { cert: readFileSync(certFile), key: readFileSync(keyFile) },
    ({ url, headers }, response) => {
      const isRight = url === '/daemonset' && headers.authorization === 'Bearer of-the-pod';
      response.writeHead(isRight ? status : 401).end(JSON.stringify({ metadata }));
    },
  );
  await once(api.listen(0, '127.0.0.1'), 'listening');
  const agent = spawn('sh', ['-c', 'ulimit -c 0; exec sleep 600']);
  const ended = once(agent, 'exit');
  const { port } = api.address() as AddressInfo;
  const env = { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: `${port}`, TEMPLATE_GENERATION: '9' };
  try {
    await promisify(execFile)(process.execPath, ['-e', HOOK, ca.folder, '/daemonset', `${agent.pid}`], { env });
  } finally {
    agent.kill('SIGTERM');
    api.close();
  }
  expect(await ended).toEqual([null, signal]);
});
