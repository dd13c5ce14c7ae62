#!/usr/bin/env node
// `npm run test:kubernetes`: runs packages/acceptance/test/kubernetes, which installs the image with our Helm chart and with
// HashiCorp's on a real Kubernetes. Words after `--` choose files, and options go to jest, as in `upgrade -t=kustomize`.
import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { checkout, RELEASES } from '../suites/release-checkout.mjs';
import { demand } from '../suites/suites.mjs';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

const options = process.argv.slice(2).filter((word) => word.startsWith('-'));
const words = process.argv.slice(2).filter((word) => !options.includes(word));
const pattern = new RegExp(`(${words.join('|')}).*\\.test\\.ts$`);
const directory = join(root, 'packages/acceptance/test/kubernetes');
const files = readdirSync(directory, { recursive: true }).filter((file) => pattern.test(file));
const isChosen = (start) => files.some((file) => file.startsWith(start));

demand(isChosen('hashicorp') ? 'hashicorp-chart' : 'kubernetes');
setUp();
const releases = isChosen('upgrade')
  ? Object.entries(RELEASES).map(([version, commit]) => [version, checkout(commit)])
  : [];
const env = { ...process.env, TRIBUNE_KUBERNETES: JSON.stringify(Object.fromEntries(releases)) };
if (isChosen('hashicorp')) env.TRIBUNE_ENVOY = envoyBinary();

const jest = [join(root, 'node_modules/jest/bin/jest.js'), '--projects', 'packages/acceptance', '--runInBand'];
const chosen = ['--testPathPatterns', `test/kubernetes/(${files.join('|')})$`];
const { status } = spawnSync(process.execPath, [...jest, '--verbose', ...options, ...chosen], {
  cwd: root,
  stdio: 'inherit',
  env,
});
process.exit(status ?? 1);
