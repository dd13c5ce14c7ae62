import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT, TRIBUNE } from '@tribune/testkit';
import { run } from '../client-program';

export const OWN_CHART = join(ROOT, 'deploy/kubernetes/chart');

/** What the Secret of its `tls.secret` holds, made by the commands of the documentation. */
export async function serverCertificate(): Promise<Readonly<Record<string, string>>> {
  const cwd = mkdtempSync(join(tmpdir(), 'certificates-'));
  const read = (name: string): string => readFileSync(join(cwd, name), 'utf8');
  try {
    await run(process.execPath, [TRIBUNE, 'tls', 'ca', 'create'], { cwd });
    await run(process.execPath, [TRIBUNE, 'tls', 'cert', 'create', '-server'], { cwd });
    return {
      'ca.crt': read('consul-agent-ca.pem'),
      'tls.crt': read('dc1-server-consul-0.pem'),
      'tls.key': read('dc1-server-consul-0-key.pem'),
    };
  } finally {
    rmSync(cwd, { recursive: true });
  }
}
