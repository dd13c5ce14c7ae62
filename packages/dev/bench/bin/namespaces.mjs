#!/usr/bin/env node
// The same data in few and in many namespaces; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/namespace-bench.js';

await main(process.argv.slice(2));
