#!/usr/bin/env node
// Generated loads run in production shape, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/mix-bench.js';

await main(process.argv.slice(2));
