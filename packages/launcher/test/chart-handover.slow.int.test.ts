import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { TestAuthority } from '@tribune/platform/testing';
import { onLinux } from '@tribune/testkit';

// `npm run test:kubernetes` runs these scripts with real agents and a real API server.
const fileOf = (name: string): string =>
  readFileSync(join(__dirname, '../../../deploy/kubernetes/chart/files', name), 'utf8');

/** It reports its data directory at its start, and at a signal writes that signal's name there and ends. */
const AGENT = `#!/bin/sh
for name in QUIT TERM; do trap "printf $name > $DATA/checks/signal; exit" $name; done
mkdir -p "$DATA/checks"
echo "$(cat "$DATA/node-id") $(cat "$DATA/checks/signal" 2> /dev/null)"
[ "$1" = agent ] || exit 1
while true; do sleep 0.02; done
`;

let ca: TestAuthority;
let api: Server;
let daemonSet: object | undefined;
let entries: Record<string, string>;

beforeAll(async () => {
  ca = await TestAuthority.create();
  copyFileSync(ca.caFile, join(ca.folder, 'ca.crt'));
  writeFileSync(join(ca.folder, 'token'), 'of-the-pod');
  writeFileSync(join(ca.folder, 'docker-entrypoint.sh'), AGENT, { mode: 0o755 });
  const { certFile, keyFile } = await ca.settings('localhost');
  api = createServer({ cert: readFileSync(certFile), key: readFileSync(keyFile) }, (request, response) => {
    void text(request).then((body) => {
      const found = request.headers.authorization === 'Bearer of-the-pod' && objectAt(request.url!, body);
      response.writeHead(found ? 200 : 404).end(JSON.stringify(found));
    });
  });
  await once(api.listen(0, '127.0.0.1'), 'listening');
});
beforeEach(() => void (entries = {}));
afterAll(() => {
  api.close();
  ca.remove();
});

function objectAt(path: string, patch: string): object | undefined {
  if (path === '/apis/apps/v1/namespaces/apps/daemonsets/client') return daemonSet && { metadata: daemonSet };
  if (path !== '/api/v1/namespaces/apps/secrets/client-handover') return undefined;
  const data = { ...entries, ...(patch && (JSON.parse(patch) as { data: object }).data) };
  return { data: (entries = Object.fromEntries(Object.entries(data).filter(([, entry]) => entry !== null))) };
}

/** Runs a pod until its agent has started, and ends it. Returns the node ID, and the signal that the previous agent has noted. */
async function runPod(command = 'agent'): Promise<{ id: string; received: string; signal: string }> {
  const DATA = join(mkdtempSync(join(ca.folder, 'pod-')), 'data');
  mkdirSync(DATA);
  const script = fileOf('run-client.sh').replace('/tribune/api /tribune/data', `${ca.folder} ${DATA}`);
  const env = {
    ...{ PATH: `${ca.folder}:${dirname(process.execPath)}:${process.env.PATH}`, DATA, HANDOVER: fileOf('handover.js') },
    ...{ KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: `${(api.address() as AddressInfo).port}` },
    ...{ POD_NAMESPACE: 'apps', NODE_NAME: 'node1', DAEMON_SET: 'client', TEMPLATE_GENERATION: '9' },
  };
  const pod = spawn('sh', ['-c', script, 'run-client.sh', command], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  const ended = once(pod, 'exit');
  const [id = '', received = ''] = String(await once(pod.stdout, 'data'))
    .trim()
    .split(' ');
  if (command === 'agent') pod.kill('SIGTERM');
  await ended;
  const note = join(DATA, 'checks/signal');
  return { id, received, signal: existsSync(note) ? readFileSync(note, 'utf8') : '' };
}

const template = (generation: string) => ({ annotations: { 'deprecated.daemonset.template.generation': generation } });

onLinux('the env of GNU').test(
  'a pod whose DaemonSet has a newer template restarts its agent, and the data outlasts a pod whose agent fails',
  async () => {
    daemonSet = template('10');
    entries.abandoned = Buffer.alloc(8).toString('base64');
    const { id, signal } = await runPod();
    expect([id, signal]).toEqual([expect.stringMatching(/^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/), 'QUIT']);
    await runPod('typo');
    daemonSet = template('9');
    expect(await runPod()).toEqual({ id, received: 'QUIT', signal: 'TERM' });
    expect(entries).toEqual({});
  },
);

onLinux('the env of GNU').test.each([
  ['is being deleted', { ...template('10'), deletionTimestamp: '2030-01-01T00:00:00Z' }],
  ['is gone', undefined],
])('the agent of a pod whose DaemonSet %s leaves', async (_case, metadata) => {
  daemonSet = metadata;
  expect(await runPod()).toMatchObject({ signal: 'TERM' });
  expect(entries).toEqual({});
});

onLinux('the env of GNU').test.each(['run-client.sh', 'handover.js'])(
  '%s has nothing that Kubernetes would expand',
  (name) => {
    expect(fileOf(name)).not.toMatch(/\$[($]/);
  },
);
