import { execFileSync } from 'node:child_process';
import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually, TRIBUNE } from '@tribune/testkit';
import { ComposeProject } from '../../src/containers/compose-project';
import { httpsRequest } from '../../src/containers/https-request';

const certificates = mkdtempSync(join(tmpdir(), 'tribune-certificates-'));

/** As in docs/guides/containers.md. */
beforeAll(() => {
  const create = (...args: readonly string[]) => execFileSync(TRIBUNE, ['tls', ...args], { cwd: certificates });
  create('ca', 'create');
  create('cert', 'create', '-server', '-additional-dnsname=catalog-api');
  create('cert', 'create', '-client');
  // The containers run as another user.
  chmodSync(certificates, 0o755);
  for (const file of readdirSync(certificates)) chmodSync(join(certificates, file), 0o644);
});
afterAll(() => rmSync(certificates, { recursive: true }));

const ask = (port: number, method: string, path: string, body = ''): Promise<string> =>
  httpsRequest({ port, ca: readFileSync(join(certificates, 'consul-agent-ca.pem'), 'utf8') }, method, path, body);

describe('deploy/compose/pieces.yaml with TLS', () => {
  const files = ['deploy/compose/pieces.yaml', 'deploy/compose/pieces-tls.yaml'] as const;
  const project = new ComposeProject(files, { certificates });
  afterAll(() => project.down());

  it('answers by HTTPS, and all parts reach each other', async () => {
    await project.up();
    const port = await (await project.container('catalog-api')).port('8501');
    // A missing key has an empty response, and an error has a text.
    await eventually('a read', async () => (await ask(port, 'GET', '/v1/kv/a').catch(String)) === '');
    expect((await ask(port, 'PUT', '/v1/kv/a', 'b')).trim()).toBe('true');
    expect(await ask(port, 'GET', '/v1/kv/a?raw')).toBe('b');
    // Ready only when it has its certificate and the state.
    await (await project.container('dns-gateway-1')).healthy();
  });

  it('reloads', async () => {
    const port = await (await project.container('catalog-api')).port('8501');
    await eventually('a reload', async () => {
      expect(await ask(port, 'PUT', '/v1/agent/reload')).toBe('');
      return true;
    });
  });

  it('lets nobody without a certificate change the cluster', async () => {
    const part = await project.container('raft-core');
    expect(await part.output()).not.toContain('[ERROR]');
    const probe = "const s = require('net').connect(8300, () => s.write('PRI * HTTP/2.0\\r\\n\\r\\nSM\\r\\n\\r\\n'));";
    const ending = "s.on('data', () => process.exit(1)).on('error', () => 0).on('close', () => console.log('refused'))";
    expect(await part.exec('node', '-e', probe + ending)).toBe('refused');
  });
});
