// This suite installs programs that were made for Consul, and tests them. At its end, it names the clients that were not run.
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runAcceptance } from '../acceptance.mjs';

/** The names of tests that Jest skipped, from its report. */
function skipped(report) {
  const { testResults } = JSON.parse(readFileSync(report, 'utf8'));
  const tests = testResults.flatMap((file) => file.assertionResults);
  return tests.filter(({ status }) => status === 'pending').map(({ fullName }) => fullName);
}

/** @type {import('../acceptance.mjs').Run} */
export function runClients(args) {
  const directory = mkdtempSync(join(tmpdir(), 'tribune-clients-'));
  const report = join(directory, 'report.json');
  const status = runAcceptance('clients', { TRIBUNE_CLIENTS: '1' }, [...args, '--json', `--outputFile=${report}`]);
  if (existsSync(report)) for (const name of skipped(report)) console.log(name);
  rmSync(directory, { recursive: true });
  return status;
}
