#!/usr/bin/env node
// A proxy of the service mesh at a Tribune agent and a Consul agent; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/mesh-bench.js';

await main(process.argv.slice(2));
