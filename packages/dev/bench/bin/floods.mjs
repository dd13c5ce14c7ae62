#!/usr/bin/env node
// One client floods the cluster while another works, beside Consul; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/flood-bench.js';

await main(process.argv.slice(2));
