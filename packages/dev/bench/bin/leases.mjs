#!/usr/bin/env node
// Leases on three servers; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/lease-bench.js';

await main(process.argv.slice(2));
