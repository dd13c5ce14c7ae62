#!/usr/bin/env node
// Compares gRPC with HTTP and with etcd; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/grpc/main.js';

await main(process.argv.slice(2));
