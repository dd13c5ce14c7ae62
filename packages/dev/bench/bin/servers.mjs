#!/usr/bin/env node
// Three servers beside Consul's; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/server-bench.js';

await main(process.argv.slice(2));
