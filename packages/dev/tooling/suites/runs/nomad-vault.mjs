// This suite runs Nomad and Vault on a cluster with ACLs and TLS (packages/dev/acceptance/nomad-vault).
// Both programs come from conda-forge, unless NOMAD and VAULT name them.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { envoyBinary } from '../../bin/envoy.mjs';
import { root } from '../../bin/installation.mjs';

const PACKAGES = ['nomad=1.11.3', 'vault=2.0.1'];

function condaProgram(name) {
  const prefix = join(root, '.tribune/clients', `conda-${PACKAGES.join('-')}`);
  const program = join(prefix, 'bin', name);
  const create = ['create', '--yes', '--quiet', '--prefix', prefix, '--channel', 'conda-forge', ...PACKAGES];
  if (!existsSync(program)) execFileSync('micromamba', create, { stdio: ['ignore', 2, 2] });
  return program;
}

const results = { passed: 0, failed: 0 };

/** Runs the steps on a new cluster. A run that aborts without a failed step counts as one failure. */
async function runParts(parts, programs) {
  const script = join(root, 'packages/dev/acceptance/nomad-vault/run.sh');
  const env = { ...process.env, ...programs, PARTS: parts };
  const child = spawn('bash', [script], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const failedBefore = results.failed;
  for await (const line of createInterface(child.stdout)) {
    console.log(line);
    if (line.startsWith('PASS ')) results.passed += 1;
    if (line.startsWith('FAIL ')) results.failed += 1;
  }
  const [status] = await closed;
  if (status !== 0 && results.failed === failedBefore) results.failed += 1;
}

/** @type {import('../acceptance.mjs').Run} */
export async function runNomadAndVault() {
  const programs = {
    BIN: process.env.BIN ?? join(root, 'node_modules/.bin/tribune'),
    NOMAD: process.env.NOMAD ?? condaProgram('nomad'),
    VAULT: process.env.VAULT ?? condaProgram('vault'),
    ENVOY: envoyBinary(),
  };
  for (const parts of process.env.PARTS ? [process.env.PARTS] : ['nomad vault', 'edges'])
    await runParts(parts, programs);
  console.log(`${results.passed} passed, ${results.failed} failed, 0 skipped`);
  return results.failed === 0 ? 0 : 1;
}
