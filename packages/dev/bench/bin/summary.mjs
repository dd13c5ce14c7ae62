#!/usr/bin/env node
// Measures the README's table beside Consul, and draws its chart; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/summary-bench.js';

await main(process.argv.slice(2));
