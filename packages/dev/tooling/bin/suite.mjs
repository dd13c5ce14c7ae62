#!/usr/bin/env node
// Scripts such as `npm run test:mesh` run their row of suites/suites.mjs in this terminal. The first argument names the row.
import { demand, SUITES } from '../suites/suites.mjs';
import { setUp } from './setup.mjs';

const [name, ...args] = process.argv.slice(2);
demand(name, args);
if (SUITES[name].needsBuild?.(args) ?? true) setUp();
process.exitCode = await SUITES[name].run(args);
