#!/usr/bin/env node
// Writes during a snapshot of a large state; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/snapshot-bench.js';

await main(process.argv.slice(2));
