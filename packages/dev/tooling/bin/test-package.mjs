#!/usr/bin/env node
// The scripts `test` and `test:cluster` of a package, in its directory. The first runs unit and integration tests; the second,
// the integration tests of packages that start clusters in them. Words choose files:
// `node ../dev/tooling/bin/test-package.mjs metrics`, `node ../dev/tooling/bin/test-package.mjs cluster leases`.
import { runTests, summaryOf } from '../test-runner/run-tests.mjs';

const isCluster = process.argv[2] === 'cluster';
const task = { name: isCluster ? 'test:cluster' : 'test', directory: process.cwd() };
await runTests([task], process.argv.slice(isCluster ? 3 : 2));
process.exit(summaryOf(task).failed > 0 ? 1 : 0);
