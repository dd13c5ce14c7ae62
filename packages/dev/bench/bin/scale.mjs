#!/usr/bin/env node
// Thousands of virtual agents or proxies at three real servers; `--help` lists the options. Needs `npm run build`.
import { main } from '../dist/scale-bench.js';

// grpc-js names a server by its IP address in the TLS handshake, for which Node would print a warning.
process.noDeprecation = true;
await main(process.argv.slice(2));
