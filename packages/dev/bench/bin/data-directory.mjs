#!/usr/bin/env node
// Checks the recommended size of a server's disk; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/data-directory-bench.js';

await main(process.argv.slice(2));
