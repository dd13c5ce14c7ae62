#!/usr/bin/env node
// An ordinary mixed load in production shape, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/mixed-bench.js';

await main(process.argv.slice(2));
