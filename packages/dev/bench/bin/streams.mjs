#!/usr/bin/env node
// Event streams on one agent; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/stream-bench.js';

await main(process.argv.slice(2));
