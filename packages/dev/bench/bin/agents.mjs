#!/usr/bin/env node
// A Tribune agent beside a Consul agent; `--help` lists the options. Needs `npm run build`, wrk and dnsperf.
import { main } from '../dist/agent-bench.js';

await main(process.argv.slice(2));
