#!/usr/bin/env node
// Measures how the cost of single operations grows with the cluster; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/growth/main.js';

await main(process.argv.slice(2));
