#!/usr/bin/env node
// This suite compares the agents' memory after N and 10 N visits of applications (packages/acceptance/test/memory). `--visits` sets N.
import { parseArgs } from 'node:util';
import { runLabTests } from '../suites/lab-tests.mjs';
import { demand } from '../suites/suites.mjs';
import { setUp } from './setup.mjs';

const visits = Number(parseArgs({ options: { visits: { type: 'string', default: '80' } } }).values.visits);
if (!Number.isInteger(visits) || visits < 80) {
  console.error('--visits takes a number of at least 80, because fewer do not fill the caches.');
  process.exit(2);
}
demand('memory');
setUp();
runLabTests('test/memory/', { TRIBUNE_MEMORY: JSON.stringify({ visits }) }, []);
