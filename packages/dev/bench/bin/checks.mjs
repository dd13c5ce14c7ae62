#!/usr/bin/env node
// The cost of healthy checks; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/check-bench.js';

await main(process.argv.slice(2));
