// This suite installs the image on a real Kubernetes, with our Helm chart and with HashiCorp's.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { envoyBinary } from '../../bin/envoy.mjs';
import { root } from '../../bin/installation.mjs';
import { optionsIn, runAcceptance, wordsIn } from '../acceptance.mjs';
import { checkout } from '../release-checkout.mjs';
import { PREVIOUS_RELEASE } from '../releases.mjs';

/** @type {(args: readonly string[]) => string[]} */
function selectedFiles(args) {
  const pattern = new RegExp(`(${wordsIn(args).join('|')}).*\\.test\\.ts$`);
  const directory = join(root, 'packages/dev/acceptance/test/kubernetes');
  return readdirSync(directory, { recursive: true }).filter((file) => pattern.test(file));
}

/** @type {(args: readonly string[]) => boolean} */
export const selectsHashicorpChart = (args) => selectedFiles(args).some((file) => file.startsWith('hashicorp'));

/** @type {import('../acceptance.mjs').Run} */
export function runKubernetes(args) {
  const files = selectedFiles(args);
  const { version, commit } = PREVIOUS_RELEASE;
  const checkouts = files.some((file) => /^(modes|upgrade)/.test(file)) ? { [version]: checkout(commit) } : {};
  const variables = {
    TRIBUNE_KUBERNETES: JSON.stringify(checkouts),
    ...(selectsHashicorpChart(args) && { TRIBUNE_ENVOY: envoyBinary() }),
  };
  return runAcceptance('kubernetes', variables, [`(?<=kubernetes/)(${files.join('|')})$`, ...optionsIn(args)]);
}
