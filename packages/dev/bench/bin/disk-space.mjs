#!/usr/bin/env node
// Disk space of a server under many writes; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/disk-space-bench.js';

await main(process.argv.slice(2));
