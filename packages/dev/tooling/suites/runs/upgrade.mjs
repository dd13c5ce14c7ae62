// `npm run test:upgrade [-- COMMIT]` builds the previous release, or that commit, and runs packages/dev/acceptance/test/upgrade. The build
// is kept in the folder for temporary files. `--files rollback,components` selects tests. With `--secondary`, the cluster is a
// secondary datacenter whose primary is Consul.
import { parseArgs } from 'node:util';
import { runAcceptance } from '../acceptance.mjs';
import { checkout } from '../release-checkout.mjs';
import { PREVIOUS_RELEASE } from '../releases.mjs';

const FILES_OF_SECONDARY = 'previous-release,rollback,power-failure';

/** @type {import('../acceptance.mjs').Run} */
export function runUpgrades(args) {
  const options = { files: { type: 'string', default: '' }, secondary: { type: 'boolean', default: false } };
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  const names = values.files || (values.secondary ? FILES_OF_SECONDARY : '');
  const variables = {
    TRIBUNE_PREVIOUS: checkout(positionals[0] ?? PREVIOUS_RELEASE.commit),
    ...(values.secondary && { TRIBUNE_UPGRADE_SECONDARY: '1' }),
  };
  return runAcceptance('upgrade', variables, names === '' ? [] : names.split(','));
}
