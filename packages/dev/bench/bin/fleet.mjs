#!/usr/bin/env node
// Forty client agents hold blocking queries, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/fleet-bench.js';

await main(process.argv.slice(2));
