#!/usr/bin/env node
// What common programs cost a client agent, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/habit-bench.js';

await main(process.argv.slice(2));
