#!/usr/bin/env node
// `npm run test:kubernetes`: runs packages/acceptance/test/kubernetes, which installs the image with our Helm chart and with
// HashiCorp's on a real Kubernetes. Words after `--` choose files, and options go to jest, as in `upgrade -t=kustomize`.
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { runLabTests, words } from '../suites/lab-tests.mjs';
import { checkout } from '../suites/release-checkout.mjs';
import { VERSIONS } from '../suites/releases.mjs';
import { demand } from '../suites/suites.mjs';
import { envoyBinary } from './envoy.mjs';
import { root, setUp } from './setup.mjs';

const pattern = new RegExp(`(${words.join('|')}).*\\.test\\.ts$`);
const directory = join(root, 'packages/acceptance/test/kubernetes');
const files = readdirSync(directory, { recursive: true }).filter((file) => pattern.test(file));
const isChosen = (start) => files.some((file) => file.startsWith(start));

demand(isChosen('hashicorp') ? 'hashicorp-chart' : 'kubernetes');
setUp();
const releases = isChosen('upgrade')
  ? Object.entries(VERSIONS).map(([version, commit]) => [version, checkout(commit)])
  : [];
const env = { TRIBUNE_KUBERNETES: JSON.stringify(Object.fromEntries(releases)) };
if (isChosen('hashicorp')) env.TRIBUNE_ENVOY = envoyBinary();

runLabTests(`test/kubernetes/(${files.join('|')})$`, env);
