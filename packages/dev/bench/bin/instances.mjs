#!/usr/bin/env node
// Several instances of catalog-api and dns-gateway; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/instance-bench.js';

await main(process.argv.slice(2));
