// CI upgrades from the previous release. `npm run test:upgrade` adds the tests that run for minutes.
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../bin/installation.mjs';
import { runJob } from '../test-runner/jest-process.mjs';
import { totalOf } from '../test-runner/run-tests.mjs';
import { checkoutMeanwhile } from './release-checkout.mjs';
import { PREVIOUS_RELEASE } from './releases.mjs';
import { gitCommit } from './requirements.mjs';

const FILES = ['components', 'rollback', 'power-failure'];

/** @returns {Promise<import('../test-runner/jest-process.mjs').Summary>} */
export async function testNewestUpgrade() {
  const { commit } = PREVIOUS_RELEASE;
  const missing = gitCommit(commit)();
  if (missing) return { ...totalOf([]), skipped: FILES.length, needs: [missing] };
  console.log(`Upgrading from ${commit}...`);
  let env;
  try {
    env = { TRIBUNE_PREVIOUS: await checkoutMeanwhile(commit) };
  } catch (error) {
    console.error(`That release could not be built: ${error.message}`);
    return { ...totalOf([]), failed: 1 };
  }
  const directory = join(root, 'packages/dev/acceptance');
  mkdirSync(join(directory, 'dist/tests/groups'), { recursive: true });
  const paths = FILES.map((name) => join(directory, `test/upgrade/${name}.int.test.ts`));
  const summary = await runJob({ task: { name: 'test:cluster', directory }, name: 'upgrade', paths }, env);
  if (summary.failed > 0) console.error(`Replay: npm run test:upgrade -- --files ${FILES.join()}`);
  return summary;
}
