#!/usr/bin/env node
// Consensus beside etcd and LevelDB; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/raft-bench.js';

await main(process.argv.slice(2));
