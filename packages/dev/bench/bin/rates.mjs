#!/usr/bin/env node
// Clients repeat one request as fast as they can, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/rate-bench.js';

await main(process.argv.slice(2));
